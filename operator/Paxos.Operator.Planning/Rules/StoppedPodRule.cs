using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Replaces outdated pods whose program does not run, because of an image that cannot be pulled, a crash at the start or a missing host.
/// They do no work, and only the desired template can help them. So all are replaced at once, whatever else is wrong. This is how a cluster
/// recovers when the user reverts a bad spec.
/// </summary>
internal static class StoppedPodRule
{
    /// <summary>How long a pod counts as still starting, unless the kubelet reports why it cannot start.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(60);

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        var stopped = NodeDisruption.RulesFor(view).Stopped.Select(view.NodeOf);
        foreach (var node in view.Nodes.Intersect(stopped).Where(node => IsStopped(view, node)))
        {
            if (PodReplacement.IsRecreatedAsDesired(view, node)
                && !plan.Actions.OfType<DeletePod>().Any(planned => planned.Node == node.Identity.Name))
            {
                plan.Actions.Add(PodReplacement.Delete(node, Reasons.PodStopped));
            }
        }
    }

    private static bool IsStopped(ClusterView view, NodeView node) =>
        node.Waiting?.Reason is "ImagePullBackOff" or "ErrImagePull" or "InvalidImageName" or "CrashLoopBackOff"
            or "CreateContainerConfigError"
        || node.Unschedulable is not null
        || view.Now >= (node.LastTransition ?? view.UnreadySince) + StartTimeout;
}
