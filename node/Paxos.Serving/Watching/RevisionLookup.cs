using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// Reads the store's revision for a watch stream's commands, retrying until it succeeds. If no leader confirms it within an election's
/// duration, it falls back to a serializable read: as in etcd, a watch on a partitioned node starts from that node's state.
/// </summary>
/// <param name="needsLeader">False if any revision will do, so that a serializable read is made at once.</param>
/// <param name="done">Receives the response, and whether a leader has confirmed it.</param>
internal sealed class RevisionLookup(WatchHub hub, WatchSession session, bool needsLeader, Action<StatisticsResult, bool> done)
{
    // Longer than an election, so that a watch created during one does not receive writes that were acknowledged before it.
    private const int LeaderWaitMilliseconds = 2_000;

    private readonly Instant startedAt = hub.Timers.Now;
    private bool hasUsedFullTimeout;

    public void Query()
    {
        if (session.IsClosed)
        {
            return;
        }

        var leaderlessMilliseconds = hub.Host.MillisecondsWithoutLeader;
        var expectsLeader = needsLeader && Math.Max(hub.Timers.Now.Since(startedAt), leaderlessMilliseconds) < LeaderWaitMilliseconds;

        // A known leader that has not confirmed yet may just be far away, so try once with the normal read timeout.
        var usesFullTimeout = needsLeader && !expectsLeader && !hasUsedFullTimeout && leaderlessMilliseconds == 0;
        hasUsedFullTimeout |= usesFullTimeout;
        var kind = expectsLeader || usesFullTimeout ? RequestKind.LinearizableRead : RequestKind.SerializableRead;
        var timeout = expectsLeader ? LeaderWaitMilliseconds : WatchLimits.QueryMilliseconds;
        hub.Query(new(new StatisticsOperation(), kind) { TimeoutMilliseconds = timeout }, result =>
        {
            if (result is not StatisticsResult statistics)
            {
                hub.Timers.After(WatchLimits.RetryMilliseconds, Query);
            }
            else if (!session.IsClosed)
            {
                done(statistics, kind == RequestKind.LinearizableRead);
            }
        });
    }
}
