using Paxos.Store.Tree;

namespace Paxos.Store.Engine;

/// <summary>
/// The quotas of key prefixes, and the bytes used under each. Snapshots store only the quotas; usage is recomputed from the keys.
/// </summary>
internal sealed class QuotaTable
{
    private PrefixQuota[] quotas = [];
    private long[] usedBytes = [];

    // For each quota, the index of the nearest enclosing quota; -1 if there is none.
    private int[] parents = [];

    /// <summary>In the order of their prefixes, as an immutable list.</summary>
    public IReadOnlyList<PrefixQuota> Quotas => quotas;

    public bool IsEmpty => quotas.Length == 0;

    public IEnumerable<QuotaUse> Uses => quotas.Select((quota, index) => new QuotaUse(quota, usedBytes[index]));

    /// <summary>Validates a quota; returns the error, or null.</summary>
    public static FailedResult? Check(PrefixQuota quota)
    {
        if (quota.Prefix.Length is 0 or > PrefixQuota.PrefixBytesMax)
        {
            return new FailedResult(
                StoreError.QuotaLimit,
                $"A quota's prefix must have 1 to {PrefixQuota.PrefixBytesMax} bytes. It has {quota.Prefix.Length}. "
                + "The setting quota-mebibytes limits the whole store.");
        }

        if (quota.BytesMax is < 0 or > PrefixQuota.LimitMax)
        {
            return new FailedResult(
                StoreError.QuotaLimit, $"A quota must be 0 to {PrefixQuota.LimitMax} bytes. It is {quota.BytesMax}.");
        }

        return null;
    }

    /// <summary>What the keys between two bounds count against a quota, in logarithmic time.</summary>
    public static long MeasureUsage(KeyRange range, KeyTree keys) =>
        keys.SumLiveBytes(range) + (keys.CountLive(range) * KeySpace.LiveBytesOf(keyBytes: 0, valueBytes: 0));

    /// <summary>The index of the quota with the longest prefix that matches a key; -1 if none matches.</summary>
    public int FindInnermost(ReadOnlySpan<byte> key)
    {
        // Any quota that covers the key also covers the last entry at or below the key, so walk up from that entry.
        var index = FindFloor(key);
        while (index >= 0 && !key.StartsWith(quotas[index].Prefix.Span))
        {
            index = parents[index];
        }

        return index;
    }

    /// <summary>The index of the enclosing quota; -1 if there is none.</summary>
    public int ParentOf(int index) => parents[index];

    /// <summary>The bytes that are free in a quota; negative if it was set below what is stored.</summary>
    public long FreeBytesOf(int index) => quotas[index].BytesMax - usedBytes[index];

    /// <summary>Adds a key's change in size to all quotas that cover it.</summary>
    public void Count(ReadOnlySpan<byte> key, long growth)
    {
        for (var index = FindInnermost(key); index >= 0; index = parents[index])
        {
            usedBytes[index] += growth;
        }
    }

    /// <summary>Sets a quota, or removes it if its limit is 0.</summary>
    /// <returns>The error, or null on success.</returns>
    public FailedResult? Set(PrefixQuota quota, KeyTree keys)
    {
        var floor = FindFloor(quota.Prefix.Span);
        var exists = floor >= 0 && quotas[floor].Prefix.Span.SequenceEqual(quota.Prefix.Span);
        if (!exists && quota.BytesMax > 0 && quotas.Length == PrefixQuota.CountMax)
        {
            return new FailedResult(
                StoreError.QuotaLimit, $"A store has at most {PrefixQuota.CountMax} quotas, and this one has as many. Remove one first.");
        }

        // The prefix is copied, or it would keep its batch in memory.
        PrefixQuota[] added = quota.BytesMax == 0 ? [] : [quota with { Prefix = quota.Prefix.ToArray() }];
        long[] addedUsage = quota.BytesMax == 0 ? [] : [exists ? usedBytes[floor] : MeasureUsage(KeyRange.OfPrefix(quota.Prefix), keys)];
        var headEnd = exists ? floor : floor + 1;
        var tailStart = floor + 1;
        quotas = [.. quotas[..headEnd], .. added, .. quotas[tailStart..]];
        usedBytes = [.. usedBytes[..headEnd], .. addedUsage, .. usedBytes[tailStart..]];
        RebuildParents();
        return null;
    }

    private void RebuildParents()
    {
        parents = new int[quotas.Length];
        for (var index = 0; index < quotas.Length; index++)
        {
            var parent = index - 1;
            while (parent >= 0 && !quotas[index].Prefix.Span.StartsWith(quotas[parent].Prefix.Span))
            {
                parent = parents[parent];
            }

            parents[index] = parent;
        }
    }

    // The index of the last prefix that sorts at or before the key; -1 if there is none.
    private int FindFloor(ReadOnlySpan<byte> key)
    {
        var low = 0;
        var high = quotas.Length;
        while (low < high)
        {
            var middle = (low + high) >>> 1;
            (low, high) = quotas[middle].Prefix.Span.SequenceCompareTo(key) <= 0 ? (middle + 1, high) : (low, middle);
        }

        return low - 1;
    }
}
