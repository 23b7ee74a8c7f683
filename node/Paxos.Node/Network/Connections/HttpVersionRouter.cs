using System.Buffers;
using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// Serves HTTP/1.1 beside HTTP/2 on the client ports. Without TLS only the first bytes identify the protocol, and a port of Kestrel
/// speaks one of the two. So this middleware reads how a connection begins: with the preface of HTTP/2 (RFC 9113, section 3.4) it stays
/// where it came, and otherwise it goes to a second listener of the same process, which has no port of its own.
/// </summary>
internal sealed class HttpVersionRouter(ClientConnections clients, NodeMeters meters)
    : IConnectionListenerFactory, IConnectionListenerFactorySelector
{
    /// <summary>How long a connection may stay without a byte: Kestrel's own limit for an idle one.</summary>
    private static readonly TimeSpan FirstByteTimeout = TimeSpan.FromSeconds(130);

    private readonly HandedConnections http1 = new(EndPoint);

    /// <summary>The end point of the second listener.</summary>
    public static EndPoint EndPoint { get; } = HandedConnections.Named("client-ports");

    // No method of HTTP/1.1 begins with these bytes.
    private static ReadOnlySpan<byte> PrefaceStart => "PRI "u8;

    /// <summary>Connection middleware that passes only connections of HTTP/2 on to <paramref name="http2"/>.</summary>
    public ConnectionDelegate Wrap(ConnectionDelegate http2) => async connection =>
    {
        switch (await BeginsWithPrefaceAsync(connection))
        {
            case true:
                connection.Transport = new CountingPipe(connection.Transport, meters.ClientReceivedBytes, meters.ClientSentBytes);
                await clients.RunAsync(connection, http2);
                break;
            case false:
                await http1.ServeAsync(connection);
                break;
            default:
                connection.Abort(new ConnectionAbortedException("The connection was closed before its first request."));
                break;
        }
    };

    public bool CanBind(EndPoint endpoint) => endpoint == EndPoint;

    public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
        http1.BindAsync(endpoint, cancellationToken);

    /// <returns>Null if the caller has gone, was silent for too long, or the server stops.</returns>
    public static async Task<bool?> BeginsWithPrefaceAsync(ConnectionContext connection)
    {
        var stopping = connection.Features.Get<IConnectionLifetimeNotificationFeature>()?.ConnectionClosedRequested ?? default;
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(connection.ConnectionClosed, stopping);
        deadline.CancelAfter(FirstByteTimeout);
        try
        {
            while (true)
            {
                var read = await connection.Transport.Input.ReadAsync(deadline.Token);
                var isPreface = IsPreface(read.Buffer);
                if (isPreface is null && !read.IsCompleted)
                {
                    connection.Transport.Input.AdvanceTo(read.Buffer.Start, read.Buffer.End);
                    continue;
                }

                // Nothing is consumed, so the server reads everything again.
                connection.Transport.Input.AdvanceTo(read.Buffer.Start);
                return isPreface;
            }
        }
        catch (Exception failure) when (failure is OperationCanceledException or IOException)
        {
            return null;
        }
    }

    // Null if too few bytes have arrived to tell HTTP/2 from HTTP/1.1.
    private static bool? IsPreface(ReadOnlySequence<byte> received)
    {
        var length = (int)Math.Min(received.Length, PrefaceStart.Length);
        Span<byte> firstBytes = stackalloc byte[length];
        received.Slice(0, length).CopyTo(firstBytes);
        if (!PrefaceStart.StartsWith(firstBytes))
        {
            return false;
        }

        return length == PrefaceStart.Length ? true : null;
    }
}
