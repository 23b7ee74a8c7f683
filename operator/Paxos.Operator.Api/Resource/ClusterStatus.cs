using System.Collections.Immutable;
using Paxos.Operator.Api.Schema;

namespace Paxos.Operator.Api.Resource;

/// <summary>
/// The status of a cluster. Each reconciliation reads it again from the nodes and from Kubernetes, except for what is written once
/// (<see cref="ClusterId"/>, <see cref="Initialized"/>, <see cref="Restore"/>), what <see cref="Backup"/> last knew, the transition
/// times of the conditions, <see cref="MemberStatus.SilentSince"/> and <see cref="MemberStatus.UnreadySince"/>.
/// </summary>
public sealed record ClusterStatus
{
    [Field("The generation of the spec that the operator has seen; -1 before it has seen any.")]
    public long ObservedGeneration { get; init; } = -1;

    [Field("Which operator keeps this cluster. Another one that sees the resource leaves the cluster alone.")]
    public string? KeptBy { get; init; }

    [Field("The state in one word, for people; programs read conditions.")]
    public string? Phase { get; init; }

    [Field("The id that the acceptors gave the cluster when they formed it: 16 hexadecimal digits. Written once.")]
    public string? ClusterId { get; init; }

    [Field("The timeline that the cluster writes in its archive: 8 hexadecimal digits. For nodes from 0.6.0 on.")]
    public string? Timeline { get; init; }

    [Field("What can be restored from the archive. Absent without spec.backup.")]
    public BackupStatus? Backup { get; init; }

    [Field("What this cluster was restored from, or that spec.bootstrap was ignored. Absent if it never had spec.bootstrap.")]
    public RestoreStatus? Restore { get; init; }

    [Field("Whether the acceptors have formed the cluster. From then on an empty disk only joins it, and never forms another.")]
    public bool? Initialized { get; init; }

    [Field("The epoch of the acceptors' configuration.")]
    public long? Epoch { get; init; }

    [Field("The leading proposer. Absent while none is known.")]
    public LeaderStatus? Leader { get; init; }

    [Field("The version that runs and the one that is wanted.")]
    public VersionStatus? Version { get; init; }

    [Field("The acceptors.")]
    public AcceptorsStatus? Acceptors { get; init; }

    [Field("The proposers.")]
    public RoleStatus? Proposers { get; init; }

    [Field("The learners; the scale subresource reads them.")]
    public LearnersStatus? Learners { get; init; }

    [Field("The client nodes.")]
    public RoleStatus? Clients { get; init; }

    [Field("Every node that is wanted or there, by its name.", Key = "id", ItemsMax = 150)]
    public IReadOnlyList<MemberStatus> Members { get; init; } = [];

    [Field("How many nodes have the wanted template, and why others are replaced. Absent when all have it.")]
    public RolloutStatus? Rollout { get; init; }

    [Field("The nodes' health summary: whether the cluster serves, and what hinders it. Absent while no node responds.")]
    public string? Service { get; init; }

    [Field("Where applications reach the cluster.")]
    public EndpointsStatus? Endpoints { get; init; }

    [Field("Ready, QuorumAvailable and Degraded always; CertificatesValid with TLS; BackupHealthy and BackupVerified with an archive; "
        + "BackupNotRestored, BootstrapIgnored, Reconciling, Stalled, Paused and Advice only while true.", Key = "type", ItemsMax = 16)]
    public IReadOnlyList<StatusCondition> Conditions { get; init; } = [];
}

public sealed record LeaderStatus
{
    [Field("The node's name.")]
    public string Name { get; init; } = "";

    [Field("The ballot that it leads at: epoch, round and owner.")]
    public string Ballot { get; init; } = "";
}

public sealed record VersionStatus
{
    [Field("The version that every node has; absent while they differ.")]
    public string? Current { get; init; }

    [Field("The version that the spec wants.")]
    public string Target { get; init; } = "";
}

public record RoleStatus
{
    [Field("How many are wanted.")]
    public int Desired { get; init; }

    [Field("How many pods are there.")]
    public int Current { get; init; }

    [Field("How many do their role's work, by their pod's probe and their own word.")]
    public int Ready { get; init; }

    [Field("How many have the wanted template.")]
    public int Updated { get; init; }

    [Field("Ready and wanted, such as 3/3.")]
    public string Summary { get; init; } = "";
}

public sealed record AcceptorsStatus : RoleStatus
{
    [Field("How many vote: their pod runs and their disk is of this cluster.")]
    public int Voting { get; init; }

    [Field("The largest size that is claimed for a disk of theirs: spec.acceptors.storage.size can be taken back to it.", LengthMax = 32)]
    public string? Claimed { get; init; }

    [Field("How many hosts may fail before those that vote are no majority.")]
    public int FaultTolerance { get; init; }

    [Field("The change of the acceptors that is under way or waits; absent when there is none.")]
    public AcceptorChangeStatus? Change { get; init; }

    [Field("Claims of former acceptors, which the cluster does not need and a person may delete; the first 32.", ItemsMax = 32)]
    public IReadOnlyList<string>? RetiredClaims { get; init; }
}

/// <summary>The progress of a change of the acceptors.</summary>
public sealed record AcceptorChangeStatus
{
    [Field("Preparing until the leader is asked; then Proposed, Decided, Switched, Started and Complete.")]
    public string Phase { get; init; } = "";

    [Field("The acceptors afterwards.", ItemsMax = 64)]
    public IReadOnlyList<string> Target { get; init; } = [];

    [Field("What it waits for; absent when nothing hinders it.")]
    public string? Waiting { get; init; }
}

public sealed record LearnersStatus : RoleStatus
{
    [Field("How many slots the last of the ready ones is behind; absent while unknown.")]
    public long? LagMax { get; init; }

    [Field("The largest size that is claimed for a disk of theirs: spec.learners.storage.size can be taken back to it.", LengthMax = 32)]
    public string? Claimed { get; init; }

    [Field("Claims of former learners, which the cluster does not need and a person may delete; the first 32.", ItemsMax = 32)]
    public IReadOnlyList<string>? RetiredClaims { get; init; }

    [Field("The labels of their pods, for the scale subresource.")]
    public string Selector { get; init; } = "";
}

/// <summary>A node, from its pod and from the status that it reports.</summary>
public sealed record MemberStatus
{
    [Field("The node's name, such as acceptor1.")]
    [Required]
    public string Id { get; init; } = "";

    [Field("The node's role. In the layout Combined it is acceptor, and the node has the other roles too.")]
    public string Role { get; init; } = "";

    [Field("The pod's name.")]
    public string Pod { get; init; } = "";

    [Field("The Kubernetes node that the pod is on; absent before it has one.")]
    public string? Node { get; init; }

    [Field("The claim of its disk; absent where it has none.")]
    public string? Claim { get; init; }

    [Field("The uid of the claim. Another one under the same name is another disk.")]
    public string? ClaimUid { get; init; }

    [Field("The identity that the node has on its disk; absent where it has none or is not heard.")]
    public string? DiskId { get; init; }

    [Field("What the node says of itself, such as Ready or CatchingUp; what its pod says where it is not heard.")]
    public string State { get; init; } = "";

    [Field("What it waits for; absent when nothing hinders it.")]
    public string? Reason { get; init; }

    [Field("Whether it does its role's work.")]
    public bool Ready { get; init; }

    [Field("Whether its pod has the wanted template.")]
    public bool Updated { get; init; }

    [Field("The program's version; absent while it is not heard.")]
    public string? Version { get; init; }

    [Field("How many chosen slots it has not applied yet; only learners.")]
    public long? Lag { get; init; }

    [Field("Since when an acceptor's host seems lost; spec.acceptors.onDataLoss.nodeLossDelay counts from then.")]
    public DateTimeOffset? SilentSince { get; init; }

    [Field("Since when it is not ready or does not respond to the operator, although its pod is ready.")]
    public DateTimeOffset? UnreadySince { get; init; }
}

/// <summary>The progress of a rolling update.</summary>
public sealed record RolloutStatus
{
    [Field("How many nodes have the wanted template.")]
    public int Updated { get; init; }

    [Field("How many nodes there are.")]
    public int Total { get; init; }

    [Field("Why the others are to be replaced.", ItemsMax = 8)]
    public IReadOnlyList<string> Reasons { get; init; } = ImmutableArray<string>.Empty;

    [Field("What it waits for; absent when nothing hinders it.")]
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
    [Field("What it is about.")]
    [Required]
    public string Type { get; init; } = "";

    [Field("Whether it is so.", Values = ["True", "False", "Unknown"])]
    [Required]
    public string Status { get; init; } = "";

    [Field("Why, in one word for programs.")]
    public string Reason { get; init; } = "";

    [Field("Why, for people, with the next step where one is needed.")]
    public string Message { get; init; } = "";

    [Field("The generation of the spec that it was found for.")]
    public long ObservedGeneration { get; init; }

    [Field("When its status changed last.")]
    public DateTimeOffset LastTransitionTime { get; init; }
}
