using Google.Protobuf;
using Paxos.Store;
using Event = Paxos.Node.Protos.Etcd.Event;
using Pair = Paxos.Node.Protos.Etcd.KeyValue;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>Encodes a change as a protobuf element of <c>WatchResponse.events</c>.</summary>
internal static class ProtobufEvents
{
    private const int FieldBytesMax = 11;

    public static int SizeOf(Change change) => FieldSize(ContentSize(change));

    public static void Write(SegmentBuilder builder, Change change)
    {
        WriteLength(builder, Scan.EventsField, ContentSize(change));
        WriteNumber(builder, Event.TypeFieldNumber, change.Current.IsTombstone ? 1 : 0);
        Write(builder, Event.KvFieldNumber, change.Current);
        if (change.Previous is { } previous)
        {
            Write(builder, Event.PrevKvFieldNumber, previous);
        }
    }

    /// <summary>Decodes the change in an <c>Event</c>.</summary>
    public static Change Parse(ReadOnlySpan<byte> bytes)
    {
        var parsed = Event.Parser.ParseFrom(bytes);
        return new Change(ToKeyValue(parsed.Kv), parsed.PrevKv is { } previous ? ToKeyValue(previous) : null);

        static KeyValue ToKeyValue(Pair pair) =>
            new(pair.Key.Memory, pair.Value.Memory, pair.CreateRevision, pair.ModRevision, pair.Version) { Lease = pair.Lease };
    }

    private static void Write(SegmentBuilder builder, int field, KeyValue pair)
    {
        WriteLength(builder, field, ContentSize(pair));
        WriteLength(builder, Pair.KeyFieldNumber, pair.Key.Length);
        builder.WriteData(pair.Key);
        WriteNumber(builder, Pair.CreateRevisionFieldNumber, pair.CreateRevision);
        WriteNumber(builder, Pair.ModRevisionFieldNumber, pair.ModRevision);
        WriteNumber(builder, Pair.VersionFieldNumber, pair.Version);
        WriteLength(builder, Pair.ValueFieldNumber, pair.Value.Length);
        builder.WriteData(pair.Value);
        WriteNumber(builder, Pair.LeaseFieldNumber, pair.Lease);
    }

    private static void WriteLength(SegmentBuilder builder, int field, int length) =>
        WriteNumber(builder, field, length, WireFormat.WireType.LengthDelimited);

    // A field that is 0 or empty is left out.
    private static void WriteNumber(SegmentBuilder builder, int field, long number, WireFormat.WireType type = WireFormat.WireType.Varint)
    {
        Span<byte> bytes = stackalloc byte[FieldBytesMax];
        bytes[0] = (byte)WireFormat.MakeTag(field, type);
        var length = 1;
        for (var rest = (ulong)number; rest > 0; rest >>= 7)
        {
            bytes[length++] = (byte)(rest >= 0x80 ? rest | 0x80 : rest);
        }

        builder.Write(number == 0 ? default : bytes[..length]);
    }

    private static int ContentSize(Change change) => NumberSize(change.Current.IsTombstone ? 1 : 0)
        + FieldSize(ContentSize(change.Current)) + (change.Previous is { } previous ? FieldSize(ContentSize(previous)) : 0);

    private static int ContentSize(KeyValue pair) => FieldSize(pair.Key.Length) + FieldSize(pair.Value.Length)
        + NumberSize(pair.CreateRevision) + NumberSize(pair.ModRevision) + NumberSize(pair.Version) + NumberSize(pair.Lease);

    private static int FieldSize(int length) => NumberSize(length) + length;

    private static int NumberSize(long number) => number == 0 ? 0 : 1 + CodedOutputStream.ComputeInt64Size(number);
}
