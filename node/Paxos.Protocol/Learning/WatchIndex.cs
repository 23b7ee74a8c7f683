using Paxos.Protocol.Store;

namespace Paxos.Protocol.Learning;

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
    private readonly SortedDictionary<(NodeId Client, ulong RequestId), WaitingWatch> all = [];
    private readonly SortedSet<(Instant Deadline, NodeId Client, ulong RequestId)> byDeadline = [];
    private readonly SortedDictionary<ReadOnlyMemory<byte>, Group> byKey = new(KeyComparer.Instance);
    private readonly SortedDictionary<KeyRange, Group> byRange = new(Comparer<KeyRange>.Create(Compare));

    public int Count => all.Count;

    public IReadOnlyList<WaitingWatch> All => [.. all.Values];

    public bool Contains(NodeId client, ulong requestId) => all.ContainsKey((client, requestId));

    /// <summary>Adds a watch. Over the limit it is dropped, and its client node retries.</summary>
    public void Add(WaitingWatch watch)
    {
        if (all.Count == countMax)
        {
            return;
        }

        // The range is copied, because it is a slice of a whole frame; watches of the same range share the copy.
        var range = new KeyRange(watch.Operation.Key, watch.Operation.RangeEnd);
        if (!TryFind(range, out var group))
        {
            range = new KeyRange(range.From.ToArray(), range.RangeEnd.ToArray());
            group = new Group(range);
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
        all.Add((watch.Client, watch.RequestId), watch);
        byDeadline.Add((watch.Deadline, watch.Client, watch.RequestId));
    }

    public void Remove(WaitingWatch watch)
    {
        var id = (watch.Client, watch.RequestId);
        all.Remove(id);
        byDeadline.Remove((watch.Deadline, watch.Client, watch.RequestId));
        var range = new KeyRange(watch.Operation.Key, watch.Operation.RangeEnd);
        if (TryFind(range, out var group) && group.Watches.Remove(id) && group.Watches.Count == 0)
        {
            byKey.Remove(range.From);
            byRange.Remove(range);
        }
    }

    /// <summary>A watch whose deadline has come; null if there is none.</summary>
    public WaitingWatch? FindExpired(Instant now) =>
        byDeadline.Count > 0 && now.HasReached(byDeadline.Min.Deadline) ? all[(byDeadline.Min.Client, byDeadline.Min.RequestId)] : null;

    public void RemoveAll(NodeId client)
    {
        foreach (var watch in all.Values.Where(watch => watch.Client == client).ToArray())
        {
            Remove(watch);
        }
    }

    /// <summary>The watches that the changed keys concern; those of the same range follow each other.</summary>
    public IReadOnlyList<WaitingWatch> FindAffected(IEnumerable<ReadOnlyMemory<byte>> changed)
    {
        var affected = new List<WaitingWatch>();
        var keys = changed.ToArray();
        Array.Sort(keys, KeyComparer.Instance);
        for (var index = 0; index < keys.Length && byKey.Count > 0; index++)
        {
            var isFirst = index == 0 || !keys[index].Span.SequenceEqual(keys[index - 1].Span);
            if (isFirst && byKey.TryGetValue(keys[index], out var group))
            {
                affected.AddRange(group.Watches.Values);
            }
        }

        foreach (var (range, group) in byRange)
        {
            var found = Array.BinarySearch(keys, range.From, KeyComparer.Instance);
            var first = found >= 0 ? found : ~found;
            if (first < keys.Length && range.EndsAbove(keys[first].Span))
            {
                affected.AddRange(group.Watches.Values);
            }
        }

        return affected;
    }

    private bool TryFind(KeyRange range, [System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out Group? group) =>
        range.IsSingle ? byKey.TryGetValue(range.From, out group) : byRange.TryGetValue(range, out group);

    private static int Compare(KeyRange left, KeyRange right)
    {
        var order = left.From.Span.SequenceCompareTo(right.From.Span);
        return order != 0 ? order : left.RangeEnd.Span.SequenceCompareTo(right.RangeEnd.Span);
    }

    private sealed record Group(KeyRange Range)
    {
        public SortedDictionary<(NodeId Client, ulong RequestId), WaitingWatch> Watches { get; } = [];
    }
}
