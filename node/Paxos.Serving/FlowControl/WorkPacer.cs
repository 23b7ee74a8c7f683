using Paxos.Store.Work;

namespace Paxos.Serving.FlowControl;

/// <summary>
/// Decides when the lane of heavy writes pauses. Client nodes go at the pace of their own learners, so without idle time a slightly slower
/// learner would fall ever further behind. A node therefore works in turns, and leaves time for one turn of each other node.
/// </summary>
public sealed class WorkPacer
{
    // The learners' idle time, as a part of each round of turns.
    private const double IdleFactor = 0.25;

    // Writes that are not costly share a turn of about 32 ms, because a shorter pause would pass with those in flight.
    private const long TurnVisits = 8 * WorkLimits.CostlyVisits;

    // Such writes count as costly together if they take more than this part of the time.
    private const double CostlyShare = 0.1;

    // A longer latency may be an outage and not work.
    private static readonly TimeSpan TurnMax = TimeSpan.FromMilliseconds(500);

    private long turnVisits;
    private TimeSpan turnStart;

    /// <summary>Whether the last write was costly, alone or with the others of the turn that it ended.</summary>
    public bool WasCostly { get; private set; }

    /// <summary>Records a write that has finished, and returns the pause that is due; null for none.</summary>
    /// <param name="costlyNodes">How many client nodes are known to have costly callers.</param>
    public TimeSpan? OnDone(long visits, TimeSpan sentAt, TimeSpan now, bool othersWait, int costlyNodes)
    {
        WasCostly = visits >= WorkLimits.CostlyVisits;
        turnVisits += visits;
        if (othersWait && !WasCostly && turnVisits < TurnVisits)
        {
            return null;
        }

        // A costly write is alone in flight, so its latency measures it. That of the others includes the wait for each other.
        var round = (1 + IdleFactor) * Math.Max(1, costlyNodes);
        var work = TimeSpan.FromMilliseconds((double)turnVisits / WorkBudget.UsualVisits);
        var pause = WasCostly ? (now - sentAt < TurnMax ? now - sentAt : TurnMax) * (round - 1) : (work * round) - (now - turnStart);
        var isDue = othersWait && pause > TimeSpan.Zero;
        WasCostly |= othersWait && work >= (now - turnStart) * CostlyShare;
        turnVisits = 0;
        turnStart = isDue ? now + pause : now;
        return isDue ? pause : null;
    }
}
