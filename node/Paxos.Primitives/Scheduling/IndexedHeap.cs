namespace Paxos.Primitives.Scheduling;

/// <summary>An item of an <see cref="IndexedHeap"/>.</summary>
/// <param name="order">Breaks ties.</param>
internal abstract class HeapItem(long order)
{
    public double Priority { get; set; }

    public long Order => order;

    public int Index { get; set; }

    public bool Precedes(HeapItem other) => Priority < other.Priority || (Priority == other.Priority && order < other.Order);
}

/// <summary>
/// A binary heap whose items know their place. <c>PriorityQueue</c> searches for an item to remove it, and <c>SortedSet</c> allocates for
/// each change of priority.
/// </summary>
internal sealed class IndexedHeap
{
    private readonly List<HeapItem> items = [];

    public HeapItem? First => items.Count > 0 ? items[0] : null;

    public IEnumerable<HeapItem> Ordered => items.OrderBy(item => item.Priority).ThenBy(item => item.Order);

    public void Add(HeapItem item)
    {
        item.Index = items.Count;
        items.Add(item);
        Update(item);
    }

    public void Remove(HeapItem item)
    {
        var last = items[^1];
        Swap(item, last);
        items.RemoveAt(item.Index);
        if (last != item)
        {
            Update(last);
        }
    }

    /// <summary>Moves an item whose priority has changed.</summary>
    public void Update(HeapItem item)
    {
        while (item.Index > 0 && item.Precedes(items[(item.Index - 1) / 2]))
        {
            Swap(item, items[(item.Index - 1) / 2]);
        }

        while ((2 * item.Index) + 1 is var left && left < items.Count)
        {
            var child = left + 1 < items.Count && items[left + 1].Precedes(items[left]) ? items[left + 1] : items[left];
            if (!child.Precedes(item))
            {
                return;
            }

            Swap(item, child);
        }
    }

    private void Swap(HeapItem one, HeapItem other)
    {
        (one.Index, other.Index) = (other.Index, one.Index);
        items[one.Index] = one;
        items[other.Index] = other;
    }
}
