using Paxos.Administration.Failures;
using Paxos.Api.Status;
using Paxos.Deployment.Nodes;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Rollout;

/// <summary>Finds out whether a stack replicates another cluster, its source.</summary>
public static class StackReplica
{
    public static bool NamesSource(IEnumerable<StackService> services) =>
        services.Any(service => service.Variables.Contains(NodeStart.SourceVariable));

    /// <summary>Returns <c>replica</c> from a client node's status; null if the cluster has none, or no node responds.</summary>
    public static async Task<ReplicaStatus?> ReadAsync(
        StackMembers members, IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        if (await members.ReadIncompleteReplicaAsync(cancellationToken) is { } incomplete)
        {
            return ReplicaDescription.ToStatus(incomplete);
        }

        foreach (var client in services.Where(service => service.Task.Runs && service.Roles.Contains(NodeNames.Client)))
        {
            if (await members.ReadStatusAsync(client.Node, cancellationToken) is { Ready: true } status)
            {
                return status.Replica;
            }
        }

        return null;
    }

    /// <summary>Asks the nodes, because a promoted stack may still name a source, and a fenced one need not.</summary>
    /// <exception cref="CommandFailure">It is not known yet. A change now could keep a new cluster from becoming a replica.</exception>
    public static async Task<bool> IsReadOnlyAsync(
        StackMembers members, IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        var replica = await ReadAsync(members, services, cancellationToken);
        if (replica?.State == NodeReplica.AwaitingPartner)
        {
            throw CommandFailure.Unreachable(ReplicaDescription.Describe(replica));
        }

        var isReadOnly = replica?.ReadOnly == true;
        return isReadOnly || NodeReplica.IsPrimary(replica?.State) || !NamesSource(services)
            ? isReadOnly
            : throw CommandFailure.Unreachable(members.Failure ?? "No client node reports yet whether the cluster is a replica.");
    }
}
