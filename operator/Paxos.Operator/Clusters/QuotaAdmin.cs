using Grpc.Core;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Quotas;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Clusters;

/// <summary>Reads and changes the store's key-prefix quotas through a client node (a node that serves the etcd API).</summary>
internal static class QuotaAdmin
{
    /// <summary>Returns null if the operator manages no quotas, or no node can be queried yet.</summary>
    public static async Task<QuotaReport?> ReadAsync(ClusterView view, ObservedSecrets secrets, CancellationToken cancellationToken)
    {
        if (view.QuotaNode is not { Pod: { } pod })
        {
            return null;
        }

        using var connection = new NodeConnection(pod, NodeImage.ClientPort, secrets);
        try
        {
            return new(pod.Metadata.Name, await new QuotaClient(connection.Channel.CreateCallInvoker()).ReadAsync(cancellationToken));
        }
        catch (RpcException failure)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return new(pod.Metadata.Name, Quotas: null, $"{pod.Metadata.Name}: {failure.StatusCode} {failure.Status.Detail}");
        }
    }

    /// <exception cref="ActionFailedException">A change fails. Earlier changes stay applied.</exception>
    public static async Task ApplyAsync(ObservedState observed, ChangeQuotas action, CancellationToken cancellationToken)
    {
        using var connection = new NodeConnection(observed.FindPod(action.Pod)!, NodeImage.ClientPort, observed.Secrets);
        foreach (var change in action.Changes)
        {
            try
            {
                await new QuotaClient(connection.Channel.CreateCallInvoker()).ApplyAsync(change, cancellationToken);
            }
            catch (RpcException failure)
            {
                throw new ActionFailedException($"{action.Pod} failed to {change.Text}: {failure.Status.Detail}", failure);
            }
        }
    }
}
