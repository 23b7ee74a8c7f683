using System.Diagnostics;
using Paxos.Store.Tree;

namespace Paxos.Store.Engine;

/// <summary>Executes a <see cref="SummaryQuery"/>. It reads no value from disk.</summary>
internal static class KeySummaries
{
    private const int RecentKeysMax = 16;

    public static SummaryPage Read(KeyValueStore store, SummaryQuery query)
    {
        var keys = store.KeySpace;
        var page = query switch
        {
            ReadKeySummaries it => ReadPage(keys.Keys, it),
            ReadRecentKeys => ReadRecent(keys),
            ReadExistingKeys it => ReadExisting(keys.Keys, it),
            _ => throw new UnreachableException($"Unknown operation type: {query.GetType().Name}."),
        };
        return page with { StoreBytes = store.Bytes, IndexBytes = store.IndexBytes, LiveBytes = keys.LiveBytes };
    }

    private static SummaryPage ReadPage(KeyTree keys, ReadKeySummaries query)
    {
        var found = new List<KeySummary>();
        var next = KeyDigests.VisitPage(keys, query.From, query.KeysMax, history => found.Add(Summarize(history)));
        return new(found, next);
    }

    private static SummaryPage ReadExisting(KeyTree keys, ReadExistingKeys query)
    {
        var existing = query.Keys.Select(key => keys.Find(key.Span)).OfType<KeyHistory>().Where(history => history.IsLive);
        return new([.. existing.Select(history => Summarize(history, hash: 0))], default);
    }

    // A compaction may have left few changes, so the first keys fill up.
    private static SummaryPage ReadRecent(KeySpace keys)
    {
        var found = new SortedDictionary<ReadOnlyMemory<byte>, KeySummary>(KeyComparer.Instance);
        var bytes = 0L;
        var candidates = ListChanged(keys).Concat(keys.Keys.From(default).Take(RecentKeysMax));
        foreach (var history in candidates.Where(history => !found.ContainsKey(history.Key)))
        {
            found.Add(history.Key, Summarize(history));
            bytes += history.Key.Length + history.Newest.Value.Length;
            if (found.Count == RecentKeysMax || bytes >= KeyDigests.PageBytes)
            {
                break;
            }
        }

        return new([.. found.Values], default);
    }

    private static IEnumerable<KeyHistory> ListChanged(KeySpace keys)
    {
        for (var back = 1; back <= Math.Min(keys.Changes.Count, KeyDigests.VisitsMax); back++)
        {
            keys.Changes.Read(keys.Changes.Count - back, out var key);
            yield return keys.Keys.Find(key.Span)!.Value;
        }
    }

    private static KeySummary Summarize(KeyHistory history)
    {
        var hash = default(StoreHash);
        hash.Add(history.Key.Span, history.Newest);
        return Summarize(history, hash.Value);
    }

    private static KeySummary Summarize(KeyHistory history, uint hash)
    {
        var newest = history.Newest;
        var entry = new KeyValue(history.Key, default, newest.CreateRevision, newest.ModRevision, newest.Version) { Lease = newest.Lease };
        return new(entry, KeySpace.LiveBytesOf(history), hash);
    }
}
