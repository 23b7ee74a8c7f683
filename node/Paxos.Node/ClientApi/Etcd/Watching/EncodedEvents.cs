using System.Buffers;
using System.Buffers.Text;
using Paxos.Serving.Watching;
using Paxos.Store;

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
        var cacheByFormat = (EncodedEvents?[])(batch.Encoded ??= new EncodedEvents?[2]);
        return cacheByFormat[isJson ? 1 : 0] ??= Of(batch.Changes, isJson);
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
    private const int CachedBufferBytesMax = 512 << 10;

    [ThreadStatic]
    private static ArrayBufferWriter<byte>? cachedBuffer;

    private readonly ArrayBufferWriter<byte> buffer = Interlocked.Exchange(ref cachedBuffer, null) ?? new();
    private readonly List<(int Offset, ReadOnlyMemory<byte> Bytes)> references = [];

    public void Write(ReadOnlySpan<byte> bytes) => buffer.Write(bytes);

    /// <summary>Writes a key or a value: a short one is copied, and a long one becomes a segment that references it.</summary>
    public void WriteData(ReadOnlyMemory<byte> bytes)
    {
        if (bytes.Length > EventBatch.CopiedBytesMax)
        {
            references.Add((buffer.WrittenCount, bytes));
        }
        else if (isJson)
        {
            Base64.EncodeToUtf8(bytes.Span, buffer.GetSpan(Base64.GetMaxEncodedToUtf8Length(bytes.Length)), out _, out var written);
            buffer.Advance(written);
        }
        else
        {
            buffer.Write(bytes.Span);
        }
    }

    public Segment[] Finish()
    {
        var copied = buffer.WrittenSpan.ToArray();
        var segments = new Segment[(2 * references.Count) + 1];
        var start = 0;
        for (var index = 0; index < references.Count; index++)
        {
            segments[2 * index] = new(copied.AsMemory(start..references[index].Offset));
            segments[(2 * index) + 1] = new(references[index].Bytes, isJson);
            start = references[index].Offset;
        }

        segments[^1] = new(copied.AsMemory(start));
        buffer.ResetWrittenCount();
        cachedBuffer = buffer.Capacity <= CachedBufferBytesMax ? buffer : null;
        return segments;
    }
}
