using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using Grpc.Core;
using Paxos.Api.Network;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Peers;

/// <summary>A process responds at a node's address, but the two do not accept each other.</summary>
internal sealed class PeerRefusedException(string message) : RpcException(new Status(StatusCode.Unavailable, message))
{
    /// <summary>Whether it proved to be another node, as when a pod has inherited the address.</summary>
    public bool IsOtherNode { get; init; }
}

/// <summary>Opens every connection to another node. Thread-safe.</summary>
internal sealed class PeerDialler(NodeCertificates certificates, OpenConnections connections, NodeIdentity self)
{
    public HostResolver Resolver { get; init; } = HostResolver.Default;

    /// <summary>The certificate for the next connection; another object after each renewal, and null without TLS.</summary>
    public SslStreamCertificateContext? Certificate => certificates.Dialling?.Current.Context;

    /// <summary>Connects to a peer port: with TLS if this node has a peer certificate, and then verifies the remote name.</summary>
    /// <param name="addresses">At least one host:port. All are tried, and a failure is that of the first.</param>
    /// <param name="connectTimeout">The TCP connect timeout. The DNS and TLS timeouts are in <see cref="PeerTimes"/>.</param>
    /// <exception cref="RpcException">Nobody responds in time, or it is a <see cref="PeerRefusedException"/>.</exception>
    public Task<PeerConnection> ConnectAsync(
        string name, IReadOnlyList<string> addresses, TimeSpan connectTimeout, CancellationToken cancellationToken) =>
        ConnectAsync(name, addresses, connectTimeout, (connection, _) => Task.FromResult(connection), cancellationToken);

    /// <summary>The same, but a connection counts only when <paramref name="startAsync"/> succeeds, which owns it from its call.</summary>
    public Task<T> ConnectAsync<T>(
        string name,
        IReadOnlyList<string> addresses,
        TimeSpan connectTimeout,
        Func<PeerConnection, CancellationToken, Task<T>> startAsync,
        CancellationToken cancellationToken)
        where T : IDisposable => Hedging.FirstConnectionAsync(
            addresses,
            (address, token) => ConnectToHostAsync(name, address, connectTimeout, startAsync, token),
            SocketDialler.AttemptDelay,
            (address, _) => address == addresses[0],
            cancellationToken);

    private async Task<T> ConnectToHostAsync<T>(
        string name,
        string address,
        TimeSpan timeout,
        Func<PeerConnection, CancellationToken, Task<T>> startAsync,
        CancellationToken cancellationToken)
        where T : IDisposable
    {
        try
        {
            // The scheme stays http because the channel gets a stream that is encrypted already.
            var uri = new Uri($"http://{address}");
            if (certificates.Options.HasPeerSockets)
            {
                return await AttemptAsync(new UnixDomainSocketEndPoint(Path.GetFileName(uri.OriginalString)), cancellationToken);
            }

            using var lookup = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            lookup.CancelAfter(PeerTimes.LookupTimeout);
            var found = await Resolver.ResolveAsync(uri.IdnHost, lookup.Token);
            return await SocketDialler.ConnectAsync(found, uri.Port, AttemptAsync, cancellationToken);

            async Task<T> AttemptAsync(EndPoint target, CancellationToken token)
            {
                var (stream, identity) = await ShakeHandsAsync(name, address, uri.IdnHost, () => OpenAsync(target, timeout, token), token);
                var findPass = () => name == self.Name ? self.Passes.Own : self.Passes.Find(name);
                return await startAsync(new PeerConnection(name, address, stream, identity, connections, findPass), token);
            }
        }
        catch (Exception failure) when (
            failure is SocketException or IOException or OperationCanceledException or UriFormatException or ArgumentException)
        {
            var reason = failure is OperationCanceledException ? "The connection timed out." : failure.Message;
            throw new RpcException(new Status(StatusCode.Unavailable, $"{name} does not respond on {address}: {reason}"));
        }
    }

    private async Task<(Stream Stream, RemoteIdentity? Identity)> ShakeHandsAsync(
        string name, string address, string host, Func<Task<Stream>> openAsync, CancellationToken cancellationToken)
    {
        PeerHandshake? handshake = null;
        try
        {
            // Dial only prepares the TLS handshake; it returns null if peer TLS is off.
            handshake = certificates.Dial(name, host);
            if (handshake is not null)
            {
                if (await TryTlsAsync(await openAsync(), handshake, cancellationToken) is { } secured)
                {
                    return (secured, handshake.Identity!);
                }

                if (!certificates.Options.Tls.AllowsPlain(PortKind.Peer))
                {
                    throw new PeerRefusedException($"{name} at {address} responds in plaintext, "
                        + $"and {certificates.Options.Name} accepts TLS only. Give {name} a peer certificate, "
                        + "or set allow-plain=peer on the nodes with TLS until all have one.");
                }
            }

            return (await openAsync(), null);
        }
        catch (Exception failure) when (failure is AuthenticationException or CryptographicException || handshake?.Fault is not null)
        {
            var reason = handshake?.Refusal ?? $"The TLS handshake failed: {failure.GetBaseException().Message}";
            throw new PeerRefusedException($"The process at {address} is not accepted as {name}. {reason}")
            {
                IsOtherNode = handshake?.Fault?.Reason == RefusalReason.Name,
            };
        }
    }

    private async Task<Stream> OpenAsync(EndPoint target, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(timeout);
        return await SocketDialler.OpenAsync(target, certificates.Options.LocalAddress, deadline.Token);
    }

    /// <returns>Null if the other end responds, but not in TLS.</returns>
    private static async Task<Stream?> TryTlsAsync(Stream plain, PeerHandshake handshake, CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(PeerTimes.HandshakeTimeout);
        var stream = new SslStream(plain);
        try
        {
            await stream.AuthenticateAsClientAsync(handshake.Options, deadline.Token);
            return stream;
        }
        catch (Exception failure)
        {
            await stream.DisposeAsync();

            // A plaintext response is the only failure without an inner OpenSSL error. A busy node that times out or closes the connection
            // must not cause a fallback to plaintext, which would persist.
            if (failure is AuthenticationException { InnerException: null } && handshake is { Fault: null, Identity: null })
            {
                return null;
            }

            throw;
        }
    }
}
