using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Paxos.Administration.Security;

namespace Paxos.Processes;

/// <summary>HTTP handlers for <c>http://</c> addresses. With TLS, each connection has the certificates that the files hold then.</summary>
internal static class TestHandler
{
    /// <param name="from">The caller's own address; null for any.</param>
    public static SocketsHttpHandler Create(ClientTls? tls, IPAddress? from = null) => new()
    {
        UseProxy = false,
        ConnectCallback = tls is null && from is null ? null : (context, cancellation) => ConnectAsync(tls, from, context, cancellation),
    };

    private static async ValueTask<Stream> ConnectAsync(
        ClientTls? tls, IPAddress? from, SocketsHttpConnectionContext context, CancellationToken cancellation)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            if (from is not null)
            {
                socket.Bind(new IPEndPoint(from, 0));
            }

            await socket.ConnectAsync(context.DnsEndPoint, cancellation);
            var plain = new NetworkStream(socket, ownsSocket: true);
            if (tls?.CreateOptions() is not { } options)
            {
                return plain;
            }

            options.TargetHost = context.DnsEndPoint.Host;
            options.ApplicationProtocols =
                [context.InitialRequestMessage.Version.Major == 2 ? SslApplicationProtocol.Http2 : SslApplicationProtocol.Http11];
            var stream = new SslStream(plain);
            await stream.AuthenticateAsClientAsync(options, cancellation);
            return stream;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
