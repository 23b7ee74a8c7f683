using Paxos.Protocol.Scheduling;
using Paxos.Protocol.Store.Work;

namespace Paxos.Protocol.FlowControl;

/// <summary>
/// Remembers the work of each shape of <see cref="RangeWrite"/>, as learners report it. Queues charge a visit like a byte, so the smallest
/// window holds about 16 ms of a learner's time.
/// </summary>
internal sealed class RangeWriteCosts
{
    /// <summary>Learners report no less, so that the responses to ordinary writes do not grow.</summary>
    public const long ReportedVisitsMin = WorkBudget.UsualVisits / 8;

    /// <summary>One such write fills the smallest window.</summary>
    public const long CostlyVisits = InFlightWindow.BytesMin;

    private const int ShapesMax = 4_096;

    // Null while the first write of a shape is under way.
    private readonly Dictionary<ulong, long?> visitsByShape = [];
    private long newShapeVisits = WorkBudget.UsualVisits;

    /// <summary>
    /// How long a write is awaited at least. If a costly one left the window at its caller's deadline, impatient callers could send writes
    /// faster than learners apply them.
    /// </summary>
    public static long FindPatienceMilliseconds(long expectedVisits) =>
        expectedVisits < CostlyVisits ? 0 : 5_000 + (8 * expectedVisits / WorkBudget.UsualVisits);

    /// <summary>The cost of a write in the fair queue.</summary>
    public long Estimate(RangeWrite write) => visitsByShape.GetValueOrDefault(write.Shape) ?? newShapeVisits;

    /// <summary>The second write of a new shape fills any window, so that no more follow before the first is measured.</summary>
    public void OnSent(RangeWrite write)
    {
        if (visitsByShape.TryGetValue(write.Shape, out var visits))
        {
            write.ExpectedVisits = visits ?? InFlightWindow.BytesMax;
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
            newShapeVisits = Math.Max(Math.Max(write.Visits, newShapeVisits * 3 / 4), WorkBudget.UsualVisits);
        }
    }
}
