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
/// <param name="IsReplica">Whether it is one by its last report. A primary that awaits its partner is read-only too.</param>
public sealed record ReplicaView(ReplicaStatus? Report, bool MayBeReadOnly, bool IsReplica)
{
    internal static ReplicaView Of(PaxosCluster cluster, IEnumerable<NodeView> clients)
    {
        var ready = clients.Select(node => node.Report).OfType<NodeReport>().Where(node => node.Ready).ToList();

        // The feeder is the node that reads from the source, so its report is the newest.
        var report = ready.Where(node => node.Replica is not null)
            .MaxBy(node => (node.Replica!.State != NodeReplica.NoFeeder, node.Replica.Feeder == node.Name))?.Replica;
        var (isReadOnly, state) = ready.Count == 0
            ? (cluster.Status.Replica?.ReadOnly == true, cluster.Status.Replica?.State)
            : (report?.ReadOnly == true, report?.State);
        var isAwaiting = state == NodeReplica.AwaitingPartner;
        var mayBeReplica = cluster.Spec.ReplicaOf is not null && !NodeReplica.IsPrimary(report?.State);
        return new(report, isReadOnly || isAwaiting || mayBeReplica, isReadOnly && !isAwaiting);
    }
}
