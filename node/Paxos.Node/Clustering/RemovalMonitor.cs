using Grpc.Core;
using Paxos.Node.ClientApi;
using Paxos.Node.EventLoop;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Protocol.Roles;

namespace Paxos.Node.Clustering;

/// <summary>
/// Stops a node that runs with etcd's flags once its member has been removed, because etcd's tools wait for the exit and then delete the
/// data. It waits until the change is complete, because until then the cluster may need this disk.
/// </summary>
internal sealed partial class RemovalMonitor(
    NodeOptions options,
    RoleReader roles,
    INodeStatusSource status,
    AdminRelay relay,
    TimeProvider timeProvider,
    ILogger<RemovalMonitor> logger)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <summary>Returns when the node is to stop.</summary>
    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        do
        {
            await Task.Delay(options.IsEtcd ? Interval : Timeout.InfiniteTimeSpan, timeProvider, cancellationToken);
        }
        while (!await IsRemovedForGoodAsync(cancellationToken));

        // The call that removed the member may have come to this node, and is served first.
        await Task.Delay(Interval, timeProvider, cancellationToken);
        LogRemoved(options.Name, options.Data);
    }

    private async Task<bool> IsRemovedForGoodAsync(CancellationToken cancellationToken)
    {
        var removedIn = await roles.ReadAsync(
            all => all.FirstOrDefault(role => role is Acceptor { Disk.IsRemoved: true })?.Configuration?.Epoch, cancellationToken);
        if (removedIn is null || status.Current.Leader is not { } leader)
        {
            return false;
        }

        try
        {
            var state = await relay.CallAsync(
                leader, (channel, call) => new Acceptors.AcceptorsClient(channel).GetAcceptorsAsync(new(), call), cancellationToken);
            return state.Epoch == removedIn && state.Phase == AcceptorsPhase.Complete;
        }
        catch (RpcException)
        {
            return false; // The next leader will know.
        }
    }

    [LoggerMessage(
        3214, LogLevel.Warning, "{Name} has been permanently removed from the cluster, and stops. Its data folder {Data} may be deleted.")]
    private partial void LogRemoved(string name, string? data);
}
