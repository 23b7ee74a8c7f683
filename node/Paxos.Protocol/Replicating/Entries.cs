using Paxos.Protocol.Store;

namespace Paxos.Protocol.Replicating;

/// <summary>Limits on the keys that are copied, and their division into commands.</summary>
internal static class Entries
{
    /// <summary>The lowest possible key.</summary>
    public static ReadOnlyMemory<byte> FirstKey { get; } = new byte[] { 0 };

    public static long BytesOf(KeyValue entry) => (long)entry.Key.Length + entry.Value.Length + StoreLimits.KeyOverheadBytes;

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
