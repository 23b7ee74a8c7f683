using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Paxos.Node.Network.Streams;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Network.Connections;

/// <summary>Connection middleware of one port: distinguishes TLS from plaintext, runs the handshake, and counts the connections.</summary>
#pragma warning disable CA1001 // The semaphore has no wait handle, and lives as long as the process.
internal sealed partial class TlsPort(
    NodeListener listener, NodeCertificates certificates, OpenConnections connections, LogThrottle throttle, ILogger<TlsPort> logger)
#pragma warning restore CA1001
{
    /// <summary>Handshakes in flight, each with some 100 KiB in OpenSSL. Further callers are queued.</summary>
    public const int HandshakesMax = 256;

    /// <summary>From accepting a connection to the end of its handshake, or to its first byte of plaintext.</summary>
    public static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The first byte of every TLS connection (RFC 8446, section 5.1). No HTTP request starts with it.</summary>
    private const byte HandshakeRecord = 22;

    /// <summary>The handshake timeout while the limit is reached, so that stalled handshakes do not block the queue.</summary>
    private static readonly TimeSpan SaturatedTimeout = TimeSpan.FromSeconds(3);

    /// <summary>The grace period for a closing connection's calls or last bytes. A watch would never end by itself.</summary>
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim handshakeSlots = new(HandshakesMax);
    private readonly string port = NodeListener.NameOf(listener.Kind);
    private readonly TimeProvider timeProvider = certificates.TimeProvider;

    public ConnectionDelegate Wrap(ConnectionDelegate next) => async connection =>
    {
        var from = AuditLog.From(AddressOf(connection));
        var transport = new TransportStream(connection.Transport);
        await using var stream = listener.TakesTls ? new SslStream(transport) : null;
        if (stream is not null && !await AdmitAsync(connection, stream, from))
        {
            return;
        }

        var identity = connection.Features.Get<RemoteIdentity>();
        using var registration = connections.Add(listener.Kind, from, identity);
        var buffers = connection.Features.Get<SendBuffers>() ?? SendBuffers.Large;
        await (identity is null ? next(connection) : ServeAsync(connection, new TlsPipe(stream!, transport, buffers), identity, next));
    };

    private static IPAddress? AddressOf(ConnectionContext connection) => (connection.RemoteEndPoint as IPEndPoint)?.Address;

    /// <returns>Whether the connection is accepted; if with TLS, it has its <see cref="RemoteIdentity"/>.</returns>
    private async Task<bool> AdmitAsync(ConnectionContext connection, SslStream stream, string from)
    {
        var stopping = connection.Features.Get<IConnectionLifetimeNotificationFeature>()?.ConnectionClosedRequested ?? default;
        using var deadline = new CancellationTokenSource(HandshakeTimeout, timeProvider);
        await using var onStop = stopping.Register(deadline.Cancel);
        CallerHandshake? handshake = null;
        TlsRefusal? refusal;
        try
        {
            var received = (await connection.Transport.Input.ReadAsync(deadline.Token)).Buffer;
            byte? firstByte = received.IsEmpty ? null : received.FirstSpan[0];
            connection.Transport.Input.AdvanceTo(received.Start);
            if (firstByte != HandshakeRecord)
            {
                return firstByte is not null && AdmitPlaintext(from);
            }

            handshake = new CallerHandshake(certificates, listener);
            await AuthenticateAsync(stream, handshake, deadline);
            refusal = await handshake.CheckAddressAsync(AddressOf(connection), deadline.Token);
            if (refusal is null)
            {
                connection.Features.Set(handshake.Identity ?? throw new AuthenticationException(
                    "The client certificate failed validation."));
                return true;
            }
        }
        catch (Exception failure) when (TransportStream.IsBroken(failure))
        {
            if (deadline.IsCancellationRequested)
            {
                refusal = new(RefusalReason.Timeout, $"{from} did not finish its TLS handshake in time.");
            }
            else if (handshake is null)
            {
                // A connection that closes before its first byte is a load balancer's health check.
                refusal = null;
            }
            else
            {
                refusal = handshake.Fault ?? new(RefusalReason.Handshake, $"The handshake failed ({failure.GetBaseException().Message}). "
                    + "The caller must trust this node's certificate, and share a TLS version and a cipher suite with it.");
            }
        }

        if (refusal is not null && !stopping.IsCancellationRequested)
        {
            connections.Refuse(listener.Kind, from, handshake?.ShownSubject, refusal);
        }

        return false;
    }

    private bool AdmitPlaintext(string from)
    {
        if (!listener.TakesPlaintext)
        {
            connections.Refuse(listener.Kind, from, subject: null, new TlsRefusal(
                RefusalReason.Plaintext,
                $"{from} speaks plaintext to the {port} port, which accepts TLS only. "
                + "Make the caller use TLS (https://), or set allow-plain on this node."));
        }
        else if (throttle.TryEnter($"plaintext {port}", out var suppressed))
        {
            LogPlaintext(from, port, suppressed);
        }

        return listener.TakesPlaintext;
    }

    private async Task AuthenticateAsync(SslStream stream, CallerHandshake handshake, CancellationTokenSource deadline)
    {
        await handshakeSlots.WaitAsync(deadline.Token);
        try
        {
            await using var saturationTimer =
                timeProvider.CreateTimer(_ => CancelIfSaturated(deadline), null, SaturatedTimeout, SaturatedTimeout / 10);
            await stream.AuthenticateAsServerAsync(handshake.CreateOptions(), deadline.Token);
        }
        finally
        {
            handshakeSlots.Release();
        }
    }

    private void CancelIfSaturated(CancellationTokenSource deadline)
    {
        if (handshakeSlots.CurrentCount == 0)
        {
            deadline.Cancel();
        }
    }

    private async Task ServeAsync(ConnectionContext connection, TlsPipe pipe, RemoteIdentity identity, ConnectionDelegate next)
    {
        var transport = connection.Transport;
        using var abortTimer = new CancellationTokenSource(Timeout.InfiniteTimeSpan, timeProvider);
        await using var onAbortTimer = abortTimer.Token.Register(connection.Abort);
        await using var onDistrusted = identity.Distrusted.Register(() =>
        {
            abortTimer.CancelAfter(CloseTimeout);
            connection.Features.Get<IConnectionLifetimeNotificationFeature>()?.RequestClose();
        });
        try
        {
            connection.Transport = pipe;
            await next(connection);
        }
        finally
        {
            abortTimer.CancelAfter(CloseTimeout);
            await pipe.CloseAsync();
            connection.Transport = transport;
        }
    }

    [LoggerMessage(3605, LogLevel.Information, "{From} still connects without TLS to the {Port} port. ({Suppressed} more not logged.)")]
    private partial void LogPlaintext(string from, string port, long suppressed);
}
