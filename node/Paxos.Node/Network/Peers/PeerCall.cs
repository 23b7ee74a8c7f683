using System.Globalization;
using System.Net.Security;
using Grpc.Core;
using Paxos.Node.Protos;

namespace Paxos.Node.Network.Peers;

/// <summary>The process that has accepted a stream of frames, as the headers of its response describe it.</summary>
/// <param name="Name">Null if it runs 0.8.0, which does not tell.</param>
/// <param name="ClusterId">0 if it knows no cluster, or does not tell.</param>
internal sealed record StreamReceiver(string? Name, ulong ClusterId)
{
    private const string ClusterHeader = "paxos-cluster";

    // The only header by which 0.8.0 shows that it has accepted a stream.
    private const string LegacyHeader = "paxos-features";

    /// <returns>Null if these are not the headers of an accepted stream.</returns>
    public static StreamReceiver? Read(Metadata headers) => (headers.Get(ClusterHeader) ?? headers.Get(LegacyHeader)) is null ? null : new(
        headers.GetValue(PeerConnection.ReceiverHeader),
        ulong.TryParse(headers.GetValue(ClusterHeader), NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var id) ? id : 0);

    public static Metadata Write(string name, ulong clusterId) =>
        [new(PeerConnection.ReceiverHeader, name), new(ClusterHeader, $"{clusterId:x16}")];
}

/// <summary>A connection to a peer, and the call on it that carries frames and their receipts.</summary>
/// <param name="certificate">This node's certificate when the connection was opened.</param>
internal sealed class PeerCall(PeerConnection connection, SslStreamCertificateContext? certificate, Metadata? headers) : IDisposable
{
    private static readonly Method<OutgoingFrame, Receipt> PacedMethod =
        OutgoingFrame.MethodOf(MethodType.DuplexStreaming, nameof(Peer.PeerBase.PacedFrames), Receipt.Parser);

    private AsyncDuplexStreamingCall<OutgoingFrame, Receipt>? paced;
    private Task? opening;

    public PeerConnection Connection => connection;

    public SslStreamCertificateContext? Certificate => certificate;

    public bool IsDistrusted => connection.Identity is { Distrusted.IsCancellationRequested: true };

    public IClientStreamWriter<OutgoingFrame> Frames => paced!.RequestStream;

    public Action<Receipt>? OnReceipt { get; set; }

    /// <summary>Completes when the peer ends the call; throws when the call breaks.</summary>
    public Task Ended { get; private set; } = Task.CompletedTask;

    /// <summary>Null until the call is open, and if it was rejected at once.</summary>
    public StreamReceiver? Receiver { get; private set; }

    /// <summary>
    /// Whether a call failed because of its connection or its other end. A write may also fail with an error of its HTTP/2 stream, or
    /// because the call has ended meanwhile.
    /// </summary>
    public static bool IsBroken(Exception failure) => failure is RpcException or TimeoutException or IOException
        or HttpRequestException or InvalidOperationException or OperationCanceledException;

    /// <summary>Starts the call, once, and waits for the peer's first response.</summary>
    public Task OpenAsync(CancellationToken cancellationToken) => opening ??= StartAsync(cancellationToken);

    public void Dispose()
    {
        paced?.Dispose();
        connection.Dispose();
    }

    private async Task StartAsync(CancellationToken cancellationToken)
    {
        var invoker = connection.Channel.CreateCallInvoker();
        var options = new CallOptions(headers, cancellationToken: cancellationToken);
        paced = invoker.AsyncDuplexStreamingCall(PacedMethod, host: null, options);
        Ended = ReadReceiptsAsync(paced.ResponseStream, cancellationToken);
        Receiver = StreamReceiver.Read(await paced.ResponseHeadersAsync);
    }

    private async Task ReadReceiptsAsync(IAsyncStreamReader<Receipt> receipts, CancellationToken cancellationToken)
    {
        while (await receipts.MoveNext(cancellationToken))
        {
            OnReceipt?.Invoke(receipts.Current);
        }
    }
}
