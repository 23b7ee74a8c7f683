using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Node.ClientApi.Etcd.Compaction;

/// <summary>Automatic compaction in etcd's two modes: it keeps history for a time, or a number of revisions.</summary>
/// <param name="time">How long history is kept; zero: no limit.</param>
/// <param name="revisions">How many revisions are kept; 0: no limit.</param>
internal sealed class RetentionRule(TimeSpan time, int revisions)
{
    /// <summary>The interval between checks in revision mode, as in etcd.</summary>
    public static readonly TimeSpan CountInterval = TimeSpan.FromMinutes(5);

    private readonly RevisionTimes revisionTimes = new(time);
    private TimeSpan nextCheck;

    /// <summary>Whether the settings limit history.</summary>
    public bool IsEnabled => time > TimeSpan.Zero || revisions > 0;

    /// <summary>Whether a check is due, which a node makes even if it gets no requests.</summary>
    public bool IsDue(TimeSpan now) => IsEnabled && now >= nextCheck;

    /// <summary>The revision to compact now; null for none.</summary>
    /// <param name="now">A monotonic time.</param>
    /// <param name="isLeading">
    /// Whether this node compacts for the cluster. The others do so only when it is overdue, because a leader that has just started does
    /// not know how old the history is.
    /// </param>
    public long? FindRevisionToCompact(TimeSpan now, StatisticsResult statistics, Func<bool> isLeading)
    {
        if (!IsDue(now))
        {
            return null;
        }

        var target = 0L;
        var compacted = statistics.CompactRevision;
        if (time > TimeSpan.Zero)
        {
            nextCheck = now + revisionTimes.Interval;
            revisionTimes.Record(now, statistics.Revision);

            // The leading node compacts when history is one sampling interval overdue, and any other node after three.
            var isNeeded = revisionTimes.RevisionAt(now - time - (3 * revisionTimes.Interval)) > compacted
                || (revisionTimes.RevisionAt(now - time - revisionTimes.Interval) > compacted && isLeading());
            target = isNeeded ? revisionTimes.RevisionAt(now - time) : 0;
        }
        else
        {
            // As in etcd, the first check only starts the interval, so that watchers can resume after a restart.
            var isFirst = nextCheck == TimeSpan.Zero;
            nextCheck = now + CountInterval;
            target = !isFirst && statistics.Revision - revisions > compacted && isLeading() ? statistics.Revision - revisions : 0;
        }

        return target > compacted && target > KeyValueStore.FirstRevision ? target : null;
    }
}
