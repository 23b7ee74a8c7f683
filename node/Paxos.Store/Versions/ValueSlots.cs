using Paxos.Store.Values;

namespace Paxos.Store.Versions;

/// <summary>
/// The large values of one memory page of key versions. Each has an entry (a slot, unrelated to Paxos slots) with its disk address, and its
/// bytes while they are cached. Unlike the rest of a page, slots are mutable. But a slot always refers to the same bytes, so views
/// (immutable copies of the store) may read it on other threads at any time.
/// </summary>
internal sealed class ValueSlots
{
    /// <summary>The memory of a slot.</summary>
    public const int SlotBytes = 32;

    private ValueSlot[] slots = [];

    public int Count { get; private set; }

    /// <summary>The CLOCK reference bit: whether a value was cached since eviction last visited this page.</summary>
    public bool IsRecent { get; set; }

    /// <summary>The bytes of the cached values that the current store has.</summary>
    public long CachedBytes { get; set; }

    public ref ValueSlot this[int position] => ref slots[position];

    /// <returns>Its position.</returns>
    public int Add(in ValueSlot slot)
    {
        if (Count == slots.Length)
        {
            Array.Resize(ref slots, Math.Max(4, 2 * Count));
        }

        slots[Count] = slot;
        return Count++;
    }

    /// <summary>Frees the unused capacity.</summary>
    public void Close() => Array.Resize(ref slots, Count);

    /// <summary>The position of the first slot whose version's index in the page is at least <paramref name="index"/>.</summary>
    public int Find(int index)
    {
        var low = 0;
        var high = Count;
        while (low < high)
        {
            var middle = (low + high) >>> 1;
            (low, high) = slots[middle].Index < index ? (middle + 1, high) : (low, middle);
        }

        return low;
    }
}

/// <summary>One large value. It is cached, or in a file, or both, unless it is missing.</summary>
internal struct ValueSlot
{
    /// <summary>
    /// The array with the value: its own, or the command batch or snapshot chunk in which it arrived; null if it is not cached.
    /// </summary>
    public volatile byte[]? Array;

    /// <summary>Its file number and offset; 0 until it is assigned to a value file.</summary>
    public long Address;

    /// <summary>Where it starts in its batch or chunk.</summary>
    public int Offset;

    public int Length;
    public uint Checksum;

    /// <summary>The index of its version in the page.</summary>
    public ushort Index;

    /// <summary>Whether the current store has dropped its version, so that only older views can read it.</summary>
    public bool IsReleased;

    /// <inheritdoc cref="ColdValue.IsMissing"/>
    public bool IsMissing;

    public readonly ValuePlace Place => new(Address, Length, Checksum);

    /// <summary>Whether it is only in memory, as all values are until key-value separation is enabled.</summary>
    public readonly bool IsUnplaced => Address == 0 && !IsMissing;

    /// <summary>Its bytes; none if it is not cached.</summary>
    public readonly ReadOnlyMemory<byte> Cached =>
        Array is { } array ? array.AsMemory(array.Length == Length ? 0 : Offset, Length) : default;
}
