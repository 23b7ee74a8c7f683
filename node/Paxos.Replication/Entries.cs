using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>Limits on the keys that are copied, and their division into commands.</summary>
public static class Entries
{
    /// <summary>The lowest possible key.</summary>
    public static ReadOnlyMemory<byte> FirstKey { get; } = new byte[] { 0 };

    public static long BytesOf(KeyValue entry) => (long)entry.Key.Length + entry.Value.Length + StoreLimits.KeyOverheadBytes;

    /// <summary>The lowest key above this one.</summary>
    public static ReadOnlyMemory<byte> After(ReadOnlyMemory<byte> key) => (byte[])[.. key.Span, 0];

    public static KeyValue Deletion(ReadOnlyMemory<byte> key, long revision) => new(key, default, CreateRevision: 0, revision, Version: 0);

    /// <summary>Rounds up.</summary>
    public static long Mebibytes(long bytes) => (bytes + (1 << 20) - 1) >> 20;

    /// <summary>What the replica needs for keys of a size within these bounds; null if they may fit into its quota.</summary>
    public static string? DescribeOverQuota(long least, long most, FeederOptions options) =>
        options.QuotaBytes > 0 && least > options.QuotaBytes
            ? $"needs at least {Mebibytes(least)} MiB for the keys alone, and its quota is {options.QuotaBytes >> 20} MiB: "
                + $"set quota-mebibytes to {Mebibytes(most + (most / 2))} or more, which leaves room for history"
            : null;

    /// <summary>Why a page cannot be copied; null if it can.</summary>
    public static ReplicaProblem? FindProblem(SourcePage page, FeederOptions options)
    {
        if (page.IsTooLarge)
        {
            return new(
                ReplicaCondition.TooLarge,
                $"a value of the source has more than {StoreLimits.EntryBytesMax} bytes: shrink it, and run 'paxosctl replica reinit'");
        }

        return FindTooLarge(page.Keys, options.EntryBytesMax) is { } large
            ? new(ReplicaCondition.TooLarge, DescribeTooLarge(large, options.EntryBytesMax))
            : null;
    }

    /// <summary>The first entry that is too large; null if none is.</summary>
    public static KeyValue? FindTooLarge(IEnumerable<KeyValue> entries, int bytesMax) =>
        entries.FirstOrDefault(entry => entry.Key.Length + entry.Value.Length > bytesMax);

    public static string DescribeTooLarge(KeyValue entry, int bytesMax) =>
        $"revision {entry.ModRevision} has a key and value of {entry.Key.Length + entry.Value.Length} bytes, and the limit is "
        + $"{bytesMax}: raise max-request-bytes, or shrink the value and run 'paxosctl replica reinit'";

    /// <summary>Divides items into parts of at most <paramref name="bytesMax"/>, or of one item.</summary>
    public static IEnumerable<List<T>> Split<T>(IEnumerable<T> items, Func<T, long> bytesOf, long bytesMax)
    {
        var part = new List<T>();
        var bytes = 0L;
        foreach (var item in items)
        {
            if (part.Count > 0 && bytes + bytesOf(item) > bytesMax)
            {
                yield return part;
                part = [];
                bytes = 0;
            }

            part.Add(item);
            bytes += bytesOf(item);
        }

        if (part.Count > 0)
        {
            yield return part;
        }
    }
}
