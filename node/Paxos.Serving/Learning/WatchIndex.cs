using Paxos.Primitives;
using Paxos.Store;

namespace Paxos.Serving.Learning;

/// <summary>A watch that waits for changes.</summary>
/// <param name="Client">The client node that sent it.</param>
/// <param name="RequestId">The client node's id of it.</param>
/// <param name="Operation">The watched range, starting at the first revision that the watch has not received.</param>
/// <param name="Deadline">When it returns even without changes.</param>
internal sealed record WaitingWatch(NodeId Client, ulong RequestId, ChangesOperation Operation, Instant Deadline)
{
    public Caller? Caller { get; init; }
}

/// <summary>
/// Indexes waiting watches by key: single-key watches are looked up, and each distinct range is compared once. So a batch is cheap however
/// many watches wait on other keys.
/// </summary>
internal sealed class WatchIndex(int countMax)
{
    private readonly SortedDictionary<(NodeId Client, ulong RequestId), WaitingWatch> byId = [];
    private readonly SortedSet<(Instant Deadline, NodeId Client, ulong RequestId)> byDeadline = [];
    private readonly SortedDictionary<ReadOnlyMemory<byte>, WatchGroup> byKey = new(KeyComparer.Instance);
    private readonly SortedDictionary<KeyRange, WatchGroup> byRange = new(Comparer<KeyRange>.Create(Compare));

    public int Count => byId.Count;

    public IReadOnlyList<WaitingWatch> All => [.. byId.Values];

    public bool Contains(NodeId client, ulong requestId) => byId.ContainsKey((client, requestId));

    /// <summary>Adds a watch. Over the limit it is dropped, and its client node retries.</summary>
    public void Add(WaitingWatch watch)
    {
        if (byId.Count == countMax)
        {
            return;
        }

        // Copy the range, or it would keep the whole network buffer alive. Watches of the same range share the copy.
        var range = new KeyRange(watch.Operation.Key, watch.Operation.RangeEnd);
        if (!TryFind(range, out var group))
        {
            range = new KeyRange(range.From.ToArray(), range.RangeEnd.ToArray());
            group = new WatchGroup(range);
            if (range.IsSingle)
            {
                byKey.Add(range.From, group);
            }
            else
            {
                byRange.Add(range, group);
            }
        }

        watch = watch with { Operation = watch.Operation with { Key = group.Range.From, RangeEnd = group.Range.RangeEnd } };
        group.Watches.Add((watch.Client, watch.RequestId), watch);
        byId.Add((watch.Client, watch.RequestId), watch);
        byDeadline.Add((watch.Deadline, watch.Client, watch.RequestId));
    }

    public void Remove(WaitingWatch watch)
    {
        var id = (watch.Client, watch.RequestId);
        byId.Remove(id);
        byDeadline.Remove((watch.Deadline, watch.Client, watch.RequestId));
        var range = new KeyRange(watch.Operation.Key, watch.Operation.RangeEnd);
        if (TryFind(range, out var group) && group.Watches.Remove(id) && group.Watches.Count == 0)
        {
            if (range.IsSingle)
            {
                byKey.Remove(range.From);
            }
            else
            {
                byRange.Remove(range);
            }
        }
    }

    /// <summary>A watch whose deadline has come; null if there is none.</summary>
    public WaitingWatch? FindExpired(Instant now) =>
        byDeadline.Count > 0 && now.HasReached(byDeadline.Min.Deadline) ? byId[(byDeadline.Min.Client, byDeadline.Min.RequestId)] : null;

    public void RemoveAll(NodeId client)
    {
        foreach (var watch in byId.Values.Where(watch => watch.Client == client).ToArray())
        {
            Remove(watch);
        }
    }

    /// <summary>The watches whose key or range contains a changed key. Watches of the same range are adjacent in the result.</summary>
    public IReadOnlyList<WaitingWatch> FindAffected(IEnumerable<ReadOnlyMemory<byte>> changed)
    {
        var affected = new List<WaitingWatch>();
        var keys = changed.ToArray();
        Array.Sort(keys, KeyComparer.Instance);
        for (var index = 0; index < keys.Length && byKey.Count > 0; index++)
        {
            var isDistinctKey = index == 0 || !keys[index].Span.SequenceEqual(keys[index - 1].Span);
            if (isDistinctKey && byKey.TryGetValue(keys[index], out var group))
            {
                affected.AddRange(group.Watches.Values);
            }
        }

        foreach (var (range, group) in byRange)
        {
            var searchResult = Array.BinarySearch(keys, range.From, KeyComparer.Instance);
            var firstCandidate = searchResult >= 0 ? searchResult : ~searchResult;
            if (firstCandidate < keys.Length && range.EndsAbove(keys[firstCandidate].Span))
            {
                affected.AddRange(group.Watches.Values);
            }
        }

        return affected;
    }

    private bool TryFind(KeyRange range, [System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out WatchGroup? group) =>
        range.IsSingle ? byKey.TryGetValue(range.From, out group) : byRange.TryGetValue(range, out group);

    private static int Compare(KeyRange left, KeyRange right)
    {
        var comparison = left.From.Span.SequenceCompareTo(right.From.Span);
        return comparison != 0 ? comparison : left.RangeEnd.Span.SequenceCompareTo(right.RangeEnd.Span);
    }

    private sealed record WatchGroup(KeyRange Range)
    {
        public SortedDictionary<(NodeId Client, ulong RequestId), WaitingWatch> Watches { get; } = [];
    }
}
