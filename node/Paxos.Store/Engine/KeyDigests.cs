using Paxos.Store.Tree;
using Paxos.Store.Versions;

namespace Paxos.Store.Engine;

/// <summary>Hashes pages of keys, to compare a replica with its source. The replica's large values are not read for it.</summary>
public static class KeyDigests
{
    public const int PageBytes = 1 << 20;

    // Deleted keys count too, because the event loop waits for the walk.
    public const int VisitsMax = 5_000;

    internal static KeyDigest Read(KeyTree keys, ReadKeyDigest query)
    {
        var hash = default(StoreHash);
        var count = 0L;
        var bytes = 0L;
        var next = VisitPage(keys, query.From, query.KeysMax, history =>
        {
            hash.Add(history.Key.Span, history.Newest);
            count++;
            bytes += KeySpace.LiveBytesOf(history);
        });
        return new(next, count, bytes, hash.Value);
    }

    /// <returns>The first key of the next page; empty if this is the last.</returns>
    internal static ReadOnlyMemory<byte> VisitPage(KeyTree keys, ReadOnlyMemory<byte> from, long keysMax, Action<KeyHistory> onLiveKey)
    {
        var bytes = 0L;
        foreach (var (visits, history) in keys.From(from).Index())
        {
            if (keysMax == 0 || bytes >= PageBytes || visits == VisitsMax)
            {
                return history.Key;
            }

            if (history.IsLive)
            {
                onLiveKey(history);
                keysMax--;
                bytes += KeySpace.LiveBytesOf(history);
            }
        }

        return default;
    }

    public static uint HashOf(IEnumerable<KeyValue> pairs)
    {
        var hash = default(StoreHash);
        foreach (var pair in pairs)
        {
            hash.Add(pair.Key.Span, new KeyVersion(pair.CreateRevision, pair.ModRevision, pair.Version, pair.Value) { Lease = pair.Lease });
        }

        return hash.Value;
    }
}
