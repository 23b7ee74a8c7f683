using System.Runtime.InteropServices;
using Google.Protobuf;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// The watches of the feed by their ranges. Watches of a single key are found by a look-up, and equal ranges are compared only once,
/// however many watches have them.
/// </summary>
internal sealed class WatcherIndex
{
    private readonly Dictionary<WatchRange, HashSet<Watcher>> singleKeys = [];
    private readonly Dictionary<WatchRange, HashSet<Watcher>> ranges = [];
    private int departures;

    public int Count { get; private set; }

    public IEnumerable<Watcher> All => singleKeys.Values.Concat(ranges.Values).SelectMany(watchers => watchers);

    /// <summary>A range that contains all of theirs; it may be larger for a while after some have left.</summary>
    public WatchRange Range { get; private set; }

    /// <summary>Whether one of them needs previous values; it may stay set for a while after that one has left.</summary>
    public bool HasPrevious { get; private set; }

    public void Add(Watcher watcher)
    {
        Cover(watcher.Options, isFirst: Count == 0);
        var range = watcher.Options.Range;
        if (!IndexOf(range).TryGetValue(range, out var watchers))
        {
            IndexOf(range).Add(range, watchers = []);
        }

        watchers.Add(watcher);
        Count++;
    }

    /// <summary>Removes a watch, if it is there.</summary>
    public void Remove(Watcher watcher)
    {
        var range = watcher.Options.Range;
        if (!IndexOf(range).TryGetValue(range, out var watchers) || !watchers.Remove(watcher))
        {
            return;
        }

        if (watchers.Count == 0)
        {
            IndexOf(range).Remove(range);
        }

        Count--;
        Narrow();
    }

    public bool Contains(Watcher watcher) =>
        IndexOf(watcher.Options.Range).TryGetValue(watcher.Options.Range, out var watchers) && watchers.Contains(watcher);

    /// <summary>The watches of each range that has some of the events, with those in their order.</summary>
    public Dictionary<HashSet<Watcher>, List<Event>> Distribute(IEnumerable<Event> events)
    {
        var found = new Dictionary<HashSet<Watcher>, List<Event>>();
        foreach (var change in events)
        {
            if (singleKeys.Count > 0 && singleKeys.TryGetValue(new WatchRange(change.Kv.Key, ByteString.Empty), out var ofKey))
            {
                AddTo(ofKey, change);
            }

            foreach (var (range, watchers) in ranges)
            {
                if (range.Contains(change.Kv.Key))
                {
                    AddTo(watchers, change);
                }
            }
        }

        return found;

        void AddTo(HashSet<Watcher> watchers, Event change) =>
            (CollectionsMarshal.GetValueRefOrAddDefault(found, watchers, out _) ??= []).Add(change);
    }

    private Dictionary<WatchRange, HashSet<Watcher>> IndexOf(WatchRange range) => range.IsOneKey ? singleKeys : ranges;

    // Computes the range again only after as many watches have left as remain, so that the cost per watch stays constant.
    private void Narrow()
    {
        if (++departures <= Count)
        {
            return;
        }

        departures = 0;
        var isFirst = true;
        foreach (var watcher in All)
        {
            Cover(watcher.Options, isFirst);
            isFirst = false;
        }
    }

    private void Cover(WatchOptions options, bool isFirst) => (Range, HasPrevious) = isFirst
        ? (options.Range, options.HasPrevious)
        : (Range.With(options.Range), HasPrevious || options.HasPrevious);
}
