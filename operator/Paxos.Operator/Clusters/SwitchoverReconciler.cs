using Grpc.Core;
using k8s.Models;
using Paxos.Node.Protos;
using Paxos.Operator.Api;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Switching;
using Paxos.Operator.Runtime.Client;

namespace Paxos.Operator.Clusters;

/// <summary>Runs the steps of the <see cref="SwitchoverPlanner"/>.</summary>
internal sealed class SwitchoverReconciler(KubernetesClient client, TimeProvider time)
{
    // Writes pause until the Services have moved, so an attempt is polled much more often than a cluster is reconciled.
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan PollDuration = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    // A node waits some seconds for a silent source before it responds.
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(15);

    /// <summary>Reads the resource again during an attempt. The cache may lack its record, and it would then be repeated.</summary>
    public async Task<ClusterResource> RefreshAsync(ClusterResource cached, CancellationToken cancellationToken) =>
        PromotedCondition.IsOpen(cached.Read().Cluster)
            ? await client.GetAsync<ClusterResource>(cached.Name(), cached.Namespace(), cancellationToken) ?? cached
            : cached;

    /// <summary>Returns when to call it again; null if no attempt is open.</summary>
    /// <param name="store">Writes the status with this condition, and returns whether the resource has it now.</param>
    public async Task<TimeSpan?> ReconcileAsync(
        ClusterView view, Plan plan, Func<StatusCondition?, Task<bool>> store, CancellationToken cancellationToken)
    {
        var cluster = view.Cluster;
        var condition = cluster.Status.Find(PromotedCondition.Type);
        var pod = view.OfRole(NodeNames.Client).FirstOrDefault(node => node is { IsReady: true, IsResponding: true })?.Pod;
        using var connection = pod is not null && PromotedCondition.IsOpen(cluster)
            ? new NodeConnection(pod, NodeImage.ClientPort, view.Observed.Secrets)
            : null;
        var replica = connection is null ? null : new Replica.ReplicaClient(connection.Channel);
        for (var end = time.GetUtcNow() + PollDuration; ; await Task.Delay(PollInterval, time, cancellationToken))
        {
            var evidence = replica is null ? new(Replica: null) : await ReadAsync(cluster, replica, cancellationToken);
            var planner = new SwitchoverPlanner(view, plan, condition, time.GetUtcNow());
            var step = planner.Next(evidence);
            if (step.Call == SwitchoverCall.MoveServices)
            {
                await MoveServicesAsync(cluster, cancellationToken);
            }

            if (!await store(step.Condition) || evidence.Replica is null || step.Condition?.Status != "Unknown")
            {
                return PromotedCondition.IsOpen(cluster) ? RetryInterval : null;
            }

            condition = (await CallAsync(cluster, replica!, planner, step, cancellationToken)).Condition;
            if ((condition != step.Condition && !await store(condition)) || time.GetUtcNow() >= end)
            {
                return PollInterval;
            }
        }
    }

    private static async Task<SwitchoverStep> CallAsync(
        PaxosCluster cluster, Replica.ReplicaClient replica, SwitchoverPlanner planner, SwitchoverStep step, CancellationToken token)
    {
        var options = new CallOptions(deadline: DateTime.UtcNow + CallTimeout, cancellationToken: token);
        try
        {
            switch (step.Call)
            {
                case SwitchoverCall.Start:
                    var timeout = 1_000L * (cluster.Spec.ReplicaOf!.TimeoutSeconds ?? 0);
                    await replica.SwitchoverAsync(new() { TimeoutMilliseconds = timeout }, options);
                    return planner.Accepted();
                case SwitchoverCall.Promote:
                    await replica.PromoteAsync(new(), options);
                    break;
                case SwitchoverCall.Undo:
                    await replica.FenceAsync(new() { Undo = true }, options);
                    break;
            }
        }
        catch (RpcException failure) when (step.Call == SwitchoverCall.Start && failure.StatusCode == StatusCode.FailedPrecondition)
        {
            return planner.Fail(failure.Status.Detail);
        }
        catch (RpcException) when (!token.IsCancellationRequested)
        {
            // The next status shows whether the call has taken effect.
        }

        return step;
    }

    private async Task<SwitchoverEvidence> ReadAsync(PaxosCluster cluster, Replica.ReplicaClient replica, CancellationToken token)
    {
        try
        {
            var info = await replica.GetStatusAsync(new(), deadline: DateTime.UtcNow + NodeConnection.Timeout, cancellationToken: token);
            return cluster.Spec.ReplicaOf?.StatefulSet is { } name && info.Stage != ReplicaInfo.Types.Stage.Checking
                ? new(info, await client.GetAsync<V1StatefulSet>(name, cluster.Metadata.Namespace, token))
                : new(info);
        }
        catch (RpcException failure) when (!token.IsCancellationRequested)
        {
            var lacksLogin = failure.StatusCode is StatusCode.InvalidArgument && !cluster.Spec.Tls.IsEnabled;
            var cause = lacksLogin ? "the store has users, and the operator can log in only with spec.tls" : failure.Status.Detail;
            return new(Replica: null, Failure: cause);
        }
    }

    private async Task MoveServicesAsync(PaxosCluster cluster, CancellationToken cancellationToken)
    {
        foreach (var name in Inheritance.ServiceNames(cluster).Reverse())
        {
            if (await client.GetAsync<V1Service>(name, cluster.Metadata.Namespace, cancellationToken) is { } service
                && service.GetLabel(ClusterLabels.Cluster) is not null)
            {
                await client.MergeAsync(service, Inheritance.PointHere(cluster, service), cancellationToken);
            }
        }
    }
}
