using Paxos.Node.EventLoop;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Health;
using Paxos.Protocol;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Roles;

namespace Paxos.Node.Observability.Reporting;

/// <summary>
/// Why one of the process's roles (proposer, acceptor, learner or client) is not ready. The node's status and <c>/readyz</c> show it, and
/// gossip sends the condition to the other nodes.
/// </summary>
/// <param name="Condition">The reason in one word.</param>
/// <param name="Reason">The reason in a sentence, for a person.</param>
/// <param name="Detail">Extra text that is gossiped with the condition; usually empty.</param>
internal sealed record NotReadyReason(NodeCondition Condition, string Reason, string Detail = "")
{
    /// <summary>The reason that a role or its disk gives; null when the role is ready.</summary>
    public static NotReadyReason? Find(HostedRole hosted)
    {
        var role = hosted.Role;
        if (role.NotReadyReason.Length > 0)
        {
            var condition = ConditionOf(role);
            var isClientStarting = condition == NodeCondition.Starting && role is Client;
            var cause = condition == NodeCondition.NoSpace ? hosted.Disk?.Statistics.SpaceError : null;
            return new NotReadyReason(
                condition,
                string.IsNullOrEmpty(cause) ? role.NotReadyReason : $"{role.NotReadyReason}: {cause}",
                isClientStarting ? NodeOptions.NameOf(Role.Client) : "");
        }

        return role is Acceptor && hosted.Disk is { Statistics.SyncInFlight: var time } disk && time >= disk.StalledAfter
            ? DiskStalled(time)
            : null;
    }

    /// <summary>The reason of an acceptor whose disk does not respond.</summary>
    public static NotReadyReason DiskStalled(TimeSpan time) => new(
        NodeCondition.DiskStalled,
        $"a disk sync has been running for {(long)time.TotalSeconds} s; this acceptor does not vote until it completes",
        ReportedCondition.FormatRoundedDown(time));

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
        Client { LearnerName.Length: 0 } => NodeCondition.CatchingUp,
        Learner { Leader.Length: > 0 } => NodeCondition.CatchingUp,
        Client { Leader.Length: > 0 } => NodeCondition.Starting,
        _ => NodeCondition.NoLeader,
    };
}
