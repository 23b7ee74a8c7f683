using Paxos.Protocol.Store;

namespace Paxos.Protocol.Watching;

/// <summary>
/// Indexes the synced (caught-up) watches by key range, to find those that a change affects. Watches of a single key are found by a
/// look-up, and equal ranges are compared only once, however many watches have them.
/// </summary>
internal sealed class SyncedWatches
{
    private readonly SortedDictionary<KeyRange, LinkedList<Watch>> singleKeys = new(KeyRanges.Order);
    private readonly SortedDictionary<KeyRange, LinkedList<Watch>> ranges = new(KeyRanges.Order);
    private int removalsSinceRecompute;

    public int Count { get; private set; }

    public IEnumerable<Watch> All => singleKeys.Values.Concat(ranges.Values).SelectMany(watches => watches);

    /// <summary>A range that contains the keys of all watches; it may be too large for a while after some were removed.</summary>
    public KeyRange Keys { get; private set; }

    /// <summary>Whether any watch needs prev_kv; it may stay set for a while after that watch was removed.</summary>
    public bool NeedsPrevious { get; private set; }

    public void Add(Watch watch)
    {
        var keys = watch.Request.Keys;
        if (!MapFor(keys).TryGetValue(keys, out var watches))
        {
            watches = [];
            MapFor(keys).Add(keys, watches);
        }

        ExtendToCover(watch.Request, isFirst: Count == 0);
        watch.MoveTo(watches);
        watch.IsSynced = true;
        Count++;
    }

    public void Remove(Watch watch)
    {
        var keys = watch.Request.Keys;
        watch.MoveTo(null);
        watch.IsSynced = false;
        if (MapFor(keys)[keys].Count == 0)
        {
            MapFor(keys).Remove(keys);
        }

        Count--;
        RecomputeKeysIfDue();
    }

    /// <summary>Maps the watches of each affected range to the changes within that range, in order.</summary>
    public OrderedDictionary<LinkedList<Watch>, List<Change>> Distribute(List<Change> changes)
    {
        var affected = new OrderedDictionary<LinkedList<Watch>, List<Change>>();
        foreach (var change in changes)
        {
            if (singleKeys.TryGetValue(new KeyRange(change.Current.Key, default), out var watches) && !affected.TryAdd(watches, [change]))
            {
                affected[watches].Add(change);
            }
        }

        foreach (var (range, watches) in ranges)
        {
            List<Change>? changesInRange = null;
            foreach (var change in changes)
            {
                if (range.Contains(change.Current.Key.Span))
                {
                    (changesInRange ??= []).Add(change);
                }
            }

            if (changesInRange is not null)
            {
                affected.Add(watches, changesInRange);
            }
        }

        return affected;
    }

    private SortedDictionary<KeyRange, LinkedList<Watch>> MapFor(KeyRange keys) => keys.IsSingle ? singleKeys : ranges;

    // Computes the range again only after as many watches have left as remain, so that the cost per watch stays constant.
    private void RecomputeKeysIfDue()
    {
        if (++removalsSinceRecompute <= Count)
        {
            return;
        }

        removalsSinceRecompute = 0;
        foreach (var (index, watch) in All.Index())
        {
            ExtendToCover(watch.Request, isFirst: index == 0);
        }
    }

    private void ExtendToCover(CreateWatch request, bool isFirst)
    {
        Keys = isFirst ? request.Keys : Keys.With(request.Keys);
        NeedsPrevious = (NeedsPrevious && !isFirst) || request.Options.HasFlag(EventOptions.Previous);
    }
}
