using Paxos.Consensus.Nodes;
using Paxos.Consensus.Reports;
using Paxos.Consensus.Roles;
using Paxos.Serving.Roles;

namespace Paxos.Serving.Health;

/// <summary>
/// Why one of the process's roles (proposer, acceptor, learner or client) is not ready. The node's status and <c>/readyz</c> show it, and
/// gossip sends the condition to the other nodes.
/// </summary>
/// <param name="Condition">The reason in one word.</param>
/// <param name="Reason">The reason in a sentence, for a person.</param>
public sealed record NotReadyReason(NodeCondition Condition, string Reason)
{
    /// <summary>What is gossiped of it.</summary>
    public ReportedCondition Reported { get; private init; } = new(Condition);

    /// <summary>Whether a healthy cluster has this condition for a moment now and then.</summary>
    public bool IsOftenBrief => Condition is NodeCondition.NoLeader or NodeCondition.CatchingUp or NodeCondition.DiskStalled;

    /// <summary>The reason that a role or the acceptor's disk gives; null when the role is ready.</summary>
    public static NotReadyReason? Find(BaseNode role, DiskFacts disk)
    {
        if (role.NotReadyReason is not { Length: > 0 } reason)
        {
            return role is Acceptor && disk.StalledFor is { } time ? DiskStalled(time) : null;
        }

        return (ConditionOf(role), role) switch
        {
            // Sessions run out in a cluster that can only be read, and reads need none.
            (NodeCondition.Starting, Client { Calls.Writes.SucceededAt: not null }) => null,
            (NodeCondition.Starting, Client) => ClientStarting(reason),
            (NodeCondition.NoSpace, _) when disk.SpaceError is { Length: > 0 } error => new(NodeCondition.NoSpace, $"{reason}: {error}"),
            var (condition, _) => new(condition, reason),
        };
    }

    /// <summary>The reason of a client node whose calls fail.</summary>
    public static NotReadyReason NotServing(CallFailure failure) => failure == CallFailure.Writes
        ? new(NodeCondition.NotServing, "writes through this node get no response")
        {
            Reported = new(NodeCondition.NotServing) { IsOfWrites = true },
        }
        : new(NodeCondition.NotServing, "reads through this node get no response");

    /// <summary>The reason of an acceptor whose disk does not respond.</summary>
    public static NotReadyReason DiskStalled(TimeSpan time) => new(
        NodeCondition.DiskStalled,
        $"a disk sync has been running for {(long)time.TotalSeconds} s; this acceptor does not vote until it completes")
    {
        Reported = new(NodeCondition.DiskStalled) { Duration = RoughTime.Of(time) },
    };

    /// <summary>The reason of a process in which only the client role starts.</summary>
    public static NotReadyReason ClientStarting(string reason) =>
        new(NodeCondition.Starting, reason) { Reported = new(NodeCondition.Starting) { IsOfClient = true } };

    // Classifies a role that is known not to be ready; the first match wins. An acceptor's disk is "confirmed" once other acceptors have
    // verified that it was not rolled back, and "quarantined" if it must never vote again.
    private static NodeCondition ConditionOf(BaseNode role) => role switch
    {
        Learner { DivergedReason.Length: > 0 } => NodeCondition.Diverged,
        Acceptor { Disk.QuarantineReason.Length: > 0 } => NodeCondition.Quarantined,
        Acceptor { Disk.IsRemoved: true } => NodeCondition.Removed,

        // The acceptor's disk is new, and waits to be admitted to the existing cluster.
        Acceptor { Disk.IsForeign: true } => NodeCondition.Blank,
        { Configuration: null } => NodeCondition.Forming,
        Acceptor { Disk.IsConfirmed: false } => NodeCondition.Starting,
        Acceptor { HasSpace: false } => NodeCondition.NoSpace,
        Learner { StartWait: not null } => NodeCondition.Starting,
        Client { LearnerName.Length: 0 } => NodeCondition.CatchingUp,
        Learner { Leader.Length: > 0 } => NodeCondition.CatchingUp,
        Client { Leader.Length: > 0 } => NodeCondition.Starting,
        _ => NodeCondition.NoLeader,
    };
}

/// <summary>What the host knows about its acceptor's disk.</summary>
/// <param name="StalledFor">For how long a sync has been running, if that is too long.</param>
public readonly record struct DiskFacts(TimeSpan? StalledFor, string? SpaceError = null);
