using System.Text;
using Google.Protobuf;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.Network;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>Writes the framing around each response's events: a gRPC message, or a JSON line in its own HTTP chunk.</summary>
internal sealed class WatchFraming(HttpContext http, PieceWriter writer)
{
    private static readonly Segment Comma = new(","u8.ToArray());
    private static readonly ReadOnlyMemory<byte> EndOfEvents = "]}}\n"u8.ToArray();

    private bool hasStarted;
    private bool hasEvents;
    private bool isChunked;

    public bool IsJson { get; } = !ResponseWriter.IsGrpc(http);

    /// <summary>Whether a response is partly written, in which case no error status can be sent.</summary>
    public bool IsInResponse { get; private set; }

    /// <summary>The length of the separator between two batches of events in a response.</summary>
    public int SeparatorBytes => IsJson ? Comma.Length : 0;

    /// <param name="head">The response without events.</param>
    /// <param name="eventBytes">The length of all that follows before <see cref="EndAsync"/>.</param>
    public async ValueTask BeginAsync(WatchResponse head, long eventBytes)
    {
        if (!hasStarted && !http.Response.HasStarted)
        {
            isChunked = IsJson && ChunkedBody.TryBegin(http);
            await http.Response.StartAsync();
        }

        hasStarted = true;
        hasEvents = false;
        if (!IsJson)
        {
            var headBytes = head.CalculateSize();
            var messageBytes = ResponseWriter.CheckLength(headBytes + eventBytes);
            GrpcHeaders.WritePrefix(writer.Append(GrpcHeaders.PrefixBytes), messageBytes);
            head.WriteTo(writer.Append(headBytes));
            IsInResponse = true;
            return;
        }

        IsInResponse = true;
        var jsonPrefix = Encoding.UTF8.GetBytes($"{{\"result\":{JsonMessages.Format(head)[..^1]}{(eventBytes > 0 ? ",\"events\":[" : "")}");
        var length = jsonPrefix.Length + eventBytes + JsonSuffix(eventBytes > 0).Length;
        (http.Response.BodyWriter as WebSocketBody)?.LineBytes = length - "\n".Length;
        await writer.WriteAsync(new(isChunked ? [.. ChunkedBody.FormatChunkStart(length), .. jsonPrefix] : jsonPrefix));
    }

    public async ValueTask WriteAsync(EncodedEvents events)
    {
        if (hasEvents && IsJson)
        {
            await writer.WriteAsync(Comma);
        }

        hasEvents = true;
        foreach (var segment in events.Segments)
        {
            await writer.WriteAsync(segment);
        }
    }

    public async ValueTask EndAsync()
    {
        await writer.WriteAsync(IsJson ? new(JsonSuffix(hasEvents)) : default);
        if (isChunked)
        {
            await writer.WriteAsync(new(ChunkedBody.ChunkEnd));
        }

        writer.Commit();
        IsInResponse = false;
    }

    private static ReadOnlyMemory<byte> JsonSuffix(bool hasEvents) => hasEvents ? EndOfEvents : EndOfEvents[1..];
}
