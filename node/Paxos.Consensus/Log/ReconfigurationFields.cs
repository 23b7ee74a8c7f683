using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Log;

/// <summary>
/// Encodes and decodes the fields that describe changes of the set of acceptors. A "trailing" field comes last in its message or record and
/// is omitted until the first change.
/// </summary>
public static class ReconfigurationFields
{
    public static ByteWriter Configurations(this ByteWriter writer, Configurations configurations) =>
        writer.Configuration(configurations.Newest).Configuration(configurations.Previous);

    public static Configurations Configurations(this ref ByteReader reader) =>
        Log.Configurations.Checked(reader.Configuration(), reader.Configuration());

    internal static ChangeAcceptors Change(this ref ByteReader reader) => reader.Configurations() is { Previous: { } from, Newest: var to }
        ? new ChangeAcceptors(from, to)
        : throw new EncodingException(
            "Invalid membership change in the log: the new set of acceptors has epoch (version) 0, which only the initial set has.");

    /// <summary>Writes the "expected" members: those added through etcd's member API, which may not have joined yet.</summary>
    public static ByteWriter Expected(this ByteWriter writer, ExpectMembers expected) => writer.Varint(expected.Version).List(
        expected.Members,
        static (writer, member) => writer.Fixed64(member.Id).List(member.PeerUrls, static (writer, url) => writer.Text(url))
            .Boolean(member.AwaitsPromotion).Text(member.Name));

    public static ExpectMembers Expected(this ref ByteReader reader) => new(
        reader.Varint(),
        reader.List(static (ref reader) => new ExpectedMember(
            reader.Fixed64(), reader.List(static (ref reader) => reader.Text()), reader.Boolean(), reader.Text())));

    public static ByteWriter TrailingPrevious(this ByteWriter writer, Configuration? previous) =>
        previous is null ? writer : writer.Configuration(previous);

    /// <summary>Reads the configuration before <paramref name="newest"/>, if there is one.</summary>
    public static Configuration? TrailingPrevious(this ref ByteReader reader, Configuration? newest) =>
        newest is { Epoch: > 0 } ? Log.Configurations.Checked(newest, reader.Configuration()).Previous : null;

    /// <summary>Writes the reconfiguration state. <c>StartedIn</c> is the slot in which the newest set of acceptors took effect.</summary>
    public static ByteWriter TrailingState(this ByteWriter writer, ReconfigurationState state) => state switch
    {
        { IsInitial: true } => writer,
        { Configurations: { } known } => writer.Boolean(true).Configurations(known).Slot(state.StartedIn).Expected(state.Expected),
        _ => writer.Boolean(false).Expected(state.Expected),
    };

    public static ReconfigurationState TrailingState(this ref ByteReader reader)
    {
        if (reader.Remaining == 0)
        {
            return ReconfigurationState.Initial;
        }

        if (reader.Boolean())
        {
            return new ReconfigurationState(reader.Configurations(), reader.Slot(), reader.Expected());
        }

        return ReconfigurationState.Initial with { Expected = reader.Expected() };
    }

    /// <summary>Writes an epoch: the version of the set of acceptors, which is 0 until the first change.</summary>
    public static ByteWriter TrailingEpoch(this ByteWriter writer, uint epoch) => epoch == 0 ? writer : writer.Fixed32(epoch);

    public static uint TrailingEpoch(this ref ByteReader reader) => reader.Remaining == 0 ? 0 : reader.Fixed32();
}
