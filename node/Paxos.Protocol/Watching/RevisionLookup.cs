using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Watching;

/// <summary>
/// Reads the store's revision for the commands of a stream, until there is an answer. If no leader confirms it for longer than an election
/// takes, it is that of a learner: as in etcd, a watch at a node that is cut off begins with the state of that node.
/// </summary>
/// <param name="done">Gets the answer, and whether a leader has confirmed it.</param>
internal sealed class RevisionLookup(WatchHub hub, WatchSession session, Action<StatisticsResult, bool> done)
{
    // Longer than an election: a watch that begins during one shall not get changes that were answered before it.
    private const int LeaderMilliseconds = 2_000;

    private readonly Instant began = hub.Timers.Now;
    private bool hasWaitedLong;

    public void Ask()
    {
        if (session.IsClosed)
        {
            return;
        }

        var withoutLeader = hub.Host.MillisecondsWithoutLeader;
        var expectsLeader = Math.Max(hub.Timers.Now.Since(began), withoutLeader) < LeaderMilliseconds;

        // A leader that is known and has not confirmed yet may only be far away, so it gets the time of any other read, once.
        var waitsLong = !expectsLeader && !hasWaitedLong && withoutLeader == 0;
        hasWaitedLong |= waitsLong;
        var kind = expectsLeader || waitsLong ? RequestKind.LinearizableRead : RequestKind.SerializableRead;
        var timeout = expectsLeader ? LeaderMilliseconds : WatchLimits.QueryMilliseconds;
        hub.Ask(new(new StatisticsOperation(), kind) { TimeoutMilliseconds = timeout }, result =>
        {
            if (result is not StatisticsResult statistics)
            {
                hub.Timers.After(WatchLimits.RetryMilliseconds, Ask);
            }
            else if (!session.IsClosed)
            {
                done(statistics, kind == RequestKind.LinearizableRead);
            }
        });
    }
}
