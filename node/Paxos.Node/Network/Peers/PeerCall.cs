using System.Net.Security;
using Grpc.Core;
using Paxos.Node.Protos;

namespace Paxos.Node.Network.Peers;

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
        await paced.ResponseHeadersAsync;
    }

    private async Task ReadReceiptsAsync(IAsyncStreamReader<Receipt> receipts, CancellationToken cancellationToken)
    {
        while (await receipts.MoveNext(cancellationToken))
        {
            OnReceipt?.Invoke(receipts.Current);
        }
    }
}
