using k8s.Models;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Makes the pods that have formed the cluster join-only, without a restart. A pod outlasts a reboot of its host, and a local volume may
/// come back empty. If that happened to all of them, they would form a second cluster and serve an empty store.
/// </summary>
internal static class FoundingPodRule
{
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        foreach (var node in view.Acceptors.Where(node => view.ClusterId is { } id && node.Report?.ClusterId == id))
        {
            if (node.Pod is { Metadata.DeletionTimestamp: null } pod && pod.GetAnnotation(ObjectMetadata.JoinOnlyAnnotation) == "false")
            {
                var metadata = new V1ObjectMeta
                {
                    ResourceVersion = pod.Metadata.ResourceVersion,
                    Annotations = new Dictionary<string, string> { [ObjectMetadata.JoinOnlyAnnotation] = "true" },
                };
                plan.Actions.Add(new AnnotatePod(pod, new V1Pod { Metadata = metadata }, Reasons.ClusterFormed));
            }
        }
    }
}
