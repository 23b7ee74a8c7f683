using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Checks that it is safe to manage the existing claims (PVCs) and nodes, which a recreated resource finds by name. Nothing is changed if
/// the claims belong to another cluster, if spec.version does not fit their data or the running nodes, if the spec would open a closed
/// cluster, or if the operator cannot read the Secrets.
/// </summary>
internal static class Adoption
{
    /// <summary>Returns what prevents the adoption; null if nothing does.</summary>
    public static PlannedWait? Check(ClusterView view)
    {
        if (view.Cluster.Security?.Errors is [var error, ..])
        {
            return Block(view, Reasons.SecurityRefused, $"{error.Text} Nothing is changed.");
        }

        if (view.ClusterIds.Count > 1)
        {
            return Block(view, Reasons.ClusterIdMismatch,
                $"Disks of different clusters are mixed up: {string.Join(" and ", view.ClusterIds)}. Compare status.clusterId, the label "
                    + $"{ObjectMetadata.ClusterIdLabel} of the acceptors' claims and the acceptors' status pages, and remove the disks of "
                    + "the other cluster.");
        }

        if (view is { ClusterIds: [], Recovery: null } && ListLearnerClaims(view) is [_, ..] orphans)
        {
            return Block(view, Reasons.ClusterIdMismatch,
                $"The claims {string.Join(", ", orphans)} have the store of a cluster whose acceptors' claims are gone, and may be its "
                    + "only copy. Nothing is changed. Bring the acceptors' claims back, use another name, or delete these.");
        }

        if (FindClaimOfOtherLayout(view) is { } claim)
        {
            return Block(view, Reasons.LayoutMismatch,
                $"spec.layout is {view.Cluster.Spec.Layout ?? NodeLayout.Separate}, and the claim {claim} belongs to a cluster in the "
                    + $"other layout. {LayoutRules.ChangeRule}");
        }

        if (view.Observed.Secrets.Refusal is { } refusal)
        {
            return Block(view, Reasons.SecretsForbidden,
                $"TLS needs Secrets, which the operator may not read: {refusal.TrimEnd('.')}. "
                + "Install the operator's Helm chart with secrets: true. A new cluster with spec.insecure: true needs none.");
        }

        return CheckVersionChange(view);
    }

    private static PlannedWait? CheckVersionChange(ClusterView view)
    {
        var version = view.Cluster.Spec.Version;
        var nodes = view.Nodes.Where(node => node.Pod is not null).ToList();
        if (NodeVersion.FindTooOld(nodes.Select(VersionOf)) is { } tooOld)
        {
            return Block(view, Reasons.VersionSkipped, $"spec.version is {version}, and nothing is changed. {tooOld}");
        }

        if (!view.MayBeFormed || (nodes.Count > 0 && nodes.TrueForAll(node => VersionOf(node) == version)))
        {
            return null;
        }

        var working = nodes.Where(node => node.IsPodReady || node.IsResponding).Select(VersionOf);
        if (VersionChange.Check(version, working, view.ReportedClusterVersion, view.Cluster.Status.ClusterVersion) is not { } refusal)
        {
            return null;
        }

        var message = $"spec.version is {version}, and nothing is changed. {refusal.Message}";
        return refusal.Obstacle == VersionObstacle.ClusterVersion
            ? Block(view, Reasons.VersionTooOld, message)
            : Block(view, Reasons.ClusterVersionUnknown, $"{message} Wait until one does, or set spec.version back.") with
            {
                Deadline = view.UnreadySince + PlannedWait.ProgressDeadline,
            };

        static string? VersionOf(NodeView node) => node.Pod.GetLabel(ClusterLabels.Version);
    }

    private static List<string> ListLearnerClaims(ClusterView view) =>
    [
        .. view.Observed.Objects.OfType<V1PersistentVolumeClaim>()
            .Where(claim => claim.GetLabel(ClusterLabels.Role) == NodeNames.Learner && claim.DeletionTimestamp() is null)
            .Where(claim => claim.GetLabel(ObjectMetadata.ClusterIdLabel) is not null)
            .Where(claim => claim.GetLabel(ObjectMetadata.RetiredLabel) is null)
            .Select(claim => claim.Name()),
    ];

    // The layout (separate pods per role, or combined) is immutable, but the API server cannot stop a recreated resource with another
    // layout from finding the retained claims. Unbound claims have no data, and are ignored.
    private static string? FindClaimOfOtherLayout(ClusterView view) => view.Membership.Objects.Claims
        .Where(claim => claim.HasClusterId || claim.Claim.Status?.Phase == "Bound")
        .FirstOrDefault(claim => claim.Claim.GetAnnotation(ObjectMetadata.LayoutAnnotation) is not null != view.Cluster.Spec.IsCombined)
        ?.Identity.Claim;

    private static PlannedWait Block(ClusterView view, string reason, string message) =>
        new(view.Cluster.Metadata.Name, reason, message, view.Now);
}
