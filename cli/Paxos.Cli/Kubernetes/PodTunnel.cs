using System.Net.WebSockets;
using Paxos.Cli.Streams;

namespace Paxos.Cli.Kubernetes;

/// <summary>
/// A connection to a pod's port through its kubelet, as by <c>kubectl port-forward</c>. Network policies do not apply to it.
/// </summary>
/// <remarks>Each message begins with its channel: 0 for data, 1 for errors. The first message of each channel is only the port.</remarks>
internal sealed class PodTunnel(WebSocket socket) : UnseekableStream
{
    public const string Protocol = "v4.channel.k8s.io";

    private readonly byte[] channel = new byte[1];
    private int messages;
    private bool isInMessage;

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (!buffer.IsEmpty)
        {
            var part = await socket.ReceiveAsync(isInMessage ? buffer : channel, cancellationToken);
            var isData = isInMessage && messages > 2;
            messages += isInMessage ? 0 : 1;
            isInMessage = !part.EndOfMessage;
            if (part.MessageType == WebSocketMessageType.Close || (isData && channel[0] != 0))
            {
                break;
            }

            if (isData && part.Count > 0)
            {
                return part.Count;
            }
        }

        return 0;
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        socket.SendAsync((byte[])[0, .. buffer.Span], WebSocketMessageType.Binary, WebSocketMessageFlags.EndOfMessage, cancellationToken);

    public override void Flush()
    {
    }

    protected override void Dispose(bool disposing)
    {
        socket.Dispose();
        base.Dispose(disposing);
    }
}
