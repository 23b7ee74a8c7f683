using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Answers;
using Paxos.Node.ClientApi.Etcd.Watching;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Users;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>etcd's service Watch.</summary>
internal sealed class WatchService(WatchRegistry watches, LeaderRequirement leaders, ViewOpener views, SlowCallers callers)
    : Watch.WatchBase
{
    public override Task Watch(
        IAsyncStreamReader<WatchRequest> requestStream, IServerStreamWriter<WatchResponse> responseStream, ServerCallContext context) =>
        leaders.RunAsync(context, async ended =>
        {
            using var ending = CancellationTokenSource.CreateLinkedTokenSource(ended);
            using var outbox = new WatchOutbox(watches.Budget, ending.Token);
            var stream = new WatchStream(watches, outbox, Credentials.Of(context));
            var sending = new WatchSender(outbox, responseStream, context, views, callers).SendAsync();
            try
            {
                // The caller gets changes also after its last request. A failure of either direction ends the stream.
                await await Task.WhenAny(stream.HandleAsync(requestStream), sending);
                await sending;
            }
            finally
            {
                // The web server gives the call's pipes to another call afterwards, so nothing may use them any more.
                stream.Close();
                await ending.CancelAsync();
                await sending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                await stream.Reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        });
}
