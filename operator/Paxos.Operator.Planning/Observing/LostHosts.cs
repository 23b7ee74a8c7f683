using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>Infers from a pod's status that its host is lost, because the operator has no permission to read Node objects.</summary>
internal sealed class LostHosts(PaxosCluster cluster, ObservedState observed, DateTimeOffset now)
{
    /// <summary>An autoscaler does not bring its host back, but provides another one within this time.</summary>
    public static readonly TimeSpan ProvisioningWait = TimeSpan.FromMinutes(3);

    /// <summary>The scheduler's words for hosts that are cordoned.</summary>
    private const string Cordoned = "were unschedulable";

    /// <summary>A kubelet removes a pod within seconds of its grace period.</summary>
    private static readonly TimeSpan PodRemovalTimeout = TimeSpan.FromMinutes(1);

    /// <summary>How long a cordoned host is waited for.</summary>
    private static readonly TimeSpan MaintenanceWait = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Scheduler messages that indicate a drain: kubectl cordons the host, while Karpenter and the Cluster Autoscaler taint it. Some
    /// schedulers do not name the taint, so an unnamed one counts too.
    /// </summary>
    private static readonly (string Words, TimeSpan Wait)[] DrainMessages =
    [
        (Cordoned, MaintenanceWait),
        ("karpenter.sh/", ProvisioningWait),
        ("ToBeDeletedByClusterAutoscaler", ProvisioningWait),
        ("untolerated taint(s)", ProvisioningWait),
    ];

    /// <summary>Whether the operator may replace nodes on lost hosts, instead of only reporting them.</summary>
    public bool AreReplaced => cluster.Spec.Acceptors.OnDataLoss.Policy == DataLossPolicy.Replace && observed.Reports.Count > 0;

    private TimeSpan HostLossDelay => cluster.Spec.Acceptors.OnDataLoss.ParseNodeLossDelay();

    /// <summary>Returns the way out for a pod that a cordon may keep from its host, after a space; empty for any other pod.</summary>
    public static string AdviseOnCordon(NodeView node)
    {
        if (node.Unschedulable?.Contains(Cordoned, StringComparison.Ordinal) != true)
        {
            return "";
        }

        return node.Claim is { Status.Phase: "Bound" } claim && claim.GetAnnotation("volume.kubernetes.io/selected-node") is { } host
            ? $" Its volume was made on {host}. If that host is cordoned: kubectl uncordon {host}."
            : " A cordoned host may have room for it: kubectl get nodes shows which, and kubectl uncordon HOST opens it.";
    }

    /// <summary>
    /// Whether a pod is still waiting for its host's maintenance to end. If the scheduler reports a cordoned host, it is probably the pod's
    /// own. The host-loss delay starts only afterwards, because an uncordoned host briefly keeps its taint.
    /// </summary>
    public bool AwaitsCordonedHost(V1Pod pod) => SchedulingFailureOf(pod)?.Message is { } message && DrainMessages.Any(drain =>
        message.Contains(drain.Words, StringComparison.Ordinal) && now < NodeView.ToUtc(pod.Metadata.CreationTimestamp) + drain.Wait);

    /// <summary>
    /// Returns when Kubernetes lost contact with the pod's host, if the node is unreachable too; otherwise null. The sign is a pod that is
    /// not Ready although its containers are.
    /// </summary>
    public DateTimeOffset? FindLoss(PodIdentity identity)
    {
        if (observed.FindPod(identity.Pod) is not { } pod || observed.ReportOf(identity.Name) is not null
            || observed.Reports.Any(report => report.Hears(identity.Name)))
        {
            return null;
        }

        var ready = pod.Status?.Conditions?.FirstOrDefault(condition => condition.Type == "Ready");
        var removalDeadline = NodeView.ToUtc(pod.Metadata.DeletionTimestamp) + PodRemovalTimeout;
        if (ready?.Status == "False" && pod.Status!.ContainerStatuses is [_, ..] containers && containers.All(one => one.Ready))
        {
            return NodeView.ToUtc(ready.LastTransitionTime);
        }

        return now >= removalDeadline ? removalDeadline : null;
    }

    public bool IsLost(PodIdentity identity) => now >= FindLoss(identity) + HostLossDelay;

    /// <summary>Whether a learner's host is lost, or it cannot be scheduled with its volume.</summary>
    /// <param name="isUrgent">Whether learners are needed now, so that host maintenance is not waited for.</param>
    public bool IsStranded(PodIdentity learner, bool isUrgent)
    {
        var pod = observed.FindPod(learner.Pod);
        return IsLost(learner) || (SchedulingFailureOf(pod) is not null
            && observed.Find<V1PersistentVolumeClaim>(learner.Claim!) is { Status.Phase: "Bound", Metadata.DeletionTimestamp: null }
            && now >= NodeView.ToUtc(pod!.Metadata.CreationTimestamp)
                + (isUrgent || HostLossDelay > MaintenanceWait ? HostLossDelay : MaintenanceWait));
    }

    private static V1PodCondition? SchedulingFailureOf(V1Pod? pod) =>
        pod?.Status?.Conditions?.FirstOrDefault(condition => condition is { Type: "PodScheduled", Status: "False" });
}
