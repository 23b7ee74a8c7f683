using Grpc.Core;
using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Node.Protos;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Switching;
using Paxos.Operator.Runtime;
using Paxos.Operator.Runtime.Client;

namespace Paxos.Operator.Clusters;

/// <summary>Reads the state of a switchover from a client node, and makes the calls that <see cref="SwitchoverRule"/> plans.</summary>
internal sealed class SwitchoverAdmin(KubernetesClient client, ClusterHistory history, TimeProvider time)
{
    private static readonly TimeSpan ReadInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(10);

    // A node waits some seconds for a silent source before it responds.
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(15);

    /// <summary>
    /// During an attempt, returns when there is news, like a watch. Writes pause until the Services have moved, and another observation of
    /// the whole cluster would lengthen that.
    /// </summary>
    public async Task<SwitchoverEvidence> ReadAsync(ObjectKey key, ClusterView view, CancellationToken cancellationToken)
    {
        if (view.Cluster.Status.Find(PromotedCondition.Type) is not { Status: "Unknown" })
        {
            history.Switchovers[key] = new(RequestState.Unsent);
        }

        if (view.OfRole(NodeNames.Client).FirstOrDefault(node => node is { IsReady: true, IsResponding: true })?.Pod is not { } pod)
        {
            return new(Replica: null);
        }

        using var connection = new NodeConnection(pod, NodeImage.ClientPort, view.Observed.Secrets);
        for (var end = time.GetUtcNow() + WaitMax; ; await Task.Delay(ReadInterval, time, cancellationToken))
        {
            var evidence = await ReadOnceAsync(view.Cluster, new(connection.Channel), cancellationToken);
            evidence = evidence with { Pod = pod.Name(), Request = history.Switchovers.GetValueOrDefault(key) };
            if (time.GetUtcNow() >= end || !new SwitchoverRule(view, evidence).IsWaiting())
            {
                return evidence;
            }
        }
    }

    public async Task CallAsync(ObjectKey key, PaxosCluster cluster, ObservedState observed, CallReplica action, CancellationToken token)
    {
        using var connection = new NodeConnection(observed.FindPod(action.Pod)!, NodeImage.ClientPort, observed.Secrets);
        var replica = new Replica.ReplicaClient(connection.Channel);
        var options = new CallOptions(deadline: DateTime.UtcNow + CallTimeout, cancellationToken: token);
        try
        {
            switch (action.Call)
            {
                case SwitchoverCall.Start:
                    history.Switchovers[key] = new(RequestState.Unknown);
                    var timeout = 1_000L * (cluster.Spec.ReplicaOf!.TimeoutSeconds ?? 0);
                    await replica.SwitchoverAsync(new() { TimeoutMilliseconds = timeout }, options);
                    history.Switchovers[key] = new(RequestState.Accepted);
                    break;
                case SwitchoverCall.Promote:
                    await replica.PromoteAsync(new(), options);
                    break;
                case SwitchoverCall.Undo:
                    await replica.FenceAsync(new() { Undo = true }, options);
                    break;
            }
        }
        catch (RpcException failure) when (action.Call == SwitchoverCall.Start && failure.StatusCode == StatusCode.FailedPrecondition)
        {
            history.Switchovers[key] = new(RequestState.Refused, failure.Status.Detail);
        }
        catch (RpcException) when (!token.IsCancellationRequested)
        {
            // The next status shows whether the call has taken effect.
        }
    }

    private async Task<SwitchoverEvidence> ReadOnceAsync(PaxosCluster cluster, Replica.ReplicaClient replica, CancellationToken token)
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
}
