using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// Refuses an operation that would grow a prefix beyond its quota (rule M5 in protocol.md). The puts and deletions of a transaction count
/// together, so one that frees as much as it writes always passes.
/// </summary>
public sealed class QuotaCheck(KeySpace keys)
{
    private QuotaTable Table => keys.Quotas;

    /// <summary>The refusal of an operation that makes these puts and deletions; null if there is none. One write never pauses.</summary>
    public Resumable<FailedResult?> FindRefusal(ReadOnlySpan<Operation> writes) =>
        Table.IsEmpty || FitsInWorstCase(writes) ? default : FindExceeded([.. writes]);

    // The writer may lack the right to read the prefix, so the message does not reveal its usage.
    public static FailedResult Refuse(PrefixQuota quota) => new(
        StoreError.PrefixFull,
        $"The prefix \"{KeyText.Escape(quota.Prefix.Span)}\" has no room for this write within its quota of {quota.BytesMax} bytes. "
        + "Delete keys under it, or raise the quota with 'paxosctl quota set'.");

    private async Resumable<FailedResult?> FindExceeded(Operation[] writes)
    {
        var growth = new SortedDictionary<int, long>();
        foreach (var (key, bytes) in ListSizeDeltas(writes))
        {
            // Quotas can be nested: charge the longest matching prefix and all that enclose it.
            for (var index = Table.FindInnermost(key.Span); index >= 0; index = Table.ParentOf(index))
            {
                growth[index] = growth.GetValueOrDefault(index) + bytes;
            }

            if (writes.Length > 1)
            {
                await keys.Budget.PauseIfSpent();
            }
        }

        // Deletions may overlap, and a key is freed only once.
        var deleted = new RangeSet(writes.OfType<DeleteRangeOperation>().Select(delete => new KeyRange(delete.Key, delete.RangeEnd)));
        return growth.Where(pair => pair.Value - MeasureFreed(deleted, pair.Key) > Math.Max(0, Table.FreeBytesOf(pair.Key)))
            .Select(pair => Refuse(Table.Quotas[pair.Key]))
            .FirstOrDefault();
    }

    // Fast path: nearly all writes are far below their quotas, and need no key lookups.
    private bool FitsInWorstCase(ReadOnlySpan<Operation> writes)
    {
        var bytes = 0L;
        var bytesLeft = long.MaxValue;
        foreach (var write in writes)
        {
            if (write is PutOperation put)
            {
                bytes += KeySpace.LiveBytesOf(put.Key.Length, put.Value.Length);
                for (var index = Table.FindInnermost(put.Key.Span); index >= 0; index = Table.ParentOf(index))
                {
                    bytesLeft = Math.Min(bytesLeft, Table.FreeBytesOf(index));
                }
            }
        }

        return bytes <= bytesLeft;
    }

    private IEnumerable<(ReadOnlyMemory<byte> Key, long Bytes)> ListSizeDeltas(Operation[] writes)
    {
        foreach (var put in writes.OfType<PutOperation>().Where(put => !put.KeepsValue))
        {
            var oldBytes = keys.Keys.Find(put.Key.Span) is { } history ? KeySpace.LiveBytesOf(history) : 0;
            yield return (put.Key, KeySpace.LiveBytesOf(put.Key.Length, put.Value.Length) - oldBytes);
        }
    }

    private long MeasureFreed(RangeSet deleted, int quota) =>
        deleted.Within(KeyRange.OfPrefix(Table.Quotas[quota].Prefix)).Sum(range => QuotaTable.MeasureUsage(range, keys.Keys));
}
