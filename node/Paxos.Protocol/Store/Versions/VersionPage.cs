using System.Runtime.InteropServices;
using Paxos.Protocol.Encoding;

namespace Paxos.Protocol.Store.Versions;

/// <summary>
/// Versions that were written one after the other, as bytes, so that the garbage collector has no object to visit for any of them. Keys and
/// values stay in the batch or snapshot chunk in which they arrived, their source, which an acceptor of the same process holds as its vote
/// anyway. A page only grows, so other threads may read what it held when a view was taken.
/// </summary>
/// <remarks>
/// A record is the key, the five numbers of <see cref="KeyVersion"/>, and the value. Key and value each begin with the number of their
/// source, followed by offset and length; or with 0, followed by the bytes themselves.
/// </remarks>
internal sealed class VersionPage
{
    /// <summary>A longer key is an array of its own, which all its versions share. The store's quota counts a key only once.</summary>
    public const int RepeatedKeyBytesMax = 128;

    // A batch with shorter values consists mostly of other bytes.
    private const int SharedValueBytesMin = 64;

    // Small enough that repacking one page delays nothing.
    private const int BytesTarget = 128 << 10;

    // The approximate memory of a record without key and value, and of an empty array.
    private const int OverheadBytes = 24;

    private byte[] records = [];
    private int[] offsets = [];
    private byte[][] sources = [[]];

    // The index that each record had before the page was repacked, ascending; null if none is missing.
    private ushort[]? indexes;

    // Only the writer uses the rest.
    private int length;
    private int sourceCount = 1;
    private int lastShared;
    private long heldBytes;
    private long usedBytes;
    private bool[]? released;

    /// <summary>The number of records, including released ones.</summary>
    public int Count { get; private set; }

    /// <summary>Whether every version was released.</summary>
    public bool IsUnused => usedBytes == 0;

    /// <summary>The approximate memory that it keeps alive, without long keys.</summary>
    public long HeldBytes => heldBytes;

    /// <summary>Whether a third of that is not needed. So repacking copies at most twice the bytes that it frees.</summary>
    public bool IsSparse => 2 * heldBytes > 3 * usedBytes;

    public ReadOnlyMemory<byte> ReadKey(int index)
    {
        var reader = Seek(index);
        return ReadBytes(ref reader);
    }

    public KeyVersion Read(int index, out ReadOnlyMemory<byte> key)
    {
        var reader = Seek(index);
        key = ReadBytes(ref reader);
        var (created, modified, version) = (reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint());
        var (lease, order) = (reader.SignedVarint(), (int)reader.SignedVarint());
        return new KeyVersion(modified - created, modified, version, ReadBytes(ref reader)) { Lease = lease, Order = order };
    }

    /// <summary>Whether a version belongs into this page. Where it can, a page ends with a source, so that no other holds that.</summary>
    public bool HasRoomFor(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> value) =>
        Count < VersionId.IndexesMax && length < BytesTarget
        && (heldBytes < BytesTarget || FindSource(key, value) is not { } source || source == sources[lastShared]);

    /// <summary>Adds a version at the index <see cref="Count"/>.</summary>
    /// <param name="scratch">Is overwritten.</param>
    public void Add(ReadOnlyMemory<byte> key, in KeyVersion version, ByteWriter scratch)
    {
        var source = FindSource(key, version.Value);
        if (source is not null && source != sources[lastShared])
        {
            lastShared = AddSource(source);
            heldBytes += source.Length + OverheadBytes;
        }

        Write(key, version, source is null ? 0 : lastShared, scratch);
    }

    /// <summary>Notes that the present store no longer has a version. Older views can still read it.</summary>
    public KeyVersion Release(int index)
    {
        var (version, position) = (Read(index, out var key), PositionOf(index));
        if (released is null || released.Length <= position)
        {
            Array.Resize(ref released, offsets.Length);
        }

        Invariant.Check(!released[position], $"the version of revision {version.ModRevision} is released twice");
        released[position] = true;
        usedBytes -= BytesOf(key, version);
        return version;
    }

    /// <summary>Frees the room for further versions.</summary>
    public void Close()
    {
        Array.Resize(ref records, length);
        Array.Resize(ref offsets, Count);
        Array.Resize(ref sources, sourceCount);
    }

    /// <summary>A page with copies of the versions that are not released, at the same indexes.</summary>
    public VersionPage Repack(ByteWriter scratch)
    {
        var packed = new VersionPage { records = new byte[usedBytes] };
        var kept = new List<ushort>();
        for (var position = 0; position < Count; position++)
        {
            if (released is null || released.Length <= position || !released[position])
            {
                kept.Add(indexes?[position] ?? (ushort)position);
                var version = Read(kept[^1], out var key);
                packed.Write(key, version, source: 0, scratch);
            }
        }

        packed.indexes = kept[^1] == kept.Count - 1 ? null : [.. kept];
        packed.Close();
        return packed;
    }

    // Only a decoded message has key and value in one array, and nobody changes that.
    private static byte[]? FindSource(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> value) =>
        value.Length >= SharedValueBytesMin && MemoryMarshal.TryGetArray(key, out var ofKey)
        && MemoryMarshal.TryGetArray(value, out var ofValue) && ofKey.Array == ofValue.Array
            ? ofValue.Array
            : null;

    private static int BytesOf(ReadOnlyMemory<byte> key, in KeyVersion version) =>
        OverheadBytes + (key.Length > RepeatedKeyBytesMax ? 0 : key.Length) + version.Value.Length;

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
        WriteBytes(scratch, version.Value, source);
        Reserve(ref records, length + scratch.Length);
        Reserve(ref offsets, Count + 1);
        scratch.Written.CopyTo(records.AsSpan(length));
        offsets[Count++] = length;
        length += scratch.Length;
        usedBytes += BytesOf(key, version);
        heldBytes += source == 0 ? BytesOf(key, version) : OverheadBytes;
    }

    private int AddSource(byte[] source)
    {
        Reserve(ref sources, sourceCount + 1);
        sources[sourceCount] = source;
        return sourceCount++;
    }

    private int PositionOf(int index) => indexes is null ? index : indexes.AsSpan().BinarySearch((ushort)index);

    private ByteReader Seek(int index) => new(records.AsMemory(offsets[PositionOf(index)]));

    private ReadOnlyMemory<byte> ReadBytes(ref ByteReader reader) => reader.Varint() is > 0 and var source
        ? new ReadOnlyMemory<byte>(sources[source], (int)reader.Varint(), (int)reader.Varint())
        : reader.Bytes();
}
