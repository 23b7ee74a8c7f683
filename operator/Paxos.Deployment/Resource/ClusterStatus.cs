using System.Collections.Immutable;
using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>
/// The status of a PaxosCluster. Each reconciliation rebuilds it from the nodes and from Kubernetes. Only these values carry over: those
/// that are written once (<see cref="ClusterId"/>, <see cref="Initialized"/>, <see cref="Defaults"/>, <see cref="Restore"/>), the last
/// known <see cref="Security"/>, <see cref="Backup"/> and <see cref="Replica"/>, the highest <see cref="ClusterVersion"/>, the conditions'
/// transition times, <see cref="FailingSince"/>, <see cref="MemberStatus.SilentSince"/> and <see cref="MemberStatus.UnreadySince"/>.
/// </summary>
public sealed record ClusterStatus
{
    [Field("The generation of the spec that the operator has seen; -1 before it has seen any.")]
    public long ObservedGeneration { get; init; } = -1;

    [Field("The operator installation that manages this cluster. Other installations do not change it.")]
    public string? KeptBy { get; init; }

    [Field("The cluster's state in one word, for display. Programs should read status.conditions.")]
    public string? Phase { get; init; }

    [Field("The cluster ID, 16 hexadecimal digits. It is set once, when the cluster forms.")]
    public string? ClusterId { get; init; }

    [Field("The ID of the backup archive's current timeline (history branch): 8 hexadecimal digits.")]
    public string? Timeline { get; init; }

    [Field("What can be restored from the archive. Absent without spec.backup.")]
    public BackupStatus? Backup { get; init; }

    [Field("What this cluster was restored from, or that spec.bootstrap was ignored. Absent if it never had spec.bootstrap.")]
    public RestoreStatus? Restore { get; init; }

    [Field("The ways back from a lost majority of the acceptors, or the progress of kubectl paxos recover.")]
    public RecoveryStatus? Recovery { get; init; }

    [Field("The state of replication from another cluster. Present with spec.replicaOf, and on both clusters of a pair.")]
    public ReplicationStatus? Replica { get; init; }

    [Field("The other cluster of the pair, if it is a PaxosCluster that the operator sees.")]
    public PartnerStatus? Partner { get; init; }

    [Field("Whether the cluster has been bootstrapped. After that, an acceptor with an empty disk can only join it, and never forms a new "
        + "cluster.")]
    public bool? Initialized { get; init; }

    [Field("The version number of the set of acceptors (voting members). It increases with each membership change.")]
    public long? Epoch { get; init; }

    [Field("The leading proposer. Absent while none is known.")]
    public LeaderStatus? Leader { get; init; }

    [Field("The running and the desired version.")]
    public VersionStatus? Version { get; init; }

    [Field("The highest cluster version that a node has reported, such as 0.8. The operator refuses a spec.version below it.")]
    public string? ClusterVersion { get; init; }

    [Field("The version whose defaults the cluster was founded with, and keeps: 0.9, or 0.1 for any earlier one.")]
    public string? Defaults { get; init; }

    [Field("The TLS and the authentication that the cluster has, and keeps while the spec leaves them out.")]
    public SecurityStatus? Security { get; init; }

    [Field("The acceptors.")]
    public AcceptorsStatus? Acceptors { get; init; }

    [Field("The proposers.")]
    public RoleStatus? Proposers { get; init; }

    [Field("The learners' status, which the scale subresource also uses.")]
    public LearnersStatus? Learners { get; init; }

    [Field("The client nodes.")]
    public RoleStatus? Clients { get; init; }

    [Field("All desired or existing nodes, by name.", Key = "id", ItemsMax = 150)]
    public IReadOnlyList<MemberStatus> Members { get; init; } = [];

    [Field("The progress and reasons of a rolling update. Absent when all nodes are up to date.")]
    public RolloutStatus? Rollout { get; init; }

    [Field("What the last reconciliation asked the nodes to change: spec.auth, spec.quotas, or the pod that is to give up the leadership. "
        + "Absent if an action failed.")]
    public string? RequestedStep { get; init; }

    [Field("Since when an action has failed in every reconciliation. Absent if none failed in the last one.")]
    public DateTimeOffset? FailingSince { get; init; }

    [Field("The nodes' health summary: whether the cluster serves requests, and any problems. Absent while no node responds.")]
    public string? Service { get; init; }

    [Field("The endpoints for applications.")]
    public EndpointsStatus? Endpoints { get; init; }

    [Field(
        "The cluster's conditions. Ready, QuorumAvailable and Degraded are always present. TLS adds CertificatesValid, and a backup "
        + "archive adds BackupHealthy and BackupVerified. BackupNotRestored, BootstrapIgnored, Reconciling, Stalled, Paused and Advice (a "
        + "warning) appear only while true. A replica has ReplicaHealthy, and spec.replicaOf.promote adds Promoted.",
        Key = "type", ItemsMax = 16)]
    public IReadOnlyList<StatusCondition> Conditions { get; init; } = [];
}

public sealed record SecurityStatus
{
    [Field("The source of the certificates; None without TLS.", LengthMax = 16)]
    public string Tls { get; init; } = "";

    [Field("Whether callers must log in. If not, everybody who reaches the cluster can read and write all keys.")]
    public bool Users { get; init; }

    [Field("What applies while spec.tls or spec.auth is left out, as JSON. The claims have a copy.")]
    public string Record { get; init; } = "";
}

public sealed record LeaderStatus
{
    [Field("The node's name.")]
    public string Name { get; init; } = "";

    [Field(
        "The leader's ballot (comparable to a Raft term). It consists of the membership version (epoch), the election round and the "
        + "proposer that owns it.")]
    public string Ballot { get; init; } = "";
}

public sealed record VersionStatus
{
    [Field("The version that every node has; absent while they differ.")]
    public string? Current { get; init; }

    [Field("The version in the spec.")]
    public string Target { get; init; } = "";
}

public record RoleStatus
{
    [Field("The desired number of nodes.")]
    public int Desired { get; init; }

    [Field("The number of existing pods.")]
    public int Current { get; init; }

    [Field("The number of nodes that pass their readiness probe and report themselves ready.")]
    public int Ready { get; init; }

    [Field("The number of nodes with the current pod template.")]
    public int Updated { get; init; }

    [Field("Ready and desired nodes, such as 3/3.")]
    public string Summary { get; init; } = "";
}

public sealed record AcceptorsStatus : RoleStatus
{
    [Field("The number of voting acceptors: their pod is running and their disk belongs to this cluster.")]
    public int Voting { get; init; }

    [Field("The size that the acceptors' largest PersistentVolumeClaim requests.", LengthMax = 32)]
    public string? Claimed { get; init; }

    [Field("The size that all volumes of the acceptors have reached. spec.acceptors.storage.size can be lowered to it.", LengthMax = 32)]
    public string? Granted { get; init; }

    [Field("How many hosts can fail without losing the quorum.")]
    public int FaultTolerance { get; init; }

    [Field("The acceptor membership change that is pending or in progress, if any.")]
    public AcceptorChangeStatus? Change { get; init; }

    [Field(
        "Unused PersistentVolumeClaims of removed acceptors, which you can delete. At most 32 are listed.",
        ItemsMax = 32)]
    public IReadOnlyList<string>? RetiredClaims { get; init; }
}

/// <summary>The progress of a membership change.</summary>
public sealed record AcceptorChangeStatus
{
    [Field(
        "The membership change's phase, in order: Preparing (not yet sent to the leader), Proposed, Decided (committed to the log), "
        + "Switched (the new acceptors vote), Started (elections no longer need the old acceptors) and Complete (their disks are no "
        + "longer needed).")]
    public string Phase { get; init; } = "";

    [Field("The acceptors after the change.", ItemsMax = 64)]
    public IReadOnlyList<string> Target { get; init; } = [];

    [Field("What the membership change is waiting for, if anything.")]
    public string? Waiting { get; init; }
}

public sealed record LearnersStatus : RoleStatus
{
    [Field("How many log entries the slowest ready learner lags behind; absent while unknown.")]
    public long? LagMax { get; init; }

    [Field("The size that the learners' largest PersistentVolumeClaim requests.", LengthMax = 32)]
    public string? Claimed { get; init; }

    [Field("The size that all volumes of the learners have reached. spec.learners.storage.size can be lowered to it.", LengthMax = 32)]
    public string? Granted { get; init; }

    [Field(
        "Unused PersistentVolumeClaims of removed learners, which you can delete. At most 32 are listed.",
        ItemsMax = 32)]
    public IReadOnlyList<string>? RetiredClaims { get; init; }

    [Field("The label selector of the learner pods, for the scale subresource.")]
    public string Selector { get; init; } = "";
}

/// <summary>A node, from its pod and from the status that it reports.</summary>
public sealed record MemberStatus
{
    [Field("The node's name, such as acceptor1.")]
    [Required]
    public string Id { get; init; } = "";

    [Field("The node's role. In the Combined layout it is acceptor, and the node has the other roles too.")]
    public string Role { get; init; } = "";

    [Field("The pod's name.")]
    public string Pod { get; init; } = "";

    [Field("The Kubernetes node that runs the pod; absent until it is scheduled.")]
    public string? Node { get; init; }

    [Field("The node's PersistentVolumeClaim, if it has one.")]
    public string? Claim { get; init; }

    [Field("The claim's UID, which reveals a claim that was recreated under the same name.")]
    public string? ClaimUid { get; init; }

    [Field("The ID stored on the node's disk; absent if the node has no disk or does not respond.")]
    public string? DiskId { get; init; }

    [Field("The state that the node reports, such as Ready or CatchingUp, or the pod's state if the node does not respond.")]
    public string State { get; init; } = "";

    [Field("Why the node is not ready; absent if it is ready or does not respond.")]
    public string? Reason { get; init; }

    [Field("Whether the node is ready.")]
    public bool Ready { get; init; }

    [Field("Whether the node's pod has the current template.")]
    public bool Updated { get; init; }

    [Field("The node's version; absent while it does not respond.")]
    public string? Version { get; init; }

    [Field("How many committed log entries the node has not applied yet. Learners only.")]
    public long? Lag { get; init; }

    [Field(
        "When the acceptor's host first appeared to be lost. The wait before the acceptor is replaced "
        + "(spec.acceptors.onDataLoss.nodeLossDelay) counts from this time.")]
    public DateTimeOffset? SilentSince { get; init; }

    [Field("When the node became unready or stopped responding to the operator, although its pod is Ready.")]
    public DateTimeOffset? UnreadySince { get; init; }

    [Field("True from when a rolling update stops the node until it is ready again. The update does not continue meanwhile.")]
    public bool? Restarting { get; init; }
}

/// <summary>The progress of a rolling update.</summary>
public sealed record RolloutStatus
{
    [Field("The number of nodes with the current pod template.")]
    public int Updated { get; init; }

    [Field("The total number of nodes.")]
    public int Total { get; init; }

    [Field("Why the outdated pods must be replaced.", ItemsMax = 8)]
    public IReadOnlyList<string> Reasons { get; init; } = ImmutableArray<string>.Empty;

    [Field("What the rolling update is waiting for, if anything.")]
    public string? Waiting { get; init; }
}

public sealed record EndpointsStatus
{
    [Field("Host and port for applications in Kubernetes.")]
    public string Client { get; init; } = "";
}

/// <summary>A condition, as in other resources of Kubernetes.</summary>
public sealed record StatusCondition
{
    [Field("The type of the condition.")]
    [Required]
    public string Type { get; init; } = "";

    [Field("The status of the condition.", Values = ["True", "False", "Unknown"])]
    [Required]
    public string Status { get; init; } = "";

    [Field("A machine-readable reason in CamelCase.")]
    public string Reason { get; init; } = "";

    [Field("A human-readable explanation, with the next step if one is needed.")]
    public string Message { get; init; } = "";

    [Field("The metadata.generation that the condition is based on.")]
    public long ObservedGeneration { get; init; }

    [Field("When the condition's status last changed.")]
    public DateTimeOffset LastTransitionTime { get; init; }
}
