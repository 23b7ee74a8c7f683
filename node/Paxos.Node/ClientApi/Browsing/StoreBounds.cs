using Paxos.Node.Protos;
using Paxos.Store;
using Paxos.Store.Capacity;
using Paxos.Store.Values;

namespace Paxos.Node.ClientApi.Browsing;

/// <summary>
/// Lists the store's size limits (the quota, and the learners' memory and disk) with the usage of each, for a caller of <c>ListQuotas</c>
/// that wants to know whether a bulk write will fit. Separated values do not count against the memory limit.
/// </summary>
internal static class StoreBounds
{
    /// <param name="liveBytes">The size without history; null if this node does not compact to stay below the quota.</param>
    public static IEnumerable<StoreBound> List(long quotaBytes, StoreCapacity capacity, StatisticsResult store, long? liveBytes)
    {
        if (quotaBytes > 0)
        {
            yield return Create(new SizeLimit(LimitKind.Quota, "", quotaBytes).Describe(), quotaBytes, store.Bytes, liveBytes);
        }

        if (capacity.Memory is { } memory)
        {
            var bound = Create(memory.Describe(), memory.Bytes, store.Bytes - store.SeparatedBytes, liveBytes);

            // The memory limit applies only to values up to this size. Larger ones can be kept on disk.
            bound.ValueBytesMax = ValuePlace.SmallBytesMax;
            yield return bound;
        }

        if (capacity.Disk is { } disk)
        {
            yield return Create(disk.Describe(), disk.Bytes, store.Bytes, liveBytes: null);
        }
    }

    private static StoreBound Create(string description, long limitBytes, long usedBytes, long? liveBytes)
    {
        var bound = new StoreBound { Description = description, LimitBytes = limitBytes, UsedBytes = usedBytes };
        if (liveBytes is { } live)
        {
            bound.CompactedBytes = Math.Min(live, usedBytes);
        }

        return bound;
    }
}
