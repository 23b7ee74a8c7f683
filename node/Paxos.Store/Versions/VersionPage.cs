using System.Runtime.InteropServices;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Store.Values;

namespace Paxos.Store.Versions;

/// <summary>
/// Stores consecutive versions in encoded form, so that the .NET garbage collector has no object per version. Keys and values are not
/// copied: they stay in their source, the batch or snapshot chunk in which they arrived, which an acceptor in the same process retains
/// anyway. A page is append-only, so other threads may read what it held when a view (an immutable copy of the store) was taken.
/// </summary>
/// <remarks>
/// A record is the key, the five numbers of <see cref="KeyVersion"/>, and the value. Key and value each begin with the number of their
/// source, followed by offset and length; or with 0, followed by the bytes themselves. A large value is encoded as the marker 1 and the
/// position of its slot, which is its entry in <see cref="Slots"/>.
/// </remarks>
public sealed class VersionPage
{
    /// <summary>A longer key is an array of its own, which all its versions share. The store's quota counts a key only once.</summary>
    public const int RepeatedKeyBytesMax = 128;

    // Shorter values are copied, because sharing would retain a batch that consists mostly of other bytes.
    private const int SharedValueBytesMin = 64;

    // Small enough that defragmenting one page delays nothing.
    private const int BytesTarget = 128 << 10;

    // A page of large values may be larger. They are copied quickly, and a view copies the list of all pages.
    private const int LargeValueSizeFactor = 8;

    private const int SlotMarker = 1;

    // The approximate memory of a record without key and value, and of an empty array.
    private const int OverheadBytes = 24;

    private byte[] records = [];
    private int[] offsets = [];

    // The arrays that records point into, by source number. Numbers 0 (inline bytes) and 1 (SlotMarker) are reserved.
    private byte[][] sources = [[], []];

    // A version's index is part of its id and never changes, but its position among the records does when Defragment drops released
    // versions.
    // This maps positions to indexes, ascending; null while the two are equal.
    private ushort[]? indexes;

    // Only the writer thread uses the fields below.
    private int recordsLength;
    private int sourceCount = SlotMarker + 1;
    private int lastSourceIndex;

    // heldBytes is what the records keep alive, including whole sources. usedBytes is what the unreleased versions need.
    private long heldBytes;
    private long usedBytes;

    // The total size of the arrays that only slots reference, and the array that was counted last.
    private long slotArrayBytes;
    private byte[]? lastSlotArray;
    private bool[]? released;

    /// <summary>The number of records, including released ones.</summary>
    public int Count { get; private set; }

    /// <summary>Its large values; null if it has none.</summary>
    internal ValueSlots? Slots { get; private set; }

    /// <summary>Whether every version was released.</summary>
    public bool IsUnused => usedBytes == 0;

    /// <summary>The approximate memory that it keeps alive, without long keys.</summary>
    public long HeldBytes => heldBytes + slotArrayBytes;

    /// <summary>
    /// Whether a third of <see cref="HeldBytes"/> is garbage. So defragmenting copies at most twice the bytes that it frees.
    /// </summary>
    public bool IsSparse => 2 * HeldBytes > 3 * (usedBytes + (Slots?.CachedBytes ?? 0));

    public ReadOnlyMemory<byte> ReadKey(int index)
    {
        var reader = Seek(index);
        return ReadBytes(ref reader, reader.Varint());
    }

    /// <param name="values">Reads the value if it is asked for and not cached.</param>
    public KeyVersion Read(int index, ValueReader values, out ReadOnlyMemory<byte> key)
    {
        var reader = Seek(index);
        key = ReadBytes(ref reader, reader.Varint());
        var revisionsSinceCreate = reader.SignedVarint();
        var modRevision = reader.SignedVarint();
        var version = reader.SignedVarint();
        var lease = reader.SignedVarint();
        var subRevision = (int)reader.SignedVarint();
        var source = reader.Varint();
        var value = source == SlotMarker ? ReadSlot((int)reader.Varint(), values, new(key, modRevision)) : ReadBytes(ref reader, source);
        return new KeyVersion(modRevision - revisionsSinceCreate, modRevision, version, value) { Lease = lease, Order = subRevision };
    }

    /// <summary>
    /// Whether a version fits into this page. Pages end at a source boundary if possible, so that only one retains each source.
    /// </summary>
    public bool HasCapacityFor(ReadOnlyMemory<byte> key, in StoredValue value) =>
        Count < VersionId.IndexesMax && recordsLength < BytesTarget
        && (heldBytes + (slotArrayBytes / LargeValueSizeFactor) < BytesTarget
            || (FindSource(key, value) is { } source ? source == sources[lastSourceIndex] || source == lastSlotArray : !value.IsLarge));

    /// <summary>Adds a version at the index <see cref="Count"/>.</summary>
    /// <param name="scratch">Is overwritten.</param>
    /// <param name="previousArray">The array in which the key's previous value is cached. The same value is not copied out of it.</param>
    public void Add(ReadOnlyMemory<byte> key, in KeyVersion version, ByteWriter scratch, byte[]? previousArray)
    {
        var source = FindSource(key, version.Value);
        if (version.Value.IsLarge)
        {
            var isKept = previousArray is not null && version.Value.Cold is null && ToSegment(version.Value.Read()).Array == previousArray;
            AddSlot(CreateSlot(version.Value, isKept ? previousArray : source));
            source = null;
        }
        else if (source is not null && source != sources[lastSourceIndex])
        {
            lastSourceIndex = AddSource(source);
            heldBytes += source.Length + OverheadBytes;
            slotArrayBytes -= source == lastSlotArray ? source.Length : 0;
        }

        Write(key, version, source is null ? 0 : lastSourceIndex, scratch);
    }

    /// <summary>Records that the current store no longer has a version. Older views can still read it.</summary>
    public KeyVersion Release(int index)
    {
        var version = Read(index, ValueReader.None, out var key);
        var position = PositionOf(index);
        if (released is null || released.Length <= position)
        {
            Array.Resize(ref released, offsets.Length);
        }

        Invariant.Check(!released[position], $"the version of revision {version.ModRevision} is released twice");
        released[position] = true;
        usedBytes -= BytesOf(key, version);
        return version;
    }

    /// <summary>Adds the memory of a large value that was cached in its own array.</summary>
    public void CountCached(int bytes) => slotArrayBytes += bytes;

    /// <summary>Recomputes the memory of cached values after some were evicted.</summary>
    public void RecountCached()
    {
        slotArrayBytes = 0;
        lastSlotArray = null;
        for (var position = 0; position < Slots!.Count; position++)
        {
            CountArray(Slots[position].Array);
        }
    }

    /// <summary>Frees the unused capacity.</summary>
    public void Close()
    {
        Array.Resize(ref records, recordsLength);
        Array.Resize(ref offsets, Count);
        Array.Resize(ref sources, sourceCount);
        Slots?.Close();
    }

    /// <summary>A page with copies of the versions that are not released, at the same indexes.</summary>
    public VersionPage Defragment(ByteWriter scratch)
    {
        var packed = new VersionPage { records = new byte[usedBytes] };
        var liveIndexes = new List<ushort>();
        for (var position = 0; position < Count; position++)
        {
            if (released is null || released.Length <= position || !released[position])
            {
                liveIndexes.Add(indexes?[position] ?? (ushort)position);
                var version = Read(liveIndexes[^1], ValueReader.None, out var key);
                if (version.Value.IsLarge)
                {
                    var slot = Slots![Slots.Find(liveIndexes[^1])];
                    packed.AddSlot(slot with { Array = slot.Array?.Length > slot.Length ? slot.Cached.ToArray() : slot.Array });
                }

                packed.Write(key, version, source: 0, scratch);
            }
        }

        packed.indexes = liveIndexes[^1] == liveIndexes.Count - 1 ? null : [.. liveIndexes];
        packed.Slots?.CachedBytes = Slots!.CachedBytes;
        packed.Close();
        return packed;
    }

    // Returns the array that holds both key and value, if it is worth sharing. Such an array is always a decoded message, which is
    // immutable.
    private static byte[]? FindSource(ReadOnlyMemory<byte> key, in StoredValue value) =>
        value is { Cold: null, Length: >= SharedValueBytesMin } && MemoryMarshal.TryGetArray(key, out var keySegment)
        && MemoryMarshal.TryGetArray(value.Read(), out var valueSegment) && keySegment.Array == valueSegment.Array
            ? valueSegment.Array
            : null;

    private static int BytesOf(ReadOnlyMemory<byte> key, in KeyVersion version) =>
        OverheadBytes + (key.Length > RepeatedKeyBytesMax ? 0 : key.Length)
        + (version.Value.IsLarge ? ValueSlots.SlotBytes : version.Value.Length);

    private static ArraySegment<byte> ToSegment(ReadOnlyMemory<byte> bytes) =>
        MemoryMarshal.TryGetArray(bytes, out var segment) ? segment : throw new System.Diagnostics.UnreachableException("No array.");

    private static ByteWriter WriteBytes(ByteWriter writer, ReadOnlyMemory<byte> bytes, int source) => source == 0
        ? writer.Byte(0).Bytes(bytes.Span)
        : writer.Varint((ulong)source).Varint((ulong)ToSegment(bytes).Offset).Varint((ulong)bytes.Length);

    private static void Reserve<T>(ref T[] array, int needed)
    {
        if (array.Length < needed)
        {
            Array.Resize(ref array, Math.Max(needed, 2 * array.Length));
        }
    }

    private void Write(ReadOnlyMemory<byte> key, in KeyVersion version, int source, ByteWriter scratch)
    {
        scratch.Clear();
        WriteBytes(scratch, key, key.Length > RepeatedKeyBytesMax ? AddSource(ToSegment(key).Array!) : source)
            .SignedVarint(version.ModRevision - version.CreateRevision).SignedVarint(version.ModRevision).SignedVarint(version.Version)
            .SignedVarint(version.Lease).SignedVarint(version.Order);
        if (version.Value.IsLarge)
        {
            scratch.Byte(SlotMarker).Varint((ulong)Slots!.Count - 1);
        }
        else
        {
            WriteBytes(scratch, version.Value.Read(), source);
        }

        Reserve(ref records, recordsLength + scratch.Length);
        Reserve(ref offsets, Count + 1);
        scratch.Written.CopyTo(records.AsSpan(recordsLength));
        offsets[Count++] = recordsLength;
        recordsLength += scratch.Length;
        usedBytes += BytesOf(key, version);
        heldBytes += source == 0 ? BytesOf(key, version) : OverheadBytes;
    }

    private ValueSlot CreateSlot(in StoredValue value, byte[]? source)
    {
        var slot = new ValueSlot { Index = (ushort)Count, Length = value.Length };
        if (value.Cold is { } cold)
        {
            return slot with { Address = cold.Place.Address, Checksum = cold.Place.Checksum, IsMissing = cold.IsMissing };
        }

        var bytes = value.Read();
        var offset = source is null ? 0 : ToSegment(bytes).Offset;
        return slot with { Array = source ?? bytes.ToArray(), Offset = offset, Checksum = ValueChecksum.Append(0, bytes.Span) };
    }

    private void AddSlot(in ValueSlot slot)
    {
        (Slots ??= new()).Add(slot);
        CountArray(slot.Array);
    }

    private void CountArray(byte[]? array)
    {
        if (array is not null && array != lastSlotArray && array != sources[lastSourceIndex])
        {
            slotArrayBytes += array.Length;
            lastSlotArray = array;
        }
    }

    private StoredValue ReadSlot(int position, ValueReader values, ValueName name)
    {
        ref var slot = ref Slots![position];
        var place = slot.Place;
        return slot.Cached is { IsEmpty: false } cached ? cached : new StoredValue(new ColdValue(values, name, place, slot.IsMissing));
    }

    private int AddSource(byte[] source)
    {
        Reserve(ref sources, sourceCount + 1);
        sources[sourceCount] = source;
        return sourceCount++;
    }

    private int PositionOf(int index) => indexes is null ? index : indexes.AsSpan().BinarySearch((ushort)index);

    private ByteReader Seek(int index) => new(records.AsMemory(offsets[PositionOf(index)]));

    private ReadOnlyMemory<byte> ReadBytes(ref ByteReader reader, ulong source) => source > 0
        ? new ReadOnlyMemory<byte>(sources[source], (int)reader.Varint(), (int)reader.Varint())
        : reader.Bytes();
}
