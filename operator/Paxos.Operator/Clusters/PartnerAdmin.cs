using System.Globalization;
using Grpc.Core;
using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Kubernetes;
using Paxos.Node.Protos;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Switching;
using Paxos.Operator.Runtime.Client;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Clusters;

/// <summary>Looks for the resource of a cluster's partner, and makes the call that <see cref="ForgetPartner"/> plans.</summary>
internal sealed class PartnerAdmin(KubernetesClient client, EntityStore<ClusterResource> resources)
{
    // A node waits some seconds for a silent partner before it responds.
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(15);

    /// <exception cref="ActionFailedException">The node refuses, or does not respond.</exception>
    public static async Task ForgetAsync(ObservedState observed, ForgetPartner action, CancellationToken token)
    {
        using var connection = new NodeConnection(observed.FindPod(action.Pod)!, NodeImage.ClientPort, observed.Secrets);
        var id = ulong.Parse(action.Partner.ClusterId, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
        try
        {
            await new Replica.ReplicaClient(connection.Channel)
                .ForgetAsync(new() { PartnerClusterId = id }, deadline: DateTime.UtcNow + CallTimeout, cancellationToken: token);
        }
        catch (RpcException failure) when (!token.IsCancellationRequested)
        {
            throw new ActionFailedException(
                $"{action.Pod} cannot forget the deleted {action.Subject}: {failure.Status.Detail.TrimEnd('.')}.", failure);
        }
    }

    public async Task<PartnerEvidence> ReadAsync(PaxosCluster cluster, ObservedState observed, CancellationToken token)
    {
        if (PartnerEvidence.FindClusterId(cluster, observed) is not { } id)
        {
            return default;
        }

        var resource = resources.All.Select(it => it.Read().Cluster).FirstOrDefault(it => it.Status.ClusterId == id);
        var isGone = resource is null && cluster.Status.Partner is { } known && known.ClusterId == id && await IsGoneAsync(known, token);
        return new(id, resource, isGone);
    }

    // The cache also lacks what the operator may no longer see. A standby whose pods still run would be recorded again.
    private async Task<bool> IsGoneAsync(PartnerStatus partner, CancellationToken token)
    {
        try
        {
            var selector = $"{ClusterKinds.Selector}={partner.Name}";
            return await client.GetAsync<ClusterResource>(partner.Name, partner.Namespace, token) is { } successor
                ? successor.Read().Cluster.Status.ClusterId is { } id && id != partner.ClusterId
                : (await client.ListAsync<V1Pod>(partner.Namespace, selector, transform: null, token)).Items.Count == 0;
        }
        catch (ApiServerException)
        {
            return false;
        }
    }
}
