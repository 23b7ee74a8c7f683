using k8s.Models;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Helpers for the planner rules that replace a pod by deleting it, so that its StatefulSet recreates it.</summary>
/// <remarks>
/// The StatefulSets use the OnDelete strategy, so a pod gets a new template only in this way. A pod is outdated if it mounts a PVC (claim)
/// that was replaced, has an old template, is due for a requested restart, knows too few current members, or must restart for its file
/// system to grow.
/// </remarks>
internal static class PodReplacement
{
    /// <summary>
    /// Whether a deleted pod would be created again as desired: its StatefulSet has the desired template, and the controller of
    /// StatefulSets has processed that.
    /// </summary>
    public static bool IsRecreatedAsDesired(ClusterView view, NodeView node)
    {
        var desired = view.Desired.OfType<V1StatefulSet>().Single(workload => workload.Metadata.Name == node.Identity.Workload);
        return view.WorkloadOf(node) is { } current
            && current.Metadata.DeletionTimestamp is null
            && TemplateVersionOf(current) == TemplateVersionOf(desired)
            && current.Status?.ObservedGeneration >= current.Metadata.Generation
            && (node.Identity.Claim is null || node.Claim is { Metadata.DeletionTimestamp: null });
    }

    /// <summary>Whether a pod lacks the desired template's hash, although its StatefulSet has made it from that template.</summary>
    public static bool IsAltered(ClusterView view, NodeView node) => node is { IsOutdated: true, HasDesiredTemplate: false }
        && node.Pod.GetLabel("controller-revision-hash") is { } revision
        && revision == view.WorkloadOf(node)?.Status?.UpdateRevision
        && IsRecreatedAsDesired(view, node);

    public static DeletePod Delete(NodeView node, string reason) =>
        new(node.Identity.Name, node.Identity.Pod, node.Pod!.Metadata.Uid, reason);

    /// <summary>Returns why an outdated pod must be replaced.</summary>
    public static string ReasonOf(NodeView node)
    {
        if (node.HasFormerClaim)
        {
            return Reasons.ClaimReplaced;
        }

        if (!node.HasDesiredTemplate)
        {
            return Reasons.TemplateChanged;
        }

        if (node.NeedsRestart)
        {
            return Reasons.RestartAsked;
        }

        if (node.NeedsSeeds)
        {
            return Reasons.SeedsOutdated;
        }

        return Reasons.FileSystemResize;
    }

    // The seeds (the acceptors that a node contacts first) and the first placement are not part of the template hash.
    private static (string? Hash, string? Seeds, bool IsUnplaced) TemplateVersionOf(V1StatefulSet workload) => (
        workload.Spec?.Template?.GetAnnotation(ObjectMetadata.TemplateHash),
        workload.Spec?.Template?.GetAnnotation(ObjectMetadata.SeedsAnnotation),
        FirstPlacement.IsRequiredOf(workload.Spec?.Template));
}
