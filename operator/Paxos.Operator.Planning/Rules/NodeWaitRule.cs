using k8s.Models;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Reports each node that is not ready or cannot be removed yet as a wait: a status entry with a reason, a next step and a deadline.
/// </summary>
internal static class NodeWaitRule
{
    /// <summary>The reasons that mean a failure. The others also occur during changes.</summary>
    private static readonly string[] FailureReasons =
        [Reasons.ImageNotPulled, Reasons.PodCrashes, Reasons.OutOfMemory, Reasons.AcceptorBlank];

    /// <summary>For this long, a terminating or unresponsive pod is assumed to be restarting.</summary>
    private static readonly TimeSpan RestartGracePeriod = TimeSpan.FromSeconds(30);

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        var beingReplaced = plan.Actions.OfType<DeletePod>().Select(action => action.Node).ToHashSet();

        // Nodes that do not run come first, because the others may wait for them.
        var unready = view.Nodes.Where(node => (!node.IsReady || !node.IsResponding) && !beingReplaced.Contains(node.Identity.Name));
        foreach (var node in unready.Where(node => !node.HasLeft).OrderBy(node => node.IsRunning))
        {
            var (reason, message) = Describe(view, node);
            plan.AddWait(new PlannedWait(node.Identity.Name, reason, message, view.UnreadySinceOf(node) + PlannedWait.ProgressDeadline)
            {
                IsDegraded = FailureReasons.Contains(reason) || view.IsDeadForPeers(node) || node.Report?.Condition == "Diverged",
            });
        }

        var deadline = view.LastMoveAt + PlannedWait.ProgressDeadline;
        if (view.Leader is null && view.Nodes.All(node => node is { IsReady: true, IsResponding: true }))
        {
            plan.AddWait(new PlannedWait("leader", Reasons.NoLeader, "No proposer reports itself as the leader.", deadline));
        }

        if (view.Learners.Obstacle is { Length: > 0 } obstacle)
        {
            plan.AddWait(new PlannedWait("learners", Reasons.LearnersStay, $"A learner cannot be removed yet: {obstacle}", deadline));
        }
    }

    // Lists all required volumes: the kubelet names the failing one only in an event, which the operator has no permission to list.
    private static string DescribeStart(ClusterView view, NodeView node, bool isRecent)
    {
        var pod = node.Identity.Pod;
        string?[] parts = [$"The pod {pod} is starting", node.Waiting?.Reason, node.Waiting?.Message?.TrimEnd('.')];
        var state = string.Join(": ", parts.Where(part => !string.IsNullOrEmpty(part)));
        var sources = (view.WorkloadOf(node)?.Spec?.Template?.Spec?.Volumes ?? []).SelectMany(RequiredSourcesOf).ToList();
        return isRecent || node.Waiting?.Reason != "ContainerCreating" || sources.Count == 0
            ? $"{state}."
            : $"{state}. It must mount {string.Join(", ", sources)}; kubectl describe pod {pod} shows what it waits for.";
    }

    private static string QuoteExit(NodeView node) => node.LastExit switch
    {
        null => "",
        { Message.Length: > 0 } exit => $" It exited with code {exit.ExitCode}: {exit.Message.Trim().Split('\n')[0].TrimEnd('.')}.",
        var exit => $" It exited with code {exit.ExitCode}.",
    };

    private static IEnumerable<string> RequiredSourcesOf(V1Volume volume) => volume switch
    {
        { PersistentVolumeClaim: { } claim } => [$"the claim {claim.ClaimName}"],
        { Secret: { Optional: not true } secret } => [$"Secret/{secret.SecretName}"],
        { ConfigMap: { Optional: not true } map } => [$"ConfigMap/{map.Name}"],
        { Projected.Sources: { } all } => all.Where(one => one.Secret is { Optional: not true }).Select(one => $"Secret/{one.Secret.Name}"),
        _ => [],
    };

    private static string DescribeEmptyDiskRemedy(ClusterView view, NodeView node) => view.Membership switch
    {
        { CanChange: false } =>
            $"Restore its old volume under the claim {node.Identity.Claim}: a disk is replaced only in a cluster that has formed.",
        { Report.WaitsFor: { Length: > 0 } waiting } => $"The leader reports: {waiting}.",
        _ => "The new disk can replace the old one only while the acceptors have a quorum.",
    };

    private static (string Reason, string Message) Describe(ClusterView view, NodeView node)
    {
        var name = node.Identity.Name;
        var pod = node.Identity.Pod;
        var isRecent = view.Now < view.UnreadySinceOf(node) + RestartGracePeriod;
        return node switch
        {
            { Pod: null } when view.WorkloadOf(node) is null => (Reasons.PodMissing, $"{name} has no StatefulSet yet."),
            { Pod: null } => (Reasons.PodMissing,
                $"{name} has no pod. kubectl describe statefulset {node.Identity.Workload} shows why, such as a quota."),

            // The usual advice, to force the pod's deletion, would release a former claim that is being deleted.
            { IsTerminating: true, HasFormerClaim: true } when !StoreCopies.CanSpare(view, node) => (Reasons.DiskUnusable,
                $"The pod {pod} is stopping, and still has its former disk. No other learner is known to have a copy of the store, "
                    + "so do not force its deletion. Bring another learner up."),
            { IsTerminating: true } when isRecent => (Reasons.PodTerminating, $"The pod {pod} is stopping."),
            { IsTerminating: true } => (Reasons.PodTerminating,
                $"The pod {pod} is stuck in Terminating. Only if its host is permanently lost: kubectl delete pod {pod} --force."),
            { Waiting.Reason: "ImagePullBackOff" or "ErrImagePull" or "InvalidImageName" } => (Reasons.ImageNotPulled,
                $"The image of {pod} cannot be pulled: {node.Waiting!.Message ?? node.Waiting.Reason}. Correct spec.image or "
                    + "spec.version; the pod is then replaced first."),
            _ when CapacityRule.IsOutOfMemory(view, node) => (Reasons.OutOfMemory, CapacityRule.DescribeOomExit(view, node)),
            { Waiting.Reason: "CrashLoopBackOff" } => (Reasons.PodCrashes,
                $"{name} keeps crashing: kubectl logs {pod} --previous shows why.{QuoteExit(node)} Revert the last change of the spec; "
                + "the pod is then replaced first."),
            { Unschedulable: { } cause, Claim.Status.Phase: "Pending" } => (Reasons.ClaimNotBound,
                $"The pod {pod} cannot be scheduled: {cause.TrimEnd('.')}. Its claim has no volume: kubectl describe pvc "
                    + $"{node.Identity.Claim} shows why, such as a storage class that does not exist.{LostHosts.AdviseOnCordon(node)}"),
            { Unschedulable: { } cause } => (Reasons.PodUnschedulable,
                $"The pod {pod} cannot be scheduled: {cause.TrimEnd('.')}.{LostHosts.AdviseOnCordon(node)}"),
            { IsRunning: false } => (Reasons.PodStarting, DescribeStart(view, node, isRecent)),
            { Report: null } when isRecent && !node.IsPodReady => (Reasons.PodStarting, $"{name} does not respond yet."),
            _ when view.IsDeadForPeers(node) => (Reasons.NodeNotReady,
                $"{name} responds neither to the operator nor to the other nodes. Check its host {node.Pod.Spec?.NodeName}."),
            { Report: null } => (Reasons.NodeNotHeard,
                $"{name} runs but does not respond to the operator{(node.IsPodReady ? ", although its pod is Ready" : "")}. A network "
                    + "policy, a service mesh or a firewall may block port 8000."),
            { Report.Condition: "Blank" } when node.IsVotingForLeader || AcceptorChangeRule.IsJoining(view, node) =>
                (Reasons.AcceptorsChanging, $"{name} is about to join."),
            { Report.Condition: "Blank" } when view.IsFormed => (Reasons.AcceptorBlank,
                $"{name} has an empty disk though the cluster is formed. {DescribeEmptyDiskRemedy(view, node)}"),
            { Report.Ready: true } => (Reasons.NodeNotReady, $"{name} reports that it is ready, but Kubernetes has not probed it yet."),
            _ => (Reasons.NodeNotReady, $"{name} is not ready ({node.Report!.Condition}): {node.Report.Reason.TrimEnd('.')}."),
        };
    }
}
