using System.Buffers.Text;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>Encodes a change as a JSON <c>Event</c>, in the same form as <see cref="JsonMessages"/>.</summary>
internal static class JsonEvents
{
    private const int DigitsMax = 20;

    public static void Write(SegmentBuilder builder, Change change)
    {
        builder.Write(change.Current.IsTombstone ? "{\"type\":\"DELETE\",\"kv\":"u8 : "{\"kv\":"u8);
        Write(builder, change.Current);
        if (change.Previous is { } previous)
        {
            builder.Write(",\"prev_kv\":"u8);
            Write(builder, previous);
        }

        builder.Write("}"u8);
    }

    private static void Write(SegmentBuilder builder, KeyValue pair)
    {
        builder.Write("{\"key\":\""u8);
        builder.WriteData(pair.Key);
        WriteNumber(builder, "create_revision"u8, pair.CreateRevision);
        WriteNumber(builder, "mod_revision"u8, pair.ModRevision);
        WriteNumber(builder, "version"u8, pair.Version);
        if (!pair.Value.IsEmpty)
        {
            BeginField(builder, "value"u8);
            builder.WriteData(pair.Value);
        }

        WriteNumber(builder, "lease"u8, pair.Lease);
        builder.Write("\"}"u8);
    }

    private static void WriteNumber(SegmentBuilder builder, ReadOnlySpan<byte> name, long number)
    {
        Span<byte> digits = stackalloc byte[DigitsMax];
        if (number != 0 && Utf8Formatter.TryFormat(number, digits, out var length))
        {
            BeginField(builder, name);
            builder.Write(digits[..length]);
        }
    }

    // Every value is a JSON string, so this also writes the closing quote of the previous one.
    private static void BeginField(SegmentBuilder builder, ReadOnlySpan<byte> name)
    {
        builder.Write("\",\""u8);
        builder.Write(name);
        builder.Write("\":\""u8);
    }
}
