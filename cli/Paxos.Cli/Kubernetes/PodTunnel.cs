using System.Net.WebSockets;
using Paxos.Administration.Connections;

namespace Paxos.Cli.Kubernetes;

/// <summary>
/// A connection to a pod's port through its kubelet, as by <c>kubectl port-forward</c>. Network policies do not apply to it.
/// </summary>
/// <remarks>Each message begins with its channel: 0 for data, 1 for errors. The first message of each channel is only the port.</remarks>
internal sealed class PodTunnel(WebSocket socket) : UnseekableStream
{
    private readonly byte[] channel = new byte[1];
    private int messages;
    private bool isInMessage;

    public override bool CanRead => true;

    public override bool CanWrite => true;

    /// <summary>It uses the connection's HTTP client, because the library's own WebSockets do not trust the kubeconfig's CA.</summary>
    public static async Task<PodTunnel> OpenAsync(
        k8s.Kubernetes connection, ApiTarget target, string pod, int port, CancellationToken cancellationToken)
    {
        var address = new Uri(connection.BaseUri, $"api/v1/namespaces/{target.Namespace}/pods/{pod}/portforward?ports={port}");
        using var request = new HttpRequestMessage(HttpMethod.Get, address);
        request.Headers.Host = target.Connection.TlsServerName is { Length: > 0 } name ? name : null;
        await (connection.Credentials?.ProcessHttpRequestAsync(request, cancellationToken) ?? Task.CompletedTask);

        // A socket whose connection fails disposes of itself.
        var socket = new ClientWebSocket();
        socket.Options.AddSubProtocol("v4.channel.k8s.io");
        foreach (var (header, values) in request.Headers)
        {
            socket.Options.SetRequestHeader(header, string.Join(", ", values));
        }

        var scheme = address.Scheme == Uri.UriSchemeHttps ? Uri.UriSchemeWss : Uri.UriSchemeWs;
        await socket.ConnectAsync(new UriBuilder(address) { Scheme = scheme }.Uri, connection.HttpClient, cancellationToken);
        return new(socket);
    }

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
