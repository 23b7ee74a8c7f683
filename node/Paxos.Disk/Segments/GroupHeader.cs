using System.IO.Hashing;
using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;

namespace Paxos.Disk.Segments;

/// <summary>
/// The header of a journal group, which is the unit of one write and sync. The layout is in docs/internals/disk-format.md.
/// </summary>
/// <param name="IsSeal">
/// Whether the group is a seal: empty, written to prove that the group before it was complete.
/// </param>
/// <param name="Salt">The segment's random id, which shows that the group was written for this segment.</param>
/// <param name="Sequence">The group's number, from 1, without gaps through all segments.</param>
/// <param name="PreviousHash">The <see cref="Hash"/> of the group before; 0 for the first group.</param>
/// <param name="BodyLength">Bytes of records after the header, without the padding.</param>
/// <param name="BodyHash">XxHash128 of the body.</param>
internal sealed record GroupHeader(
    bool IsSeal,
    ulong Salt,
    ulong Sequence,
    UInt128 PreviousHash,
    GroupSummary PreviousSummary,
    GroupSummary Summary,
    int BodyLength,
    int RecordCount,
    UInt128 BodyHash)
{
    /// <summary>Bytes of an encoded header.</summary>
    public const int Size = 148;

    private const uint DataMagic = 0x31475850; // "PXG1"
    private const uint SealMagic = 0x31535850; // "PXS1"
    private const int HashedBytes = Size - 16;

    /// <summary>
    /// XxHash128 of the encoded header. Through <see cref="BodyHash"/> it stands for the whole group.
    /// </summary>
    public UInt128 Hash { get; private init; }

    /// <summary>Bytes that the group takes in the segment.</summary>
    public int PaddedLength => Blocks.RoundUp(Size + BodyLength);

    /// <summary>
    /// The seal that follows the group <paramref name="chain"/> in a segment with the salt <paramref name="salt"/>.
    /// </summary>
    public static GroupHeader Seal(ulong salt, ChainEnd chain) => new(
        IsSeal: true,
        salt,
        chain.Sequence + 1,
        chain.Hash,
        chain.Summary,
        GroupSummary.None,
        BodyLength: 0,
        RecordCount: 0,
        XxHash128.HashToUInt128([]));

    /// <summary>Writes the header.</summary>
    /// <param name="target">At least <see cref="Size"/> bytes.</param>
    /// <returns>The header with its <see cref="Hash"/>.</returns>
    public GroupHeader Encode(Span<byte> target)
    {
        var writer = new ByteWriter(Size);
        writer.Fixed32(IsSeal ? SealMagic : DataMagic);
        writer.Fixed32((uint)RecordCount);
        writer.Fixed64(Salt);
        writer.Fixed64(Sequence);
        FixedFields.Write(writer, PreviousHash);
        FixedFields.Write(writer, PreviousSummary);
        FixedFields.Write(writer, Summary);
        writer.Fixed32((uint)BodyLength);
        FixedFields.Write(writer, BodyHash);
        var hash = XxHash128.HashToUInt128(writer.Written);
        FixedFields.Write(writer, hash);
        writer.Written.CopyTo(target);
        return this with { Hash = hash };
    }

    /// <summary>Reads a header; null when the bytes are not an intact one.</summary>
    /// <param name="source">At least <see cref="Size"/> bytes.</param>
    public static GroupHeader? Decode(ReadOnlyMemory<byte> source)
    {
        var reader = new ByteReader(source[..Size]);
        var magic = reader.Fixed32();
        var hash = FixedFields.ReadHash(source[HashedBytes..Size]);
        if ((magic != DataMagic && magic != SealMagic) || hash != XxHash128.HashToUInt128(source.Span[..HashedBytes]))
        {
            return null;
        }

        var recordCount = (int)reader.Fixed32();
        var salt = reader.Fixed64();
        var sequence = reader.Fixed64();
        var previousHash = FixedFields.ReadHash(ref reader);
        var previousSummary = FixedFields.ReadSummary(ref reader);
        var summary = FixedFields.ReadSummary(ref reader);
        var bodyLength = (int)reader.Fixed32();
        var bodyHash = FixedFields.ReadHash(ref reader);

        // A valid hash does not prove that the numbers are in range, and they are used as array sizes.
        if (recordCount < 0 || bodyLength is < 0 or > int.MaxValue - Size - Blocks.Size)
        {
            return null;
        }

        return new GroupHeader(
            magic == SealMagic, salt, sequence, previousHash, previousSummary, summary, bodyLength, recordCount, bodyHash)
        {
            Hash = hash,
        };
    }
}

/// <summary>
/// What a group holds. The next group's header repeats it, so that this much is known of a group that can no longer be read.
/// </summary>
/// <param name="Slots">
/// A range that covers every slot that the group's records are about; null when they are about none.
/// </param>
/// <param name="HighestBallot">The highest ballot in its records; <see cref="Ballot.Zero"/> when there is none.</param>
public readonly record struct GroupSummary(SlotRange? Slots, Ballot HighestBallot)
{
    /// <summary>The summary of a group without slots or ballots.</summary>
    public static GroupSummary None => default;

    /// <summary>Whether the group may be about one of <paramref name="slots"/>.</summary>
    public bool Overlaps(SlotRange slots) => Slots is { } own && own.First <= slots.Last && slots.First <= own.Last;

    /// <summary>The summary of a group that holds the records of both.</summary>
    public GroupSummary Union(GroupSummary other) => new(
        Slots is { } left && other.Slots is { } right
            ? new SlotRange(Slot.Min(left.First, right.First), Slot.Max(left.Last, right.Last))
            : Slots ?? other.Slots,
        Ballot.Max(HighestBallot, other.HighestBallot));
}

/// <summary>The end of the journal's hash chain: the fields of the last group that the next group's header refers to.</summary>
/// <param name="Sequence">Its number; one below the first group's when there is none.</param>
/// <param name="Hash">Its header's hash; 0 when there is none.</param>
/// <param name="IsSealed">Whether no seal is needed: the last group is a seal or is known to be faulty, or there is no group.</param>
internal readonly record struct ChainEnd(ulong Sequence, UInt128 Hash, GroupSummary Summary, bool IsSealed);
