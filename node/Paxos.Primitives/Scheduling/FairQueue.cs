namespace Paxos.Primitives.Scheduling;

/// <summary>Identifies a flow: the items of one sender, which stay in order.</summary>
/// <param name="Owner">The owner, such as a user, whose flows split one share; empty if the flow has its own share.</param>
/// <param name="Number">Distinguishes an owner's flows, such as its connections.</param>
public readonly record struct FlowId(string Owner, ulong Number);

/// <summary>
/// Weighted fair queueing: owners get equal shares of bytes, and an owner's flows equal parts of its share. It keeps one busy sender from
/// starving the others, for example in the leader's command queue. The first item of each flow gets a virtual finish time: its start time,
/// plus its size multiplied by the number of its owner's flows. Virtual time counts the bytes served per share, not seconds. The item with
/// the earliest finish time is dequeued first. So a small item of a new flow overtakes large items, whereas in a round robin it would wait
/// for one item of each flow. The caller bounds the queue.
/// </summary>
public sealed class FairQueue<T>
{
    private readonly Dictionary<FlowId, Flow> flows = [];
    private readonly Dictionary<string, int> flowCountByOwner = new(StringComparer.Ordinal);
    private readonly IndexedHeap flowsByFinish = new();

    // One share for each owner with queued items, and one for each flow without an owner.
    private int activeShares;
    private long arrivals;
    private double virtualTime;

    /// <summary>How many items wait.</summary>
    public int Count { get; private set; }

    /// <summary>The sum of their sizes.</summary>
    public long Bytes { get; private set; }

    /// <summary>The entry that is dequeued next; null if the queue is empty.</summary>
    public Place? Next => ((Flow?)flowsByFinish.First)?.Entries.First!.Value;

    /// <summary>The sum of the sizes in one flow.</summary>
    public long BytesOf(FlowId id) => flows.GetValueOrDefault(id)?.Bytes ?? 0;

    /// <summary>Adds an item of a size above 0.</summary>
    public Place Enqueue(FlowId id, T item, long bytes)
    {
        if (!flows.TryGetValue(id, out var flow))
        {
            flows.Add(id, flow = new Flow(id, ++arrivals));
            AdjustFlowCount(id, +1);
        }

        var entry = new Place(item, bytes, flow);
        flow.Entries.AddLast(entry.Node);
        Count++;
        Bytes += bytes;
        flow.Bytes += bytes;
        if (flow.Entries.Count == 1)
        {
            SetVirtualTimes(flow, virtualTime);
            flowsByFinish.Add(flow);
        }

        return entry;
    }

    /// <summary>Takes <see cref="Next"/>, which must exist.</summary>
    public T Dequeue()
    {
        var entry = Next ?? throw new InvalidOperationException("The queue is empty.");
        var flow = entry.Flow;

        // New flows start at the virtual time. It is clamped to the start and finish of the item being served, so that new flows neither
        // wait behind a backlog nor starve it.
        virtualTime =
            Math.Max(virtualTime, Math.Clamp(virtualTime + ((double)entry.Bytes / activeShares), flow.VirtualStart, flow.VirtualFinish));
        Unlink(entry, nextStart: flow.VirtualFinish);
        return entry.Item;
    }

    /// <summary>Removes an item from any position; false if it is no longer queued.</summary>
    public bool Remove(Place place)
    {
        if (place.Node.List is null)
        {
            return false;
        }

        Unlink(place, nextStart: place.Flow.VirtualStart);
        return true;
    }

    /// <summary>All items, flow by flow.</summary>
    public IEnumerable<T> Items() => flowsByFinish.Ordered.SelectMany(flow => ((Flow)flow).Entries, (_, entry) => entry.Item);

    private void Unlink(Place entry, double nextStart)
    {
        var flow = entry.Flow;
        var wasFirst = flow.Entries.First == entry.Node;
        flow.Entries.Remove(entry.Node);
        Count--;
        Bytes -= entry.Bytes;
        flow.Bytes -= entry.Bytes;
        if (flow.Entries.Count == 0)
        {
            flowsByFinish.Remove(flow);
            flows.Remove(flow.Id);
            AdjustFlowCount(flow.Id, -1);
            virtualTime = Count == 0 ? 0 : virtualTime;
        }
        else if (wasFirst)
        {
            SetVirtualTimes(flow, nextStart);
            flowsByFinish.Update(flow);
        }
    }

    private void SetVirtualTimes(Flow flow, double start)
    {
        flow.VirtualStart = start;
        flow.VirtualFinish = start + (flow.Entries.First!.Value.Bytes * flowCountByOwner.GetValueOrDefault(flow.Id.Owner, 1));
    }

    private void AdjustFlowCount(FlowId id, int delta)
    {
        if (id.Owner.Length == 0)
        {
            activeShares += delta;
        }
        else if (flowCountByOwner.GetValueOrDefault(id.Owner) + delta is > 0 and var count)
        {
            activeShares += flowCountByOwner.ContainsKey(id.Owner) ? 0 : 1;
            flowCountByOwner[id.Owner] = count;
        }
        else
        {
            activeShares--;
            flowCountByOwner.Remove(id.Owner);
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

    internal sealed class Flow(FlowId id, long arrival) : HeapItem(arrival)
    {
        public FlowId Id { get; } = id;

        public LinkedList<Place> Entries { get; } = new();

        public long Bytes { get; set; }

        public double VirtualStart { get; set; }

        public double VirtualFinish { get => Priority; set => Priority = value; }
    }
}
