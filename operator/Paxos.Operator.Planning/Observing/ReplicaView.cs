using Paxos.Api.Status;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Whether a cluster replicates another. The spec does not tell: a promoted cluster may keep <c>spec.replicaOf</c>, and a fenced one is a
/// replica without it.
/// </summary>
/// <param name="Report">Null if no ready client node reports on replication.</param>
/// <param name="MayBeReadOnly">
/// Whether users and quotas must not be changed. That includes a new cluster before its first report, because a store with data of its own
/// never becomes a replica.
/// </param>
public sealed record ReplicaView(ReplicaStatus? Report, bool MayBeReadOnly)
{
    internal static ReplicaView Of(PaxosCluster cluster, IEnumerable<NodeView> clients)
    {
        var ready = clients.Select(node => node.Report).OfType<NodeReport>().Where(node => node.Ready).ToList();

        // The feeder is the node that reads from the source, so its report is the newest.
        var report = ready.Where(node => node.Replica is not null)
            .MaxBy(node => (node.Replica!.State != NodeReplica.NoFeeder, node.Replica.Feeder == node.Name))?.Replica;
        var isReadOnly = ready.Count == 0 ? cluster.Status.Replica?.ReadOnly : report?.ReadOnly;
        return new(report, isReadOnly == true || (cluster.Spec.ReplicaOf is not null && !NodeReplica.IsPrimary(report?.State)));
    }
}
