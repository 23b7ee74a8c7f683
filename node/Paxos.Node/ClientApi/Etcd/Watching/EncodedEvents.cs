using System.Buffers;
using System.Buffers.Text;
using Paxos.Protocol.Store;
using Paxos.Protocol.Watching;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>A part of a response.</summary>
/// <param name="NeedsBase64">Whether the bytes are still to be encoded, piece by piece as they are sent.</param>
internal readonly record struct Segment(ReadOnlyMemory<byte> Bytes, bool NeedsBase64 = false)
{
    public int Length => NeedsBase64 ? Base64.GetMaxEncodedToUtf8Length(Bytes.Length) : Bytes.Length;
}

/// <summary>
/// Watch events in wire format, encoded once for all streams. Long keys and values are referenced, not copied, so a large event is in
/// memory once however many watchers are receiving it. The libraries' encoders would copy it for each.
/// </summary>
internal sealed record EncodedEvents(Segment[] Segments)
{
    public long Length { get; } = Segments.Sum(segment => (long)segment.Length);

    public static EncodedEvents Of(EventBatch batch, bool isJson)
    {
        // No lock: at worst, two streams encode the same events.
        var forms = (EncodedEvents?[])(batch.Encoded ??= new EncodedEvents?[2]);
        return forms[isJson ? 1 : 0] ??= Of(batch.Changes, isJson);
    }

    public static EncodedEvents Of(IReadOnlyList<Change> changes, bool isJson)
    {
        var builder = new SegmentBuilder(isJson);
        for (var index = 0; index < changes.Count; index++)
        {
            if (isJson)
            {
                builder.Write(index > 0 ? ","u8 : default);
                JsonEvents.Write(builder, changes[index]);
            }
            else
            {
                ProtobufEvents.Write(builder, changes[index]);
            }
        }

        return new(builder.Finish());
    }
}

/// <summary>Collects the segments of encoded events. It must not be used across an await.</summary>
internal sealed class SegmentBuilder(bool isJson)
{
    private const int SpareBytesMax = 512 << 10;

    [ThreadStatic]
    private static ArrayBufferWriter<byte>? spare;

    private readonly ArrayBufferWriter<byte> text = Interlocked.Exchange(ref spare, null) ?? new();
    private readonly List<(int At, ReadOnlyMemory<byte> Bytes)> references = [];

    public void Write(ReadOnlySpan<byte> bytes) => text.Write(bytes);

    /// <summary>Writes a key or a value.</summary>
    public void WriteData(ReadOnlyMemory<byte> bytes)
    {
        if (bytes.Length > EventBatch.CopiedBytesMax)
        {
            references.Add((text.WrittenCount, bytes));
        }
        else if (isJson)
        {
            Base64.EncodeToUtf8(bytes.Span, text.GetSpan(Base64.GetMaxEncodedToUtf8Length(bytes.Length)), out _, out var written);
            text.Advance(written);
        }
        else
        {
            text.Write(bytes.Span);
        }
    }

    public Segment[] Finish()
    {
        var all = text.WrittenSpan.ToArray();
        var segments = new Segment[(2 * references.Count) + 1];
        var from = 0;
        for (var index = 0; index < references.Count; index++)
        {
            segments[2 * index] = new(all.AsMemory(from..references[index].At));
            segments[(2 * index) + 1] = new(references[index].Bytes, isJson);
            from = references[index].At;
        }

        segments[^1] = new(all.AsMemory(from));
        text.ResetWrittenCount();
        spare = text.Capacity <= SpareBytesMax ? text : null;
        return segments;
    }
}
