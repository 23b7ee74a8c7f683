using Paxos.Store.Versions;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>Measures ranges and leases in a store as it is now, from the sums in the nodes of its tree.</summary>
public sealed class CurrentSizes(KeySpace keys, LeaseTable leases, VersionArena arena, StoreValues values) : IStoreSizes
{
    public StoreTotals Totals => new(keys.Keys.Root.AllKeys, arena.KeyBytesMax, arena.EntryBytesMax, values.HasUncached);

    public RangeSize Measure(KeyRange range, long revision)
    {
        var tree = keys.Keys;
        if (range.IsSingle)
        {
            return tree.Find(range.From.Span) is { } history && history.TryReadAt(revision > 0 ? revision : long.MaxValue, out var version)
                ? new(1, 1, 0, range.From.Length + version.Value.Length)
                : new(1, 0, 1, 0);
        }

        var all = tree.CountAll(range);
        if (all == 0)
        {
            return default;
        }

        // The sums are those of the current revision. Any key that has changed since may have been absent, or had the largest value.
        var changed = revision > 0 && revision < keys.Revision ? new KeyCounter(tree, keys.Changes).CountVisits(range, revision) : 0;
        var live = tree.CountLive(range);
        var bytes = tree.SumLiveBytes(range) + (changed * arena.EntryBytesMax);
        return new(all, Math.Min(all, live + changed), Math.Min(all, all - live + changed), bytes);
    }

    public long CountKeysOf(long lease) => leases.CountKeysOf(lease);
}
