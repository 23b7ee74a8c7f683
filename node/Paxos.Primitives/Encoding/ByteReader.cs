using System.Buffers.Binary;
using System.Runtime.CompilerServices;

namespace Paxos.Primitives.Encoding;

/// <summary>Reads one item of a list.</summary>
/// <typeparam name="TItem">The type of the item.</typeparam>
public delegate TItem ItemReader<out TItem>(ref ByteReader reader);

/// <summary>Reads what <see cref="ByteWriter"/> wrote. Every read is checked: bytes from a disk or a network are not trusted.</summary>
/// <remarks>Every read throws <see cref="EncodingException"/> when the source ends too early.</remarks>
/// <param name="source">Byte strings that are read are slices of it, not copies.</param>
public ref struct ByteReader(ReadOnlyMemory<byte> source)
{
    // Caps a list's initial capacity, so that a corrupt count cannot allocate more memory than the bytes received.
    private const int ListCapacityMax = 1_024;

    private readonly ReadOnlyMemory<byte> source = source;
    private readonly ReadOnlySpan<byte> bytes = source.Span;
    private int position;

    /// <summary>The number of bytes not yet read.</summary>
    public readonly int Remaining => source.Length - position;

    /// <summary>Reads one byte.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public byte Byte() => (uint)position < (uint)bytes.Length ? bytes[position++] : throw TooShort(1);

    /// <summary>Reads a byte that is 0 or 1.</summary>
    /// <exception cref="EncodingException">The source ends, or the byte is neither 0 nor 1.</exception>
    public bool Boolean() => Byte() switch
    {
        0 => false,
        1 => true,
        var other => throw new EncodingException($"A boolean must be 0 or 1. It is {other}."),
    };

    /// <summary>Reads four bytes.</summary>
    public uint Fixed32() => BinaryPrimitives.ReadUInt32LittleEndian(Take(4));

    /// <summary>Reads eight bytes.</summary>
    public ulong Fixed64() => BinaryPrimitives.ReadUInt64LittleEndian(Take(8));

    /// <summary>Reads a variable-length number.</summary>
    /// <exception cref="EncodingException">The source ends, or the number has more than 64 bits.</exception>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ulong Varint() => (uint)position < (uint)bytes.Length && bytes[position] < 0x80 ? bytes[position++] : LongVarint();

    /// <summary>Reads a signed number.</summary>
    /// <exception cref="EncodingException">The source ends, or the number has more than 64 bits.</exception>
    public long SignedVarint()
    {
        var zigZag = Varint();
        return (long)(zigZag >> 1) ^ -(long)(zigZag & 1);
    }

    /// <summary>
    /// Reads the number of items that follow. Each takes at least one byte, which bounds what a false count can allocate.
    /// </summary>
    /// <exception cref="EncodingException">There are more items than bytes left.</exception>
    public int Count()
    {
        var count = Varint();
        return count <= (ulong)Remaining
            ? (int)count
            : throw TooMany(count);
    }

    /// <summary>Reads a byte string with its length in front.</summary>
    public ReadOnlyMemory<byte> Bytes()
    {
        var length = Count();
        var start = position;
        position += length;
        return source.Slice(start, length);
    }

    /// <summary>Reads all bytes that are left.</summary>
    public ReadOnlyMemory<byte> Rest()
    {
        var start = position;
        position = source.Length;
        return source[start..];
    }

    /// <summary>Reads UTF-8 text with its length in front.</summary>
    public string Text() => System.Text.Encoding.UTF8.GetString(Bytes().Span);

    /// <summary>Reads the number of items, and then each item with <paramref name="read"/>.</summary>
    /// <exception cref="EncodingException">The source ends before the last item, or an item is malformed.</exception>
    public IReadOnlyList<TItem> List<TItem>(ItemReader<TItem> read)
    {
        var count = Count();
        var items = new List<TItem>(Math.Min(count, ListCapacityMax));
        for (; count > 0; count--)
        {
            items.Add(read(ref this));
        }

        return items;
    }

    /// <summary>Checks that a number that was read is a value of its enumeration.</summary>
    /// <exception cref="EncodingException">The enumeration has no such value.</exception>
    public static TValue Known<TValue>(TValue value)
        where TValue : struct, Enum =>
        Enum.IsDefined(value) ? value : throw new EncodingException($"{typeof(TValue).Name} has no value {value:D}.");

    /// <summary>Checks that every byte was read.</summary>
    /// <exception cref="EncodingException">Bytes are left.</exception>
    public readonly void ExpectEnd()
    {
        if (Remaining != 0)
        {
            throw new EncodingException($"{Remaining} bytes are left after the end of the encoded data.");
        }
    }

    private ulong LongVarint()
    {
        var value = 0UL;
        for (var shift = 0; shift < 70; shift += 7)
        {
            var next = Byte();
            if (shift == 63 && next > 1)
            {
                break;
            }

            value |= (ulong)(next & 0x7F) << shift;
            if (next < 0x80)
            {
                return value;
            }
        }

        throw new EncodingException("A variable-length number has more than 64 bits.");
    }

    private ReadOnlySpan<byte> Take(int length)
    {
        if (Remaining < length)
        {
            throw TooShort(length);
        }

        var start = position;
        position += length;
        return bytes.Slice(start, length);
    }

    // Separate methods, because inline string formatting would slow the hot path even when nothing is thrown.
    private readonly EncodingException TooMany(ulong count) => new($"The encoded count is {count}, but only {Remaining} bytes are left.");

    private readonly EncodingException TooShort(int length) =>
        new($"{length} bytes are needed at offset {position}, and {Remaining} are left.");
}

/// <summary>Bytes are not a valid encoding of the expected type. The sender or the disk is at fault, never this process.</summary>
/// <param name="message">Names the rule and the value.</param>
public class EncodingException(string message) : Exception(message);

/// <summary>The bytes are intact, but another version of this program wrote them. They must be kept.</summary>
/// <param name="message">Names both versions.</param>
public sealed class UnsupportedFormatException(string message) : EncodingException(message);
