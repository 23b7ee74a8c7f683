using System.Globalization;
using k8s.Models;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Checks the retained claims, which a resource that is created again finds by their names. If they belong to another cluster, nothing is
/// changed, because a wrong step could mix two clusters.
/// </summary>
internal static class Adoption
{
    /// <summary>Returns what prevents the adoption; null if nothing does.</summary>
    public static PlannedWait? Check(ClusterView view)
    {
        if (view.ClusterIds.Count > 1)
        {
            return Stop(view, Reasons.ClusterIdMismatch,
                $"Disks of different clusters are mixed up: {string.Join(" and ", view.ClusterIds)}. Compare status.clusterId, the label "
                    + $"{ObjectMetadata.ClusterIdLabel} of the acceptors' claims and the acceptors' pages, and remove the disks of the "
                    + "other cluster.");
        }

        var desired = view.Cluster.Spec.Acceptors.Replicas;
        var other = view.Acceptors.FirstOrDefault(node =>
            AcceptorsOf(node.Claim) is { } number && number != desired && IsFormed(node.Claim));
        return other is null ? null : Stop(view, Reasons.AcceptorsMismatch,
            $"The claim {other.Identity.Claim} belongs to a cluster of {AcceptorsOf(other.Claim)} acceptors, and spec.acceptors.replicas "
                + $"is {desired}. Set it to {AcceptorsOf(other.Claim)}, or use another name for a new cluster.");
    }

    private static PlannedWait Stop(ClusterView view, string reason, string message) =>
        new(view.Cluster.Metadata.Name, reason, message, view.Now);

    private static int? AcceptorsOf(V1PersistentVolumeClaim? claim) =>
        int.TryParse(claim?.GetAnnotation(ObjectMetadata.AcceptorsAnnotation), NumberStyles.None, null, out var number) ? number : null;

    private static bool IsFormed(V1PersistentVolumeClaim? claim) =>
        claim?.Metadata.Labels?.ContainsKey(ObjectMetadata.ClusterIdLabel) == true;
}
