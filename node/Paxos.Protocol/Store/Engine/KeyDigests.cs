using Paxos.Protocol.Store.Tree;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Store.Engine;

/// <summary>Hashes pages of keys, to compare a replica with its source. The replica's large values are not read for it.</summary>
internal static class KeyDigests
{
    private const int PageBytes = 1 << 20;

    // Deleted keys count too, because the event loop waits for the walk.
    private const int VisitsMax = 5_000;

    public static KeyDigest Read(KeyTree keys, ReadKeyDigest query)
    {
        var hash = default(StoreHash);
        var count = 0L;
        var bytes = 0L;
        foreach (var (visits, history) in keys.From(query.From).Index())
        {
            if (count == query.KeysMax || bytes >= PageBytes || visits == VisitsMax)
            {
                return new(history.Key, count, bytes, hash.Value);
            }

            if (history.IsLive)
            {
                hash.Add(history.Key.Span, history.Newest);
                count++;
                bytes += KeySpace.LiveBytesOf(history);
            }
        }

        return new(default, count, bytes, hash.Value);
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
