using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.ClientApi.Etcd.Watching;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network.Connections;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Watching;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>etcd's Watch service.</summary>
internal sealed class WatchService(
    WatchRegistry watches,
    WatchGate gate,
    EtcdStore store,
    LeaderRequirement leaders,
    ViewOpener views,
    SlowCallers slowCallers,
    CallerLimits limits,
    PieceBudget chunkBudget) : Protos.Etcd.Watch.WatchBase
{
    // Time for a write in flight to finish. Cancelling it would reset the stream, and the caller would not get the final status.
    private static readonly TimeSpan WriteGracePeriod = TimeSpan.FromMilliseconds(500);

    public override Task Watch(
        IAsyncStreamReader<WatchRequest> requestStream, IServerStreamWriter<WatchResponse> responseStream, ServerCallContext context) =>
        leaders.RunAsync(context, whileLed => gate.RunAsync(cancellation => ServeAsync(requestStream, context, cancellation), whileLed));

    // Responses are written to the web server's pipe, because gRPC's own writer wants a whole message in memory.
    private async Task ServeAsync(IAsyncStreamReader<WatchRequest> requestStream, ServerCallContext context, CancellationToken cancellation)
    {
        var http = context.GetHttpContext();
        var credentials = Credentials.Of(http);
        using var stopStream = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        using var abortWrites = CancellationTokenSource.CreateLinkedTokenSource(context.CancellationToken);
        await using var onStop = stopStream.Token.Register(() => abortWrites.CancelAfter(WriteGracePeriod));
        using var stream = new WatchStream(watches, credentials, stopStream.Token);
        using var writer = new PieceWriter(http.Response.BodyWriter, stream, chunkBudget, abortWrites.Token);
        var sending = new WatchSender(stream, writer, context, store, views).SendAsync(stopStream.Token);
        var receiving = new WatchReceiver(stream, credentials, limits, http.Features.Get<CallerAccount>())
            .ReceiveAsync(requestStream, stopStream.Token);
        try
        {
            // Events continue after the caller closes its side. A failure in either direction, or eviction of a slow caller, ends the
            // stream.
            await await Task.WhenAny(receiving, sending, stream.Evicted);
            await await Task.WhenAny(sending, stream.Evicted);
            if (stream.Evicted.IsCompleted)
            {
                throw slowCallers.End(
                    http, $"its caller read no events for {WatchLimits.StallSeconds} s while the memory for watches was used up");
            }
        }
        finally
        {
            // The web server gives the call's pipes to another call afterwards, so nothing may use them any more.
            await stopStream.CancelAsync();
            await Task.WhenAll(sending, receiving).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
