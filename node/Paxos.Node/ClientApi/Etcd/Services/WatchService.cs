using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.ClientApi.Etcd.Watching;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network.Connections;
using Paxos.Node.Protos.Etcd;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Watching;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>etcd's Watch service.</summary>
internal sealed class WatchService(
    WatchRegistry watches,
    EtcdStore store,
    LeaderRequirement leaders,
    ViewOpener views,
    SlowCallers slowCallers,
    CallerLimits limits,
    PieceBudget pieces) : Watch.WatchBase
{
    // Cancelling a write breaks the stream, and its caller would not get the status that says why it ends.
    private static readonly TimeSpan LastWriteTime = TimeSpan.FromMilliseconds(500);

    // Responses are written to the web server's pipe, because gRPC's own writer wants a whole message in memory.
    public override Task Watch(
        IAsyncStreamReader<WatchRequest> requestStream, IServerStreamWriter<WatchResponse> responseStream, ServerCallContext context) =>
        leaders.RunAsync(context, async ended =>
        {
            var http = context.GetHttpContext();
            var credentials = Credentials.Of(http);
            using var ending = CancellationTokenSource.CreateLinkedTokenSource(ended);
            using var breaking = CancellationTokenSource.CreateLinkedTokenSource(context.CancellationToken);
            await using var onEnding = ending.Token.Register(() => breaking.CancelAfter(LastWriteTime));
            using var stream = new WatchStream(watches, credentials, ending.Token);
            using var writer = new PieceWriter(http.Response.BodyWriter, stream, pieces, breaking.Token);
            var sending = new WatchSender(stream, writer, context, store, views).SendAsync(ending.Token);
            var receiving = new WatchReceiver(stream, credentials, limits, http.Features.Get<CallerAccount>())
                .ReceiveAsync(requestStream, ending.Token);
            try
            {
                // The caller gets changes also after its last request. A failure of either direction ends the stream.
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
                await ending.CancelAsync();
                await Task.WhenAll(sending, receiving).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        });
}
