using Paxos.Primitives.Encoding;

namespace Paxos.Store.Codecs;

/// <summary>Encodes and decodes keys with their values, alarms and the store's own statistics, in results and in snapshots.</summary>
public static class StoreFields
{
    /// <summary>
    /// Writes a key-value pair, without its sub-revision. A negated version signals that a lease id follows, which saves a flag byte for
    /// the many keys without a lease.
    /// </summary>
    public static ByteWriter KeyValue(this ByteWriter writer, KeyValue keyValue)
    {
        writer.Bytes(keyValue.Key.Span).ImmutableBytes(keyValue.Value)
            .SignedVarint(keyValue.CreateRevision).SignedVarint(keyValue.ModRevision);
        return keyValue.Lease == 0
            ? writer.SignedVarint(keyValue.Version)
            : writer.SignedVarint(-keyValue.Version).SignedVarint(keyValue.Lease);
    }

    /// <summary>Reads a key; key and value are slices of the source, not copies.</summary>
    public static KeyValue KeyValue(this ref ByteReader reader)
    {
        var key = reader.Bytes();
        var value = reader.Bytes();
        var created = reader.SignedVarint();
        var modified = reader.SignedVarint();
        var version = reader.SignedVarint();
        return version >= 0
            ? new KeyValue(key, value, created, modified, version)
            : new KeyValue(key, value, created, modified, -version) { Lease = reader.SignedVarint() };
    }

    public static ByteWriter KeyValues(this ByteWriter writer, IReadOnlyList<KeyValue> keyValues) => writer.List(keyValues, KeyValue);

    public static IReadOnlyList<KeyValue> KeyValues(this ref ByteReader reader) => reader.List(KeyValue);

    /// <summary>Writes a presence flag, followed by the key-value pair unless it is null.</summary>
    public static ByteWriter OptionalKeyValue(this ByteWriter writer, KeyValue? keyValue) =>
        keyValue is null ? writer.Boolean(false) : writer.Boolean(true).KeyValue(keyValue);

    public static KeyValue? OptionalKeyValue(this ref ByteReader reader) => reader.Boolean() ? reader.KeyValue() : null;

    public static ByteWriter Alarms(this ByteWriter writer, IReadOnlyList<Alarm> alarms) =>
        writer.List(alarms, static (writer, alarm) => writer.Fixed64(alarm.MemberId).Byte((byte)alarm.Kind));

    public static IReadOnlyList<Alarm> Alarms(this ref ByteReader reader) =>
        reader.List(static (ref reader) => new Alarm(reader.Fixed64(), ByteReader.Known((AlarmKind)reader.Byte())));

    public static ByteWriter Metadata(this ByteWriter writer, StoreMetadata metadata)
    {
        writer.SignedVarint(metadata.Revision).SignedVarint(metadata.CompactRevision).SignedVarint(metadata.ClusterTime)
            .Alarms(metadata.Alarms);
        // The sweep frees compacted versions incrementally. From is its next key, and IsRepeated means that another pass must follow.
        return metadata.Sweep is { } sweep
            ? writer.Boolean(true).Bytes(sweep.From.Span).Boolean(sweep.IsRepeated)
            : writer.Boolean(false);
    }

    public static StoreMetadata Metadata(this ref ByteReader reader) => new(reader.SignedVarint(), reader.SignedVarint())
    {
        ClusterTime = reader.SignedVarint(),
        Alarms = reader.Alarms(),
        Sweep = reader.Boolean() ? new SweepPosition(reader.Bytes().ToArray(), reader.Boolean()) : null,
    };
}
