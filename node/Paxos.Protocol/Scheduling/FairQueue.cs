namespace Paxos.Protocol.Scheduling;

/// <summary>Identifies a flow: the items of one sender, which stay in order.</summary>
/// <param name="Owner">The owner, such as a user, whose flows split one share; empty if the flow has its own share.</param>
/// <param name="Number">Distinguishes an owner's flows, such as its connections.</param>
public readonly record struct FlowId(string Owner, ulong Number);

/// <summary>
/// Weighted fair queueing: owners get equal shares of bytes, and an owner's flows equal parts of its share. The first item of each flow has
/// the virtual time at which it would be finished if all were served at once, and the earliest leaves first. So a small item of a newcomer
/// passes large ones, whereas in a round robin it would wait for one of each flow. The caller bounds the queue.
/// </summary>
public sealed class FairQueue<T>
{
    private readonly Dictionary<FlowId, Flow> flows = [];
    private readonly Dictionary<string, int> flowsOfOwner = new(StringComparer.Ordinal);
    private readonly SortedSet<Flow> byFinish =
        new(Comparer<Flow>.Create((one, other) => (one.Finish, one.Arrival).CompareTo((other.Finish, other.Arrival))));

    private int shares;
    private long arrivals;
    private double virtualTime;

    /// <summary>How many items wait.</summary>
    public int Count { get; private set; }

    /// <summary>The sum of their sizes.</summary>
    public long Bytes { get; private set; }

    /// <summary>The item that leaves next; null if there is none.</summary>
    public Place? Next => byFinish.Min?.Places.First!.Value;

    /// <summary>The sum of the sizes in one flow.</summary>
    public long BytesOf(FlowId id) => flows.GetValueOrDefault(id)?.Bytes ?? 0;

    /// <summary>Adds an item of a size above 0.</summary>
    public Place Enqueue(FlowId id, T item, long bytes)
    {
        if (!flows.TryGetValue(id, out var flow))
        {
            flows.Add(id, flow = new Flow(id, ++arrivals));
            CountFlow(id, +1);
        }

        var place = new Place(item, bytes, flow);
        flow.Places.AddLast(place.Node);
        Count++;
        Bytes += bytes;
        flow.Bytes += bytes;
        if (flow.Places.Count == 1)
        {
            Schedule(flow, virtualTime);
            byFinish.Add(flow);
        }

        return place;
    }

    /// <summary>Takes <see cref="Next"/>, which must exist.</summary>
    public T Dequeue()
    {
        var place = Next ?? throw new InvalidOperationException("The queue is empty.");
        var flow = place.Flow;

        // Newcomers start at this time. It stays within the item that is served, so they neither wait behind a backlog nor starve it.
        virtualTime = Math.Max(virtualTime, Math.Clamp(virtualTime + ((double)place.Bytes / shares), flow.Start, flow.Finish));
        Unlink(place, nextStart: flow.Finish);
        return place.Item;
    }

    /// <summary>Removes an item from any position; false if it is no longer queued.</summary>
    public bool Remove(Place place)
    {
        if (place.Node.List is null)
        {
            return false;
        }

        Unlink(place, nextStart: place.Flow.Start);
        return true;
    }

    /// <summary>All items, flow by flow.</summary>
    public IEnumerable<T> Items() => byFinish.SelectMany(flow => flow.Places, (_, place) => place.Item);

    private void Unlink(Place place, double nextStart)
    {
        var flow = place.Flow;
        var wasFirst = flow.Places.First == place.Node;
        flow.Places.Remove(place.Node);
        Count--;
        Bytes -= place.Bytes;
        flow.Bytes -= place.Bytes;
        if (flow.Places.Count == 0)
        {
            byFinish.Remove(flow);
            flows.Remove(flow.Id);
            CountFlow(flow.Id, -1);
            virtualTime = Count == 0 ? 0 : virtualTime;
        }
        else if (wasFirst && flows.Count == 1)
        {
            // A single flow needs no reordering.
            Schedule(flow, nextStart);
        }
        else if (wasFirst)
        {
            byFinish.Remove(flow);
            Schedule(flow, nextStart);
            byFinish.Add(flow);
        }
    }

    private void Schedule(Flow flow, double start)
    {
        flow.Start = start;
        flow.Finish = start + (flow.Places.First!.Value.Bytes * flowsOfOwner.GetValueOrDefault(flow.Id.Owner, 1));
    }

    private void CountFlow(FlowId id, int change)
    {
        if (id.Owner.Length == 0)
        {
            shares += change;
        }
        else if (flowsOfOwner.GetValueOrDefault(id.Owner) + change is > 0 and var count)
        {
            shares += flowsOfOwner.ContainsKey(id.Owner) ? 0 : 1;
            flowsOfOwner[id.Owner] = count;
        }
        else
        {
            shares--;
            flowsOfOwner.Remove(id.Owner);
        }
    }

    /// <summary>A handle to a queued item, with which it can be removed.</summary>
    public sealed class Place
    {
        internal Place(T item, long bytes, Flow flow)
        {
            Item = item;
            Bytes = bytes;
            Flow = flow;
            Node = new(this);
        }

        /// <summary>What was added.</summary>
        public T Item { get; }

        /// <summary>Its size.</summary>
        public long Bytes { get; }

        internal Flow Flow { get; }

        internal LinkedListNode<Place> Node { get; }
    }

    internal sealed class Flow(FlowId id, long arrival)
    {
        public FlowId Id { get; } = id;

        public long Arrival { get; } = arrival;

        public LinkedList<Place> Places { get; } = new();

        public long Bytes { get; set; }

        public double Start { get; set; }

        public double Finish { get; set; }
    }
}
