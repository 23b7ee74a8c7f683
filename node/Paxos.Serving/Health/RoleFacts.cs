using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Reports;
using Paxos.Consensus.Roles;
using Paxos.Consensus.Starting;
using Paxos.Serving.Roles;
using Paxos.Store;

namespace Paxos.Serving.Health;

/// <summary>
/// The combined state of the roles in one process (proposer, acceptor, learner, client), from which its host builds the node's
/// status and gossip. In Raft's terms, a slot is a log index, a ballot a term, chosen means committed, and a configuration is the set of
/// voters.
/// </summary>
/// <param name="Configuration">The newest configuration that one of them knows; null while none has one.</param>
/// <param name="Leader">The leader's name; empty while none is known.</param>
/// <param name="Ballot">The highest ballot that any of them knows.</param>
/// <param name="ChosenTo">Slots up to it are chosen.</param>
/// <param name="AppliedTo">The last slot that the learner applied; null without a learner.</param>
/// <param name="Progress">The slot to gossip: the last applied, else the last voted in, else the last chosen.</param>
/// <param name="Causes">Why roles are not ready, the most telling first.</param>
/// <param name="Notice">What a person should know of a leader that is ready, or empty.</param>
/// <param name="IsSwitching">See <see cref="HealthReport.IsSwitchingEpoch"/>.</param>
/// <param name="Alarms">The store's alarms; none without a learner.</param>
public sealed record RoleFacts(
    Configuration? Configuration,
    string Leader,
    Ballot Ballot,
    Slot ChosenTo,
    Slot? AppliedTo,
    Slot Progress,
    IReadOnlyList<NotReadyReason> Causes,
    string Notice,
    bool IsSwitching,
    IReadOnlyList<AlarmKind> Alarms)
{
    /// <summary>Whether the store is larger than the learner's memory holds.</summary>
    public bool ExceedsMemory { get; init; }

    /// <inheritdoc cref="HealthReport.IsTrimBlocked"/>
    public bool IsTrimBlocked { get; init; }

    /// <inheritdoc cref="HealthReport.TrimCopies"/>
    public int? TrimCopies { get; init; }

    /// <inheritdoc cref="HealthReport.IsLearnerBusy"/>
    public bool IsLearnerBusy { get; init; }

    /// <inheritdoc cref="HealthReport.StartWait"/>
    public StartDecision? StartWait { get; init; }

    /// <summary>Reads the roles; only the owner of the event loop may call it.</summary>
    public static RoleFacts FromRoles(IReadOnlyList<BaseNode> nodes, DiskFacts disk, long storeCapacityBytes)
    {
        var proposer = nodes.OfType<Proposer>().FirstOrDefault();
        var acceptor = nodes.OfType<Acceptor>().FirstOrDefault();
        var learner = nodes.OfType<Learner>().FirstOrDefault();
        var client = nodes.OfType<Client>().FirstOrDefault();
        var change = proposer?.Acceptors;
        var leaders = new[] { proposer?.Leader, client?.Leader, learner?.Leader, acceptor?.Leader };
        var chosenTo = Slot.Max(
            Slot.Max(proposer?.ChosenTo ?? Slot.None, acceptor?.ChosenTo ?? Slot.None), learner?.KnownChosenTo ?? Slot.None);
        var alarms = learner?.Store.Read(new StatisticsOperation()) is StatisticsResult statistics
            ? statistics.Alarms.Select(alarm => alarm.Kind).Distinct().ToList()
            : [];

        // NoLeader sorts last, because it is usually only a symptom of a problem on other nodes or of another reason in this list.
        var reasons = nodes
            .Select(node => NotReadyReason.Find(node, disk))
            .OfType<NotReadyReason>()
            .OrderBy(reason => reason.Condition == NodeCondition.NoLeader)
            .ToList();
        var leader = leaders.FirstOrDefault(name => !string.IsNullOrEmpty(name)) ?? string.Empty;
        return new RoleFacts(
            nodes.Select(node => node.Configuration).MaxBy(configuration => configuration?.Epoch),
            leader,
            Ballot.Max(
                Ballot.Max(proposer?.HighestBallot ?? Ballot.Zero, acceptor?.Promised ?? Ballot.Zero),
                learner?.LeaderBallot ?? Ballot.Zero),
            chosenTo,
            learner?.AppliedTo,
            learner?.AppliedTo ?? acceptor?.HighestVote ?? proposer?.ChosenTo ?? Slot.None,
            reasons,
            LeaderNotice(proposer, change),
            IsSwitching: leader == proposer?.Id.Name && change is not { Phase: >= ChangePhase.Started },
            alarms)
        {
            ExceedsMemory = learner?.Store.IndexBytes > storeCapacityBytes,
            StartWait = acceptor?.Disk.StartWait ?? learner?.StartWait,
            IsTrimBlocked = proposer is { TrimWaitsFor.Length: > 0 },
            TrimCopies = proposer?.TrimCopies < proposer?.Configuration?.DisksToLose + 1 ? proposer!.TrimCopies : null,
            IsLearnerBusy = learner is { Context.LocalRoles.IsLearnerBusy: true },
        };
    }

    // A notice from a ready leader: what blocks log trimming (so the acceptors' disks fill), or what a reconfiguration waits for.
    private static string LeaderNotice(Proposer? proposer, AcceptorsReport? change) => change switch
    {
        _ when proposer is { TrimWaitsFor.Length: > 0 } => $"trim blocked by {proposer.TrimWaitsFor}",
        { Phase: ChangePhase.Complete } => change.WaitsFor,
        { Phase: not ChangePhase.Recovering } => $"the acceptors are being changed: {change.WaitsFor}",
        _ => string.Empty,
    };
}
