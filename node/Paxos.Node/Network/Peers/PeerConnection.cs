using Grpc.Net.Client;
using Paxos.Node.Network.Tls;

namespace Paxos.Node.Network.Peers;

/// <summary>One connection to another node's peer port. It is never opened again: the next one may have another address or CA.</summary>
internal sealed class PeerConnection : IDisposable
{
    /// <summary>The header with the name of the node for which a call is meant. Another node may have its address by now.</summary>
    public const string ReceiverHeader = "paxos-receiver";

    /// <summary>Large, because one snapshot message holds a page of the store, and the first one also holds all leases.</summary>
    private const int PeerResponseBytesMax = 256 << 20;

    private readonly Stream stream;
    private readonly IDisposable registration;
    private int connectAttempts;

    /// <param name="findPass">Gives the other node's pass, which may arrive after the connection was opened.</param>
    public PeerConnection(
        string name, string address, Stream stream, RemoteIdentity? identity, OpenConnections connections, Func<string?> findPass)
    {
        this.stream = stream;
        Address = address;
        Identity = identity;
        registration = connections.AddDialled(identity);
        Channel = GrpcChannel.ForAddress($"http://{address}", new GrpcChannelOptions
        {
            HttpHandler = new HeadersHandler(name, findPass, new SocketsHttpHandler
            {
                ConnectCallback = (_, _) => Interlocked.Increment(ref connectAttempts) == 1
                    ? ValueTask.FromResult(stream)
                    : throw new IOException("The connection was closed."),
                KeepAlivePingDelay = PeerTimes.PingDelay,
                KeepAlivePingTimeout = PeerTimes.PingTimeout,
                KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
                UseProxy = false,
                UseCookies = false,
                ActivityHeadersPropagator = null,
            }),
            DisposeHttpClient = true,
            MaxSendMessageSize = WireMapping.FrameBytesMax,
            MaxReceiveMessageSize = PeerResponseBytesMax,
        });
    }

    /// <summary>The host:port that was dialled.</summary>
    public string Address { get; }

    public GrpcChannel Channel { get; }

    /// <summary>Null for plaintext.</summary>
    public RemoteIdentity? Identity { get; }

    /// <summary>Describes the likely reason why a peer closed the connection without responding; the peer itself sends no reason.</summary>
    public string ExplainClose(string name, string ownName) => $"{name} at {Channel.Target} closes the connection " + (Identity is null
        ? $"without a response. If it accepts TLS only, {ownName} needs peer-cert-file, peer-key-file and peer-trusted-ca-file."
        : $"after the TLS handshake. Its log says why; it may not trust the CA of {ownName}, or that certificate has expired.");

    public void Dispose()
    {
        Channel.Dispose();
        stream.Dispose();
        registration.Dispose();
    }

    private sealed class HeadersHandler(string name, Func<string?> findPass, HttpMessageHandler inner) : DelegatingHandler(inner)
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            request.Headers.TryAddWithoutValidation(ReceiverHeader, name);
            request.Headers.TryAddWithoutValidation(PeerPasses.ShownHeader, findPass() ?? "");
            return base.SendAsync(request, cancellationToken);
        }
    }
}
