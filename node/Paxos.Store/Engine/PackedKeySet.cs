using System.Collections;
using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace Paxos.Store.Engine;

/// <summary>
/// A sorted set of keys that packs neighbours into one array. With objects for each key, millions of keys would make the garbage
/// collector stop the process for tenths of a second. The keys that it returns are invalid after the next change.
/// </summary>
internal sealed class PackedKeySet : IEnumerable<ReadOnlyMemory<byte>>
{
    // A block is searched from its start, so it has only some dozens of keys.
    private const int BlockBytesMax = 1_024;
    private const int LengthBytes = sizeof(int);

    private static readonly Comparer<Block> ByFirstKey =
        Comparer<Block>.Create((one, other) => one.First.Span.SequenceCompareTo(other.First.Span));

    // Unlike SortedSet, this tree finds a predecessor. No block in it is empty, and changes within a block keep the order.
    private readonly ImmutableSortedSet<Block>.Builder blocks = ImmutableSortedSet.CreateBuilder(ByFirstKey);

    public int Count { get; private set; }

    /// <summary>The lowest key; empty if there is none.</summary>
    public ReadOnlyMemory<byte> Min => blocks.Min?.First ?? default;

    /// <summary>The highest key; empty if there is none.</summary>
    public ReadOnlyMemory<byte> Max => blocks.Max?.Last ?? default;

    public void Add(ReadOnlyMemory<byte> key)
    {
        var block = Count == 0 ? new Block() : blocks[IndexFor(key)];
        if (block.TryFind(key.Span, out var offset))
        {
            return;
        }

        block.Insert(offset, key.Span);
        if (Count++ == 0)
        {
            blocks.Add(block);
        }
        else if (block.Length > BlockBytesMax)
        {
            blocks.Add(block.Split());
        }
    }

    public void Remove(ReadOnlyMemory<byte> key)
    {
        if (Count == 0 || blocks[IndexFor(key)] is not { } block || !block.TryFind(key.Span, out var offset))
        {
            return;
        }

        Count--;
        if (block.After(0) == block.Length)
        {
            blocks.Remove(block);
        }
        else
        {
            block.RemoveAt(offset);
        }
    }

    /// <summary>The lowest key at or above <paramref name="bound"/>; empty if there is none.</summary>
    public ReadOnlyMemory<byte> Ceiling(ReadOnlyMemory<byte> bound)
    {
        for (var index = IndexFor(bound); index < blocks.Count; index++)
        {
            var block = blocks[index];
            if (block.TryFind(bound.Span, out var offset) || offset < block.Length)
            {
                return block.KeyAt(offset);
            }
        }

        return default;
    }

    public IEnumerator<ReadOnlyMemory<byte>> GetEnumerator()
    {
        for (var index = 0; index < blocks.Count; index++)
        {
            var block = blocks[index];
            for (var offset = 0; offset < block.Length; offset = block.After(offset))
            {
                yield return block.KeyAt(offset);
            }
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private int IndexFor(ReadOnlyMemory<byte> key)
    {
        var found = blocks.Count <= 1 ? 0 : blocks.IndexOf(new Block(key));
        return found >= 0 ? found : Math.Max(~found - 1, 0);
    }

    /// <summary>Ascending keys, each behind its length.</summary>
    /// <param name="sought">For a block that only stands for a key in a search.</param>
    private sealed class Block(ReadOnlyMemory<byte> sought = default)
    {
        private byte[] bytes = [];

        public int Length { get; private set; }

        public ReadOnlyMemory<byte> First => Length == 0 ? sought : KeyAt(0);

        public ReadOnlyMemory<byte> Last
        {
            get
            {
                var offset = 0;
                while (After(offset) < Length)
                {
                    offset = After(offset);
                }

                return KeyAt(offset);
            }
        }

        public ReadOnlyMemory<byte> KeyAt(int offset) => bytes.AsMemory((offset + LengthBytes)..After(offset));

        public int After(int offset) => offset + LengthBytes + MemoryMarshal.Read<int>(bytes.AsSpan(offset));

        /// <param name="offset">Where the key is, or belongs.</param>
        public bool TryFind(ReadOnlySpan<byte> key, out int offset)
        {
            for (offset = 0; offset < Length; offset = After(offset))
            {
                if (KeyAt(offset).Span.SequenceCompareTo(key) is >= 0 and var order)
                {
                    return order == 0;
                }
            }

            return false;
        }

        public void Insert(int offset, ReadOnlySpan<byte> key)
        {
            var added = LengthBytes + key.Length;
            if (bytes.Length < Length + added)
            {
                Array.Resize(ref bytes, Length + added + (Length / 2));
            }

            bytes.AsSpan(offset..Length).CopyTo(bytes.AsSpan(offset + added));
            MemoryMarshal.Write(bytes.AsSpan(offset), key.Length);
            key.CopyTo(bytes.AsSpan(offset + LengthBytes));
            Length += added;
        }

        public void RemoveAt(int offset)
        {
            var end = After(offset);
            bytes.AsSpan(end..Length).CopyTo(bytes.AsSpan(offset));
            Length -= end - offset;

            // Blocks are never joined, so a sparse one gives its memory back.
            if (Length < bytes.Length / 3)
            {
                Array.Resize(ref bytes, Length);
            }
        }

        /// <summary>Moves the upper half of two or more keys into a new block.</summary>
        public Block Split()
        {
            var middle = After(0);
            while (After(middle) <= Length / 2)
            {
                middle = After(middle);
            }

            var upper = new Block { bytes = bytes[middle..Length], Length = Length - middle };
            bytes = bytes[..middle];
            Length = middle;
            return upper;
        }
    }
}
