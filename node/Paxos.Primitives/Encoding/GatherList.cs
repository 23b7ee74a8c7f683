using System.Buffers;

namespace Paxos.Primitives.Encoding;

/// <summary>An encoding whose long parts stay in the arrays that they came in, until they are copied to a file or a connection.</summary>
public readonly struct GatherList(ReadOnlySequence<byte> parts)
{
    public ReadOnlySequence<byte> Parts => parts;

    public int Length { get; } = (int)parts.Length;

    public static implicit operator GatherList(ReadOnlyMemory<byte> bytes) => new(new(bytes));

    public static implicit operator GatherList(byte[] bytes) => new(new(bytes));

    /// <summary>Puts further bytes at ascending offsets of <paramref name="own"/>, without copying any.</summary>
    public static GatherList Interleave(ReadOnlyMemory<byte> own, List<(int Offset, ReadOnlyMemory<byte> Bytes)> insertions)
    {
        var first = new Part(own[..insertions[0].Offset], start: 0);
        var last = first;
        for (var index = 0; index < insertions.Count; index++)
        {
            var end = index + 1 < insertions.Count ? insertions[index + 1].Offset : own.Length;
            last = last.Append(insertions[index].Bytes).Append(own[insertions[index].Offset..end]);
        }

        return new(new(first, 0, last, last.Memory.Length));
    }

    public GatherList Slice(int start, int length) => length == Length ? this : new(parts.Slice(start, length));

    public void CopyTo(Span<byte> target) => parts.CopyTo(target);

    private sealed class Part : ReadOnlySequenceSegment<byte>
    {
        public Part(ReadOnlyMemory<byte> bytes, long start)
        {
            Memory = bytes;
            RunningIndex = start;
        }

        public Part Append(ReadOnlyMemory<byte> bytes)
        {
            var next = new Part(bytes, RunningIndex + Memory.Length);
            Next = next;
            return next;
        }
    }
}
