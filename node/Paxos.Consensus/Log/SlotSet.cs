namespace Paxos.Consensus.Log;

/// <summary>A set of log slots, stored as ranges, so its memory use depends on the number of gaps and not on the number of slots.</summary>
public sealed class SlotSet
{
    // Sorted; ranges neither overlap nor are adjacent.
    private readonly List<SlotRange> ranges = [];

    /// <summary>The number of slots.</summary>
    public ulong Count { get; private set; }

    /// <summary>The lowest consecutive slots; null if the set is empty.</summary>
    public SlotRange? First => ranges.Count == 0 ? null : ranges[0];

    /// <summary>The highest slot, or <see cref="Slot.None"/>.</summary>
    public Slot Highest => ranges.Count == 0 ? Slot.None : ranges[^1].Last;

    /// <summary>Whether it holds <paramref name="slot"/>.</summary>
    public bool Contains(Slot slot) => FindRange(slot) is not null;

    /// <summary>The consecutive slots around <paramref name="slot"/>; null if the set does not hold it.</summary>
    public SlotRange? FindRange(Slot slot) =>
        LowerBound(slot) is var index && index < ranges.Count && ranges[index].First <= slot ? ranges[index] : null;

    /// <summary>Adds slots.</summary>
    public void Add(SlotRange slots)
    {
        var index = LowerBound(slots.First.Previous);
        var end = index;
        for (; end < ranges.Count && ranges[end].First.Previous <= slots.Last; end++)
        {
            slots = new SlotRange(Slot.Min(slots.First, ranges[end].First), Slot.Max(slots.Last, ranges[end].Last));
            Count -= ranges[end].Count;
        }

        ranges.RemoveRange(index, end - index);
        ranges.Insert(index, slots);
        Count += slots.Count;
    }

    /// <summary>Removes <paramref name="slot"/>, if the set holds it.</summary>
    public void Remove(Slot slot)
    {
        if (FindRange(slot) is not { } containing)
        {
            return;
        }

        var index = LowerBound(slot);
        ranges.RemoveAt(index);
        if (slot < containing.Last)
        {
            ranges.Insert(index, new SlotRange(slot.Next, containing.Last));
        }

        if (slot > containing.First)
        {
            ranges.Insert(index, new SlotRange(containing.First, slot.Previous));
        }

        Count--;
    }

    /// <summary>Removes every slot up to and including <paramref name="last"/>.</summary>
    public void RemoveTo(Slot last)
    {
        var coveredRanges = 0;
        for (; coveredRanges < ranges.Count && ranges[coveredRanges].Last <= last; coveredRanges++)
        {
            Count -= ranges[coveredRanges].Count;
        }

        ranges.RemoveRange(0, coveredRanges);
        if (First is { } partlyCovered && partlyCovered.First <= last)
        {
            Count -= new SlotRange(partlyCovered.First, last).Count;
            ranges[0] = new SlotRange(last.Next, partlyCovered.Last);
        }
    }

    /// <summary>Its slots from <paramref name="first"/> to <paramref name="last"/>, in order. The set must not change meanwhile.</summary>
    public IEnumerable<SlotRange> Between(Slot first, Slot last)
    {
        for (var index = LowerBound(first); first <= last && index < ranges.Count && ranges[index].First <= last; index++)
        {
            yield return new SlotRange(Slot.Max(first, ranges[index].First), Slot.Min(last, ranges[index].Last));
        }
    }

    // The first range that ends at or after the slot.
    private int LowerBound(Slot slot)
    {
        var low = 0;
        var high = ranges.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = ranges[middle].Last < slot ? (middle + 1, high) : (low, middle);
        }

        return low;
    }
}
