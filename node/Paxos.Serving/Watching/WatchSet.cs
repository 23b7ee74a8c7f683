using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// Indexes watches that share a read by key range. A change costs logarithmic time and the watches that it affects, however many others
/// there are.
/// </summary>
internal sealed class WatchSet
{
    private readonly SortedDictionary<KeyRange, LinkedList<Watch>> singleKeys = new(KeyRanges.Order);
    private readonly SortedDictionary<KeyRange, LinkedList<Watch>> ranges = new(KeyRanges.Order);
    private readonly IntervalTree<LinkedList<Watch>> intervals = new();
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
            if (!keys.IsSingle)
            {
                intervals.Add(keys, watches);
            }
        }

        ExtendToCover(watch.Request, isFirst: Count == 0);
        watch.MoveTo(watches);
        Count++;
    }

    public void Remove(Watch watch)
    {
        var keys = watch.Request.Keys;
        watch.MoveTo(null);
        if (MapFor(keys)[keys].Count == 0)
        {
            MapFor(keys).Remove(keys);
            intervals.Remove(keys);
        }

        Count--;
        RecomputeKeysIfDue();
    }

    /// <summary>Maps the watches of each affected range to the changes within that range, in order.</summary>
    public OrderedDictionary<LinkedList<Watch>, List<Change>> Distribute(IEnumerable<Change> changes)
    {
        var affected = new OrderedDictionary<LinkedList<Watch>, List<Change>>();
        var found = new List<LinkedList<Watch>>();
        foreach (var change in changes)
        {
            found.Clear();
            if (singleKeys.TryGetValue(new KeyRange(change.Current.Key, default), out var ofKey))
            {
                found.Add(ofKey);
            }

            intervals.FindContaining(change.Current.Key.Span, found);
            foreach (var watches in found)
            {
                if (!affected.TryGetValue(watches, out var theirs))
                {
                    affected.Add(watches, theirs = []);
                }

                theirs.Add(change);
            }
        }

        return affected;
    }

    /// <summary>The watches that may be affected by changes somewhere in a range; none for null.</summary>
    public List<Watch> FindOverlapping(KeyRange? range) =>
        range is { } keys ? [.. All.Where(watch => watch.Request.Keys.Overlaps(keys))] : [];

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
