using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Node.ClientApi.Etcd.Compaction;

/// <summary>
/// Decides how much history (old revisions) to compact so that the store stays below its quota. The space for history is the quota minus
/// the size of the current keys. When that space is 6/8 full, half of the revisions older than <see cref="RecentAge"/> are compacted; at
/// 7/8, everything before the previous check.
/// </summary>
/// <param name="quota">Bytes that the store may take; 0: unlimited.</param>
internal sealed class QuotaRule(long quota)
{
    /// <summary>The longest time between two checks.</summary>
    public static readonly TimeSpan IntervalMax = TimeSpan.FromSeconds(1);

    /// <summary>The shortest time between two checks, because a compaction takes a few writes.</summary>
    public static readonly TimeSpan IntervalMin = TimeSpan.FromMilliseconds(50);

    /// <summary>Younger history is compacted last, because watches that are a little behind still read it.</summary>
    public static readonly TimeSpan RecentAge = TimeSpan.FromSeconds(5);

    private readonly RevisionTimes times = new(RecentAge);

    // The store's size without any history: no compaction can make it smaller.
    private long minimumBytes;
    private long lastRevision;
    private TimeSpan checkedAt;
    private long checkedBytes;

    /// <summary>The store's size limit in bytes; 0: unlimited. The caller updates it when the learners' memory capacity changes.</summary>
    public long Quota { get; set; } = quota;

    /// <summary>Whether there is a quota.</summary>
    public bool IsEnabled => Quota > 0;

    /// <summary>Whether the store is larger than the quota.</summary>
    public bool IsExceeded(long bytes) => IsEnabled && bytes > Quota;

    /// <summary>Whether the store is so near the quota that history should be compacted.</summary>
    public bool IsNear(long bytes) => IsEnabled && bytes > Threshold(6);

    /// <summary>
    /// Whether the store is large enough that the caller should measure it without history and call <see cref="SetMinimum"/>.
    /// </summary>
    public bool NeedsMinimum(long bytes) => IsEnabled && bytes > Quota / 4 * 3;

    /// <summary>The revision to compact now; null for none.</summary>
    /// <param name="now">A monotonic time.</param>
    /// <param name="isLeading">Whether this node compacts for the cluster. The others do so only before writes would be refused.</param>
    public long? FindRevisionToCompact(TimeSpan now, StatisticsResult statistics, Func<bool> isLeading)
    {
        times.Record(now, statistics.Revision);
        var previousRevision = lastRevision;
        lastRevision = statistics.Revision;
        minimumBytes = Math.Min(minimumBytes, statistics.Bytes);
        var bytes = statistics.Bytes;
        var compacted = statistics.CompactRevision;
        var target = 0L;
        if (IsExceeded(bytes))
        {
            target = statistics.Revision;
        }
        else if (IsNear(bytes) && isLeading())
        {
            target = bytes > Threshold(7) ? previousRevision : compacted + ((times.RevisionAt(now - RecentAge) - compacted + 1) / 2);
        }

        return target > compacted && target > KeyValueStore.FirstRevision ? target : null;
    }

    /// <summary>Sets the store's size without any history.</summary>
    public void SetMinimum(long bytes) => minimumBytes = bytes;

    /// <summary>The time until the next check: at the store's present growth, a quarter of the free capacity is used by then.</summary>
    public TimeSpan DelayUntilNextCheck(TimeSpan now, long bytes)
    {
        var elapsed = now - checkedAt;
        var growth = bytes - checkedBytes;
        checkedAt = now;
        checkedBytes = bytes;
        if (!IsEnabled || growth <= 0)
        {
            return IntervalMax;
        }

        var delay = elapsed * (Math.Max(0, Quota - bytes) / 4.0 / growth);
        if (delay > IntervalMax)
        {
            return IntervalMax;
        }

        return delay < IntervalMin ? IntervalMin : delay;
    }

    // The store's size at which this many eighths of the space for history are used.
    private long Threshold(int eighths) => minimumBytes + (Math.Max(0, Quota - minimumBytes) / 8 * eighths);
}
