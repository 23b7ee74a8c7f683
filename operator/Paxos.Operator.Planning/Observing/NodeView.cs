using k8s.Models;
using Paxos.Api.Status;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>The operator's combined information about one cluster node: its identity, pod, claim (PVC) and self-reported status.</summary>
public sealed class NodeView(
    PodIdentity identity, string desiredTemplate, V1Pod? pod, V1PersistentVolumeClaim? claim, NodeReport? report, bool needsRestart)
{
    private const string ActiveDisk = "Active";
    private const string BlankDisk = "Blank";
    private const string ReadyCondition = "Ready";

    public required DateTimeOffset Now { get; init; }

    public PodIdentity Identity => identity;

    public V1Pod? Pod { get; } = pod;

    public V1PersistentVolumeClaim? Claim => claim;

    /// <summary>The status that it reports; null if it does not respond.</summary>
    public NodeReport? Report => report;

    /// <summary>False for an acceptor that has not joined yet, or has left.</summary>
    public required bool IsMember { get; init; }

    /// <summary>False for an acceptor that is to leave, or has left.</summary>
    public required bool IsWanted { get; init; }

    /// <summary>Whether it is a removed acceptor, which keeps running only until the cluster no longer needs its disk.</summary>
    public bool HasLeft => !IsMember && !IsWanted;

    /// <summary>Whether the leader says that it votes. The leader is asked last, so this is newer than the node's own report.</summary>
    public required bool IsVotingForLeader { get; init; }

    /// <summary>The epoch (membership version) that <see cref="IsMember"/> refers to.</summary>
    public required long Epoch { get; init; }

    /// <summary>Whether its pod needs new seeds (the acceptors that it contacts first), because too few are still members.</summary>
    public required bool NeedsSeeds { get; init; }

    /// <summary>Whether its disk can never vote again. A disk that a later epoch removes votes until that epoch starts.</summary>
    public bool HasSpentDisk => Identity.IsAcceptor
        && (Report?.Condition == "Quarantined" || (Report?.Condition == "Removed" && Report.Epoch <= Epoch));

    /// <summary>Whether its pod still mounts a claim that has been replaced.</summary>
    public bool HasFormerClaim =>
        Pod is not null && Identity.ClaimGeneration > 1 && Pod.GetAnnotation(ObjectMetadata.ClaimAnnotation) != Identity.Claim;

    public bool IsTerminating => Pod?.Metadata.DeletionTimestamp is not null;

    /// <summary>
    /// Whether its program runs, so that it may vote, lead or serve requests. A node that responds runs, even if its kubelet has not
    /// reported it yet.
    /// </summary>
    public bool IsRunning => Pod is not null && !IsTerminating && (Container?.State?.Running is not null || IsResponding);

    public bool IsResponding => Report is not null;

    /// <summary>
    /// Whether its pod is ready according to Kubernetes. The kubelet probes the node without the operator's network path.
    /// </summary>
    public bool IsPodReady => IsRunning && ReadyStatus?.Status == "True";

    /// <summary>Whether it does its role's work, according to the pod's probe and, if it responds, to its own report.</summary>
    public bool IsReady => IsPodReady && Report?.Ready != false;

    /// <summary>Whether it is an acceptor that runs and whose disk belongs to the cluster.</summary>
    public bool IsVoting => Identity.IsAcceptor && IsRunning && IsResponding && !HasSpentDisk
        && (Report!.Acceptor?.DiskState == ActiveDisk || IsVotingForLeader);

    /// <summary>Whether its program runs. A kubelet's report may be old, so the leader's word counts against it.</summary>
    internal Fact Runs => IsRunning ? Fact.Yes : Pod is not null && !IsTerminating && IsVotingForLeader ? Fact.Unknown : Fact.No;

    /// <summary>Whether it votes. Only a program that does not run, or that reports a blank disk, is known not to.</summary>
    internal Fact Votes => IsVoting ? Fact.Yes
        : Identity.IsAcceptor && !Runs.IsNo && (Report?.Acceptor?.DiskState != BlankDisk || IsVotingForLeader) ? Fact.Unknown
        : Fact.No;

    public bool HasDesiredTemplate { get; } = pod?.GetAnnotation(ObjectMetadata.TemplateHash) == desiredTemplate;

    /// <summary>Whether its disk has grown and the file system can grow only with a new pod.</summary>
    public bool NeedsResize => MayRestartToResize && Resize.IsOverdue(Now);

    /// <summary>Whether a user requested a restart after its pod was created.</summary>
    public bool NeedsRestart => needsRestart;

    /// <summary>Whether its pod has the desired template and needs no replacement.</summary>
    public bool IsUpdated => HasDesiredTemplate && !NeedsResize && !NeedsRestart && !NeedsSeeds && !NeedsLooserSpread;

    /// <summary>Whether its pod has to be replaced.</summary>
    public bool IsOutdated => Pod is not null && !IsTerminating && !IsUpdated && !HasLeft;

    /// <summary>Whether its claim or its volume is missing or being deleted.</summary>
    public bool HasLostDisk =>
        Identity.HasDisk && Claim is null or { Status.Phase: "Lost" } or { Metadata.DeletionTimestamp: not null };

    /// <summary>When its pod was created.</summary>
    public DateTimeOffset? CreatedAt => ToUtc(Pod?.Metadata.CreationTimestamp);

    /// <summary>When its pod became ready or stopped being ready, or else when it was created.</summary>
    public DateTimeOffset? LastTransition => ToUtc(ReadyStatus?.LastTransitionTime) ?? CreatedAt;

    /// <summary>Why its container does not run, according to the kubelet; null if it runs or the reason is unknown.</summary>
    public V1ContainerStateWaiting? Waiting => Container?.State?.Waiting;

    /// <summary>Why the pod has no host; null if it has one or the reason is unknown.</summary>
    public string? Unschedulable => Pod?.Status?.Conditions?.FirstOrDefault(condition =>
        condition is { Type: "PodScheduled", Status: "False" })?.Message;

    /// <summary>The memory limit that its container really has, which a LimitRange may have set; null for none.</summary>
    public ResourceQuantity? MemoryLimit =>
        Pod?.Spec?.Containers?.FirstOrDefault(container => container.Name == NodePod.Container)?.Resources?.Limits is { } limits
        && limits.TryGetValue("memory", out var limit)
            ? limit
            : null;

    /// <summary>
    /// When its process last exited, if it ran out of memory: the kernel killed it, or its termination message says so (LastWords).
    /// </summary>
    public DateTimeOffset? RanOutOfMemoryAt => LastExit is { } exit
        && (exit.Reason == "OOMKilled" || exit.Message?.Contains(NodeMemory.LastWords, StringComparison.Ordinal) == true)
            ? ToUtc(exit.FinishedAt) ?? CreatedAt
            : null;

    /// <summary>False once a file system of the cluster has failed to grow.</summary>
    internal bool MayRestartToResize { get; init; }

    /// <summary>Whether its pod has the requirement of <see cref="FirstPlacement"/>, which a new pod would not have.</summary>
    internal bool HasLapsedSpread { get; init; }

    /// <summary>Whether that requirement keeps its pod from a host.</summary>
    internal bool NeedsLooserSpread => HasLapsedSpread && Unschedulable?.Contains("topology spread", StringComparison.Ordinal) == true;

    internal VolumeResize Resize => new(Claim, Pod);

    /// <summary>How its process last ended; null if it has not.</summary>
    internal V1ContainerStateTerminated? LastExit => Container?.State?.Terminated ?? Container?.LastState?.Terminated;

    private V1ContainerStatus? Container =>
        Pod?.Status?.ContainerStatuses?.FirstOrDefault(status => status.Name == NodePod.Container);

    private V1PodCondition? ReadyStatus =>
        Pod?.Status?.Conditions?.FirstOrDefault(condition => condition.Type == ReadyCondition);

    internal static DateTimeOffset? ToUtc(DateTime? time) => time is { } value
        ? new DateTimeOffset(DateTime.SpecifyKind(value, DateTimeKind.Utc))
        : null;
}
