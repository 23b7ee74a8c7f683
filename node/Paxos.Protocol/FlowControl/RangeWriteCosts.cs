using Paxos.Protocol.Scheduling;
using Paxos.Protocol.Store.Work;

namespace Paxos.Protocol.FlowControl;

/// <summary>
/// Remembers the work of each shape of <see cref="RangeWrite"/>, as learners report it.
/// </summary>
internal sealed class RangeWriteCosts
{
    /// <summary>What queues charge for a visit. The smallest window then holds 4 ms of a learner's time, or 16 ms of sorting.</summary>
    public const long BytesPerVisit = 4;

    /// <summary>Learners report no less, so that the responses to ordinary writes do not grow.</summary>
    public const long ReportedVisitsMin = WorkBudget.UsualVisits / 8;

    /// <summary>One such write fills the smallest window.</summary>
    public const long CostlyVisits = InFlightWindow.BytesMin / BytesPerVisit;

    private const int ShapesMax = 4_096;
    private const long NewShapeVisitsMin = CostlyVisits / 16;

    // The learners' idle time, as a part of each round of costly writes.
    private const double IdleFactor = 0.25;

    // A longer latency may be an outage and not work.
    private static readonly TimeSpan TurnMax = TimeSpan.FromMilliseconds(500);

    // Null while the first write of a shape is under way.
    private readonly Dictionary<ulong, long?> visitsByShape = [];
    private long newShapeVisits = NewShapeVisitsMin;

    /// <summary>
    /// How long a write is awaited at least. If a costly one left the window at its caller's deadline, impatient callers could send writes
    /// faster than learners apply them.
    /// </summary>
    public static long FindPatienceMilliseconds(long expectedVisits) =>
        expectedVisits < CostlyVisits ? 0 : 5_000 + (8 * expectedVisits / WorkBudget.UsualVisits);

    /// <summary>The pause after a costly write: a turn for each other client node with such writes, and some idle time.</summary>
    public static TimeSpan FindPause(TimeSpan latency, int costlyNodes) =>
        (latency < TurnMax ? latency : TurnMax) * (((1 + IdleFactor) * Math.Max(1, costlyNodes)) - 1);

    /// <summary>The visits that the fair queue charges for a write.</summary>
    public long Estimate(RangeWrite write) => visitsByShape.GetValueOrDefault(write.Shape) ?? newShapeVisits;

    /// <summary>The second write of a new shape fills any window, so that no more follow before the first is measured.</summary>
    public void OnSent(RangeWrite write)
    {
        if (visitsByShape.TryGetValue(write.Shape, out var visits))
        {
            write.ExpectedVisits = visits ?? (InFlightWindow.BytesMax / BytesPerVisit);
            return;
        }

        if (visitsByShape.Count == ShapesMax)
        {
            visitsByShape.Clear();
        }

        visitsByShape.Add(write.Shape, null);
        write.ExpectedVisits = newShapeVisits;
    }

    public void OnDone(RangeWrite write)
    {
        if (!visitsByShape.TryGetValue(write.Shape, out var known))
        {
            return;
        }

        // A cost falls slowly, because a transaction may take its cheap branch now and then.
        visitsByShape[write.Shape] = Math.Max(write.Visits, (known ?? 0) * 3 / 4);
        if (known is null)
        {
            newShapeVisits = Math.Max(Math.Max(write.Visits, newShapeVisits * 3 / 4), NewShapeVisitsMin);
        }
    }
}
