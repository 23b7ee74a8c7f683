using System.Diagnostics;
using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Messages;

/// <summary>
/// The binary encoding of journal records: one byte for the kind, then the fields. Records that are only recovered, such as
/// <see cref="FaultyRecord"/>, have no encoding. <see cref="QuarantineRecord"/> is stored as text in the superblock (the journal's
/// metadata) instead.
/// </summary>
public static class RecordCodec
{
    /// <summary>The encoding of <paramref name="record"/>.</summary>
    public static byte[] Encode(DurableRecord record)
    {
        var writer = new ByteWriter();
        Write(writer, record);
        return writer.Finish();
    }

    /// <summary>Appends the encoding of <paramref name="record"/>.</summary>
    public static void Write(ByteWriter writer, DurableRecord record) => _ = record switch
    {
        // TrailingPrevious appends the preceding configuration, if the acceptors were ever changed.
        IdentityRecord it => writer.Kind(RecordKind.Identity).Byte((byte)it.State).Disk(it.Disk).Configuration(it.Configuration)
            .TrailingPrevious(it.Previous),
        PromiseRecord it => writer.Kind(RecordKind.Promise).FixedBallot(it.Ballot),
        VoteRecord it => writer.Kind(RecordKind.Vote).FixedBallot(it.Ballot).Slot(it.Slot).Slot(it.ChosenTo).Batch(it.Batch),
        ChosenRecord it => writer.Kind(RecordKind.Chosen).Slot(it.Slot).Batch(it.Batch),
        SeparatedChosenRecord it => writer.Kind(RecordKind.SeparatedChosen).Slot(it.Slot).Fixed64(it.Digest).ImmutableBytes(it.Rest)
            .List(it.Values, WriteReference),
        TrimRecord it => writer.Kind(RecordKind.Trim).Slot(it.TrimmedTo),
        DivergedRecord it => writer.Kind(RecordKind.Diverged).Text(it.Learner).Disk(it.Disk).Text(it.Reason),
        KnownPositionsRecord it => writer.Kind(RecordKind.KnownPositions).Positions(it.Positions),
        _ => throw new UnreachableException($"No encoding for {record.GetType().Name}."),
    };

    /// <summary>Reads one record that fills <paramref name="source"/>.</summary>
    /// <exception cref="EncodingException">The bytes are not a record.</exception>
    public static DurableRecord Decode(ReadOnlyMemory<byte> source)
    {
        var reader = new ByteReader(source);
        var kind = (RecordKind)reader.Byte();
        DurableRecord record = kind switch
        {
            RecordKind.Identity => ReadIdentity(ref reader),
            RecordKind.Promise => new PromiseRecord(reader.FixedBallot()),
            RecordKind.Vote => ReadVote(ref reader),
            RecordKind.Chosen => new ChosenRecord(reader.Slot(), reader.Batch()),
            RecordKind.SeparatedChosen => ReadSeparatedChosen(ref reader),
            RecordKind.Trim => new TrimRecord(reader.Slot()),
            RecordKind.Diverged => new DivergedRecord(reader.Text(), reader.Disk(), reader.Text()),
            RecordKind.KnownPositions => new KnownPositionsRecord(reader.Positions()),
            _ => throw new EncodingException($"Unknown journal record type {kind:D}."),
        };
        reader.ExpectEnd();
        return record;
    }

    /// <summary>The slots that votes and chosen batches in <paramref name="records"/> are about, and the highest ballot in them.</summary>
    public static (SlotRange? Slots, Ballot Highest) Summarise(IEnumerable<DurableRecord> records)
    {
        SlotRange? slots = null;
        var highestBallot = Ballot.Zero;
        foreach (var record in records)
        {
            var (slot, ballot) = record switch
            {
                VoteRecord vote => (vote.Slot, vote.Ballot),
                ChosenRecord chosen => (chosen.Slot, Ballot.Zero),
                SeparatedChosenRecord chosen => (chosen.Slot, Ballot.Zero),
                PromiseRecord promise => (Slot.None, promise.Ballot),
                _ => (Slot.None, Ballot.Zero),
            };
            highestBallot = Ballot.Max(highestBallot, ballot);
            if (slot != Slot.None)
            {
                slots = slots is { } rangeSoFar
                    ? new SlotRange(Slot.Min(rangeSoFar.First, slot), Slot.Max(rangeSoFar.Last, slot))
                    : new SlotRange(slot, slot);
            }
        }

        return (slots, highestBallot);
    }

    private static IdentityRecord ReadIdentity(ref ByteReader reader)
    {
        var state = (DiskState)reader.Byte();
        var disk = reader.Disk();
        var configuration = reader.Configuration();
        return new IdentityRecord(state, disk, configuration, reader.TrailingPrevious(configuration));
    }

    private static VoteRecord ReadVote(ref ByteReader reader)
    {
        var ballot = reader.FixedBallot();
        var slot = reader.Slot();
        var chosenTo = reader.Slot();
        return new VoteRecord(ballot, slot, reader.Batch(), chosenTo);
    }

    private static SeparatedChosenRecord ReadSeparatedChosen(ref ByteReader reader)
    {
        var record = new SeparatedChosenRecord(reader.Slot(), reader.Fixed64(), reader.Bytes(), reader.List(ReadReference));
        var batchBytes = record.Rest.Length + record.Values.Sum(value => (long)value.Length);
        var fits = record.Values.Count > 0 && batchBytes <= int.MaxValue
            && record.Values.All(value => value is { Offset: > 0, Length: > 0 } && value.Length <= batchBytes - value.Offset)
            && record.Values.Zip(record.Values.Skip(1)).All(pair => pair.First.End <= pair.Second.Offset);
        return fits ? record : throw new EncodingException($"The record of slot {record.Slot} must name parts of its batch, in order.");
    }

    private static ByteWriter WriteReference(ByteWriter writer, ValueReference value) =>
        writer.Fixed32((uint)value.Offset).Fixed32((uint)value.Length).Fixed64((ulong)value.Address);

    private static ValueReference ReadReference(ref ByteReader reader) =>
        new((int)reader.Fixed32(), (int)reader.Fixed32(), (long)reader.Fixed64());

    // The journal stores ballots as fixed-width integers, unlike network messages.
    private static ByteWriter FixedBallot(this ByteWriter writer, Ballot ballot) =>
        writer.Fixed32(ballot.Epoch).Fixed64(ballot.Round).Fixed64(ballot.Owner);

    private static Ballot FixedBallot(this ref ByteReader reader) => new(reader.Fixed32(), reader.Fixed64(), reader.Fixed64());
}

/// <summary>The first byte of an encoded journal record.</summary>
internal enum RecordKind : byte
{
    Identity = 1,
    Promise = 2,
    Vote = 3,
    Chosen = 4,
    Trim = 5,
    Diverged = 6,
    KnownPositions = 7,
    SeparatedChosen = 8,
}
