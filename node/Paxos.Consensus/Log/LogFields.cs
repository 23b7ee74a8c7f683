using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Log;

/// <summary>Encodes and decodes ballots, slots, disks, batches and votes wherever messages and records contain them.</summary>
public static class LogFields
{
    public static ByteWriter Ballot(this ByteWriter writer, Ballot ballot) =>
        writer.Varint(ballot.Epoch).Varint(ballot.Round).Fixed64(ballot.Owner);

    public static Ballot Ballot(this ref ByteReader reader)
    {
        var epoch = reader.Varint();
        return epoch <= uint.MaxValue
            ? new Ballot((uint)epoch, reader.Varint(), reader.Fixed64())
            : throw new EncodingException($"An epoch must fit into 32 bits. It is {epoch}.");
    }

    public static ByteWriter Slot(this ByteWriter writer, Slot slot) => writer.Varint(slot.Number);

    public static Slot Slot(this ref ByteReader reader) => new(reader.Varint());

    public static ByteWriter Range(this ByteWriter writer, SlotRange range) => writer.Slot(range.First).Slot(range.Last);

    public static SlotRange Range(this ref ByteReader reader)
    {
        var range = new SlotRange(reader.Slot(), reader.Slot());
        return range.First.Number >= 1 && range.Last >= range.First
            ? range
            : throw new EncodingException($"A slot range must begin at 1 or more and not end before it begins. It is {range}.");
    }

    public static ByteWriter Disk(this ByteWriter writer, DiskId disk) => writer.Fixed64(disk.High).Fixed64(disk.Low);

    public static DiskId Disk(this ref ByteReader reader) => new(reader.Fixed64(), reader.Fixed64());

    public static ByteWriter Hash(this ByteWriter writer, ChainHash hash) => writer.Fixed64(hash.Value);

    public static ChainHash Hash(this ref ByteReader reader) => new(reader.Fixed64());

    public static ByteWriter Session(this ByteWriter writer, SessionId session) => writer.Varint(session.Number);

    public static SessionId Session(this ref ByteReader reader) => new(reader.Varint());

    public static ByteWriter Command(this ByteWriter writer, CommandKey key) => writer.Session(key.Session).Varint(key.Sequence);

    public static CommandKey Command(this ref ByteReader reader) => new(reader.Session(), reader.Varint());

    /// <summary>Writes a configuration, or no bytes in place of null.</summary>
    public static ByteWriter Configuration(this ByteWriter writer, Configuration? configuration) =>
        writer.Bytes(configuration is null ? default : configuration.Bytes.Span);

    public static Configuration? Configuration(this ref ByteReader reader)
    {
        var bytes = reader.Bytes();
        return bytes.IsEmpty ? null : Log.Configuration.Decode(bytes);
    }

    public static ByteWriter Batch(this ByteWriter writer, Batch batch) => writer.ImmutableBytes(batch.Bytes);

    public static Batch Batch(this ref ByteReader reader) => Log.Batch.Decode(reader.Bytes());

    public static ByteWriter Batches(this ByteWriter writer, IReadOnlyList<Batch> batches) =>
        writer.List(batches, static (writer, batch) => writer.Batch(batch));

    public static IReadOnlyList<Batch> Batches(this ref ByteReader reader) => reader.List(static (ref reader) => reader.Batch());

    public static ByteWriter Votes(this ByteWriter writer, IReadOnlyList<Vote> votes) => writer.List(
        votes, static (writer, vote) => writer.Slot(vote.Slot).Ballot(vote.Ballot).Batch(vote.Batch).Boolean(vote.IsChosen));

    public static IReadOnlyList<Vote> Votes(this ref ByteReader reader) =>
        reader.List(static (ref reader) => new Vote(reader.Slot(), reader.Ballot(), reader.Batch(), reader.Boolean()));

    public static ByteWriter Ranges(this ByteWriter writer, IReadOnlyList<SlotRange> ranges) =>
        writer.List(ranges, static (writer, range) => writer.Range(range));

    public static IReadOnlyList<SlotRange> Ranges(this ref ByteReader reader) => reader.List(static (ref reader) => reader.Range());

    /// <summary>Writes how far an acceptor's journal is durable. A "group" is the sequence number of one group commit.</summary>
    public static ByteWriter Position(this ByteWriter writer, JournalPosition position) =>
        writer.Disk(position.Disk).Fixed64(position.IncarnationId).Varint(position.GroupAtStart).Varint(position.NewestGroup);

    public static JournalPosition Position(this ref ByteReader reader)
    {
        var position = new JournalPosition(reader.Disk(), reader.Fixed64(), reader.Varint(), reader.Varint());
        return position.NewestGroup >= position.GroupAtStart
            ? position
            : throw new EncodingException(
                $"Invalid journal position: the newest commit, {position.NewestGroup}, is below that at startup, {position.GroupAtStart}.");
    }

    public static ByteWriter Positions(this ByteWriter writer, IReadOnlyList<JournalPosition> positions) =>
        writer.List(positions, static (writer, position) => writer.Position(position));

    public static IReadOnlyList<JournalPosition> Positions(this ref ByteReader reader) =>
        reader.List(static (ref reader) => reader.Position());
}
