using System.IO.Hashing;
using Paxos.Primitives.Encoding;

namespace Paxos.Disk.Segments;

/// <summary>
/// The header of a journal segment file, stored in two copies of one block each. A group is the batch of records in one group commit. Like
/// a group's header, this one repeats the previous group's hash and summary, so that damage to a segment's last group is detected like any
/// other.
/// </summary>
/// <param name="FormatVersion">The layout of this segment.</param>
/// <param name="FolderSalt">The random id of the data folder that the segment was written in.</param>
/// <param name="Salt">A random number that each group of this segment repeats.</param>
/// <param name="FirstSequence">The number of the segment's first group.</param>
/// <param name="PreviousHash">The hash of the group before; 0 when there was none.</param>
internal sealed record SegmentHeader(
    uint FormatVersion,
    ulong FolderSalt,
    ulong Salt,
    ulong FirstSequence,
    UInt128 PreviousHash,
    GroupSummary PreviousSummary)
{
    /// <summary>The layout that this program writes, and the newest that it reads.</summary>
    public const uint CurrentFormat = 1;

    public const int Copies = 2;

    /// <summary>Where the first group starts, in bytes.</summary>
    public const int DataOffset = Copies * Blocks.Size;

    private const uint Magic = 0x31485850; // "PXH1"
    private const int Size = 100;
    private const int HashedBytes = Size - 16;

    /// <summary>Both copies, <see cref="DataOffset"/> bytes.</summary>
    public byte[] Encode()
    {
        var writer = new ByteWriter(Size);
        writer.Fixed32(Magic);
        writer.Fixed32(FormatVersion);
        writer.Fixed64(FolderSalt);
        writer.Fixed64(Salt);
        writer.Fixed64(FirstSequence);
        FixedFields.Write(writer, PreviousHash);
        FixedFields.Write(writer, PreviousSummary);
        FixedFields.Write(writer, XxHash128.HashToUInt128(writer.Written));
        var blocks = new byte[DataOffset];
        for (var copy = 0; copy < Copies; copy++)
        {
            writer.Written.CopyTo(blocks.AsSpan(copy * Blocks.Size));
        }

        return blocks;
    }

    /// <summary>Reads one copy; null when the block does not hold an intact one.</summary>
    public static SegmentHeader? Decode(ReadOnlyMemory<byte> block)
    {
        var reader = new ByteReader(block[..Size]);
        if (reader.Fixed32() != Magic
            || FixedFields.ReadHash(block[HashedBytes..Size]) != XxHash128.HashToUInt128(block.Span[..HashedBytes]))
        {
            return null;
        }

        return new SegmentHeader(
            reader.Fixed32(),
            reader.Fixed64(),
            reader.Fixed64(),
            reader.Fixed64(),
            FixedFields.ReadHash(ref reader),
            FixedFields.ReadSummary(ref reader));
    }
}
