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
    private int departures;

    public int Count { get; private set; }

    public IEnumerable<Watch> All => singleKeys.Values.Concat(ranges.Values).SelectMany(watches => watches);

    /// <summary>A range that contains all of theirs; it may be larger for a while after some have left.</summary>
    public KeyRange Keys { get; private set; }

    /// <summary>Whether one of them needs previous keys; it may stay set for a while after that one has left.</summary>
    public bool NeedsPrevious { get; private set; }

    public void Add(Watch watch)
    {
        var keys = watch.Request.Keys;
        if (!IndexOf(keys).TryGetValue(keys, out var watches))
        {
            watches = [];
            IndexOf(keys).Add(keys, watches);
        }

        Cover(watch.Request, isFirst: Count == 0);
        watch.MoveTo(watches);
        watch.IsSynced = true;
        Count++;
    }

    public void Remove(Watch watch)
    {
        var keys = watch.Request.Keys;
        watch.MoveTo(null);
        watch.IsSynced = false;
        if (IndexOf(keys)[keys].Count == 0)
        {
            IndexOf(keys).Remove(keys);
        }

        Count--;
        Narrow();
    }

    /// <summary>Maps the watches of each affected range to the changes within that range, in order.</summary>
    public OrderedDictionary<LinkedList<Watch>, List<Change>> Distribute(List<Change> changes)
    {
        var found = new OrderedDictionary<LinkedList<Watch>, List<Change>>();
        foreach (var change in changes)
        {
            if (singleKeys.TryGetValue(new KeyRange(change.Current.Key, default), out var watches) && !found.TryAdd(watches, [change]))
            {
                found[watches].Add(change);
            }
        }

        foreach (var (range, watches) in ranges)
        {
            List<Change>? within = null;
            foreach (var change in changes)
            {
                if (range.Contains(change.Current.Key.Span))
                {
                    (within ??= []).Add(change);
                }
            }

            if (within is not null)
            {
                found.Add(watches, within);
            }
        }

        return found;
    }

    private SortedDictionary<KeyRange, LinkedList<Watch>> IndexOf(KeyRange keys) => keys.IsSingle ? singleKeys : ranges;

    // Computes the range again only after as many watches have left as remain, so that the cost per watch stays constant.
    private void Narrow()
    {
        if (++departures <= Count)
        {
            return;
        }

        departures = 0;
        foreach (var (index, watch) in All.Index())
        {
            Cover(watch.Request, isFirst: index == 0);
        }
    }

    private void Cover(CreateWatch request, bool isFirst)
    {
        Keys = isFirst ? request.Keys : Keys.With(request.Keys);
        NeedsPrevious = (NeedsPrevious && !isFirst) || request.Options.HasFlag(EventOptions.Previous);
    }
}
