using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Paxos.Primitives.Encoding;

/// <summary>
/// Writes the core's own binary encoding: little-endian fixed numbers, LEB128 variable ones, and byte strings with their length
/// in front. The same value always gives the same bytes, so that hashes of encodings can be compared between nodes. Every method
/// that writes returns the writer, so that the fields of a message can be written as one expression.
/// </summary>
/// <param name="capacity">Bytes that fit before the writer grows.</param>
public sealed class ByteWriter(int capacity = 256)
{
    // Copying a shorter byte string costs less than referring to it.
    private const int ReferencedBytesMin = 1 << 10;

    private byte[] buffer = ArrayPool<byte>.Shared.Rent(capacity);
    private int length;
    private List<(int Offset, ReadOnlyMemory<byte> Bytes)>? references;
    private int referencedBytes;

    /// <summary>The number of bytes written so far.</summary>
    public int Length => length + referencedBytes;

    /// <summary>The bytes written so far; valid until the next write.</summary>
    public ReadOnlySpan<byte> Written => buffer.AsSpan(0, length);

    /// <summary>The bytes written so far; valid until the next write.</summary>
    public ReadOnlyMemory<byte> Memory => buffer.AsMemory(0, length);

    /// <summary>
    /// Whether long byte strings are only referred to, so that they are copied once or not at all.
    /// <see cref="Written"/> and <see cref="Memory"/> then lack those strings.
    /// </summary>
    public bool Gathers { get; init; }

    /// <summary>A copy of the bytes written so far.</summary>
    public byte[] ToArray()
    {
        var copy = GC.AllocateUninitializedArray<byte>(Length);
        CopyTo(copy);
        return copy;
    }

    /// <summary>A copy of the bytes written so far; the writer's own memory is released.</summary>
    public byte[] Finish()
    {
        var written = ToArray();
        Release();
        return written;
    }

    /// <summary>
    /// Returns the writer's memory to the pool, after which the bytes written must not be read any more. A writer that is never released
    /// is collected like any object.
    /// </summary>
    public void Release()
    {
        ArrayPool<byte>.Shared.Return(buffer);
        buffer = [];
        length = 0;
    }

    /// <summary>Starts again at the first byte, in the same memory.</summary>
    public void Clear()
    {
        length = 0;
        references = null;
        referencedBytes = 0;
    }

    /// <summary>Writes one byte.</summary>
    public ByteWriter Byte(byte value)
    {
        GetSpan(1)[0] = value;
        length++;
        return this;
    }

    /// <summary>Writes one byte: 1 for true, 0 for false.</summary>
    public ByteWriter Boolean(bool value) => Byte(value ? (byte)1 : (byte)0);

    /// <summary>Writes four bytes.</summary>
    public ByteWriter Fixed32(uint value)
    {
        BinaryPrimitives.WriteUInt32LittleEndian(GetSpan(4), value);
        length += 4;
        return this;
    }

    /// <summary>Replaces the four bytes at <paramref name="position"/>, which were written before.</summary>
    public void Fixed32At(int position, uint value) => BinaryPrimitives.WriteUInt32LittleEndian(buffer.AsSpan(position, 4), value);

    /// <summary>Writes eight bytes.</summary>
    public ByteWriter Fixed64(ulong value)
    {
        BinaryPrimitives.WriteUInt64LittleEndian(GetSpan(8), value);
        length += 8;
        return this;
    }

    /// <summary>Writes one to ten bytes, seven bits in each, the lowest first.</summary>
    public ByteWriter Varint(ulong value)
    {
        var span = GetSpan(10);
        var used = 0;
        while (value >= 0x80)
        {
            span[used++] = (byte)(value | 0x80);
            value >>= 7;
        }

        span[used++] = (byte)value;
        length += used;
        return this;
    }

    /// <summary>Writes a signed number in ZigZag encoding, so that small magnitudes stay short.</summary>
    public ByteWriter SignedVarint(long value) => Varint((ulong)((value << 1) ^ (value >> 63)));

    /// <summary>Writes a byte string with its length in front.</summary>
    public ByteWriter Bytes(ReadOnlySpan<byte> value) => Varint((ulong)value.Length).Raw(value);

    /// <summary>Writes bytes without their length.</summary>
    public ByteWriter Raw(ReadOnlySpan<byte> value)
    {
        value.CopyTo(GetSpan(value.Length));
        length += value.Length;
        return this;
    }

    /// <summary>Writes text as UTF-8 with its length in front.</summary>
    public ByteWriter Text(string value)
    {
        var size = System.Text.Encoding.UTF8.GetByteCount(value);
        Varint((ulong)size);
        System.Text.Encoding.UTF8.GetBytes(value, GetSpan(size));
        length += size;
        return this;
    }

    /// <summary>Writes the number of items, and then each item with <paramref name="write"/>.</summary>
    public ByteWriter List<TItem>(IReadOnlyList<TItem> items, Func<ByteWriter, TItem, ByteWriter> write)
    {
        Varint((ulong)items.Count);
        for (var index = 0; index < items.Count; index++)
        {
            write(this, items[index]);
        }

        return this;
    }

    /// <summary>Like <see cref="Bytes"/>, for a byte string that never changes.</summary>
    public ByteWriter ImmutableBytes(ReadOnlyMemory<byte> value) => Varint((ulong)value.Length).CopyOrReference(value);

    /// <inheritdoc cref="ImmutableBytes(ReadOnlyMemory{byte})"/>
    public ByteWriter ImmutableBytes(in GatherList value)
    {
        Varint((ulong)value.Length);
        foreach (var part in value.Parts)
        {
            CopyOrReference(part);
        }

        return this;
    }

    /// <summary>Like <see cref="Finish"/>, without copying what the writer refers to.</summary>
    public GatherList Gather()
    {
        var own = Written.ToArray();
        Release();
        return references is null ? own : GatherList.Interleave(own, references);
    }

    public void CopyTo(Span<byte> target)
    {
        var copied = 0;
        foreach (var (offset, bytes) in CollectionsMarshal.AsSpan(references))
        {
            Written[copied..offset].CopyTo(target);
            bytes.Span.CopyTo(target[(offset - copied)..]);
            target = target[(offset - copied + bytes.Length)..];
            copied = offset;
        }

        Written[copied..].CopyTo(target);
    }

    /// <summary>Writes the byte that says which fields follow.</summary>
    public ByteWriter Kind<TKind>(TKind kind)
        where TKind : struct, Enum => Byte(Unsafe.BitCast<TKind, byte>(kind));

    private ByteWriter CopyOrReference(ReadOnlyMemory<byte> value)
    {
        if (!Gathers || value.Length < ReferencedBytesMin)
        {
            return Raw(value.Span);
        }

        (references ??= []).Add((length, value));
        referencedBytes = checked(referencedBytes + value.Length);
        return this;
    }

    private Span<byte> GetSpan(int size)
    {
        if (buffer.Length - length < size)
        {
            Grow(checked(length + size));
        }

        return buffer.AsSpan(length);
    }

    private void Grow(int minimumCapacity)
    {
        var larger = ArrayPool<byte>.Shared.Rent(Math.Max(minimumCapacity, (int)Math.Min(2L * buffer.Length, Array.MaxLength)));
        Written.CopyTo(larger);
        ArrayPool<byte>.Shared.Return(buffer);
        buffer = larger;
    }
}
