using Grpc.Core;
using Paxos.Consensus.Roles;
using Paxos.Node.ClientApi;
using Paxos.Node.EventLoop;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;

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
        while (!await IsRemovalCompleteAsync(cancellationToken));

        // This node may be serving the MemberRemove call itself, so leave time for its response.
        await Task.Delay(Interval, timeProvider, cancellationToken);
        LogRemoved(options.Name, options.Data);
    }

    private async Task<bool> IsRemovalCompleteAsync(CancellationToken cancellationToken)
    {
        // The epoch (version of the acceptor set) in which the local acceptor was removed; null while it is a member.
        var removalEpoch = await roles.ReadAsync(
            all => all.FirstOrDefault(role => role is Acceptor { Disk.IsRemoved: true })?.Configuration?.Epoch, cancellationToken);
        if (removalEpoch is null || status.Current.Leader is not { } leader)
        {
            return false;
        }

        try
        {
            var state = await relay.CallAsync(
                leader, (channel, call) => new Acceptors.AcceptorsClient(channel).GetAcceptorsAsync(new(), call), cancellationToken);
            return state.Epoch == removalEpoch && state.Phase == AcceptorsPhase.Complete;
        }
        catch (RpcException)
        {
            return false; // Retried at the next poll.
        }
    }

    [LoggerMessage(
        3214, LogLevel.Warning, "{Name} has been permanently removed from the cluster, and stops. Its data folder {Data} may be deleted.")]
    private partial void LogRemoved(string name, string? data);
}
