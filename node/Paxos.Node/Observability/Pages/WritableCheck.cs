using Grpc.Core;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.FlowControl;
using Paxos.Node.Telemetry;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;

namespace Paxos.Node.Observability.Pages;

/// <summary>
/// The check <c>/readyz/writable</c>, by which a load balancer finds the primary. It reads the mode linearizably each time, because
/// neither this node's cached mode nor a recent put shows a fence that came through another node.
/// </summary>
internal sealed class WritableCheck(EtcdStore store, NodeGate node, WriteGate writes)
{
    public const string Name = "writable";

    /// <param name="allowsFull">Whether a store that is out of space passes.</param>
    /// <returns>Why the check fails, in words that anybody may read; empty if it passes.</returns>
    public async Task<string> RunAsync(bool allowsFull, CancellationToken cancellationToken)
    {
        // A blank store calls itself a primary, also while its cluster waits for a source or a restore.
        if (node.FindRefusal() is not null || store.FindModeRefusal(isAccessCheck: false) is not null)
        {
            return "this node accepts no requests";
        }

        try
        {
            var result = await store.TryRunAsync(
                Credentials.Node, new ReadReplicaState(), RequestKind.LinearizableRead, RequestTimeouts.Maximum, cancellationToken);

            // A learner before 0.6.0 does not know the query, and cannot be a replica.
            var known = result is FailedResult { Error: StoreError.Malformed } ? null : store.Cast<ReplicaResult>(result);
            if (known is { State.Rules.AcceptsWrites: false })
            {
                return $"the cluster's mode is {known.State.Mode}";
            }

            var alarm = known is { HasAlarm: false } ? null : await FindAlarmAsync(allowsFull, cancellationToken);
            var lacksDiskSpace = !allowsFull && writes.Verdict.Limit is LimitKind.AcceptorDisk or LimitKind.LearnerDisk;
            return alarm ?? (lacksDiskSpace ? "the cluster's disks are full" : string.Empty);
        }
        catch (RpcException failure)
        {
            return failure.Status.Detail;
        }
    }

    private async Task<string?> FindAlarmAsync(bool allowsFull, CancellationToken cancellationToken)
    {
        var statistics = await store.RunAsync<StatisticsResult>(
            Credentials.Node, new StatisticsOperation(), RequestKind.LinearizableRead, cancellationToken);
        return statistics.Alarms
            .Where(alarm => !allowsFull || alarm.Kind != AlarmKind.StoreFull)
            .Select(alarm => $"alarm activated: {NodeStatus.NameOf(alarm.Kind)}")
            .FirstOrDefault();
    }
}
