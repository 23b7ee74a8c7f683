using Paxos.Node.EventLoop;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Health;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Roles;
using Paxos.Protocol.Store;

namespace Paxos.Node.Observability.Reporting;

/// <summary>
/// The combined state of the roles in one process (proposer, acceptor, learner, client), from which <c>StatusReporter</c> builds the node's
/// status and gossip. In Raft's terms, a slot is a log index, a ballot a term, chosen means committed, and a configuration is the set of
/// voters.
/// </summary>
/// <param name="Configuration">The newest configuration that one of them knows; null while none has one.</param>
/// <param name="Leader">The leader's name; empty while none is known.</param>
/// <param name="Ballot">The highest ballot that any of them knows.</param>
/// <param name="ChosenTo">Slots up to it are chosen.</param>
/// <param name="AppliedTo">The last slot that the learner applied; null without a learner.</param>
/// <param name="Progress">The slot to gossip: the last applied, else the last voted in, else the last chosen.</param>
/// <param name="Condition">The condition of the role that is least ready.</param>
/// <param name="Reason">Why a role is not ready; if all are, a notice for a person, or empty.</param>
/// <param name="ReportedConditions">What gossip spreads about the process; the condition comes first.</param>
/// <param name="Alarms">The store's alarms; none without a learner.</param>
internal sealed record RoleFacts(
    Configuration? Configuration,
    string Leader,
    Ballot Ballot,
    Slot ChosenTo,
    Slot? AppliedTo,
    Slot Progress,
    NodeCondition Condition,
    string Reason,
    IReadOnlyList<ReportedCondition> ReportedConditions,
    IReadOnlyList<AlarmKind> Alarms)
{
    /// <summary>Reads the roles; only the owner of the event loop may call it.</summary>
    public static RoleFacts FromRoles(IReadOnlyList<HostedRole> roles, long storeCapacityBytes)
    {
        var nodes = roles.Select(hosted => hosted.Role).ToList();
        var proposer = nodes.OfType<Proposer>().FirstOrDefault();
        var acceptor = nodes.OfType<Acceptor>().FirstOrDefault();
        var learner = nodes.OfType<Learner>().FirstOrDefault();
        var client = nodes.OfType<Client>().FirstOrDefault();
        var leaders = new[] { proposer?.Leader, client?.Leader, learner?.Leader, acceptor?.Leader };
        var chosenTo = Slot.Max(
            Slot.Max(proposer?.ChosenTo ?? Slot.None, acceptor?.ChosenTo ?? Slot.None), learner?.KnownChosenTo ?? Slot.None);
        var alarms = learner?.Store.Read(new StatisticsOperation()) is StatisticsResult statistics
            ? statistics.Alarms.Select(alarm => alarm.Kind).Distinct().ToList()
            : [];

        // NoLeader sorts last, because it is usually only a symptom of a problem on other nodes or of another reason in this list.
        var reasons = roles
            .Select(NotReadyReason.Find)
            .OfType<NotReadyReason>()
            .OrderBy(reason => reason.Condition == NodeCondition.NoLeader)
            .ToList();
        return new RoleFacts(
            nodes.Select(node => node.Configuration).MaxBy(configuration => configuration?.Epoch),
            leaders.FirstOrDefault(leader => !string.IsNullOrEmpty(leader)) ?? string.Empty,
            Ballot.Max(
                Ballot.Max(proposer?.HighestBallot ?? Ballot.Zero, acceptor?.Promised ?? Ballot.Zero),
                learner?.LeaderBallot ?? Ballot.Zero),
            chosenTo,
            learner?.AppliedTo,
            learner?.AppliedTo ?? acceptor?.HighestVote ?? proposer?.ChosenTo ?? Slot.None,
            reasons.Count == 0 ? NodeCondition.Ready : reasons[0].Condition,
            reasons.Count == 0 ? LeaderNotice(proposer) : reasons[0].Reason,
            [.. reasons.Select(reason => new ReportedCondition(reason.Condition.ToString(), reason.Detail)),
                .. Notices(proposer, alarms, exceedsMemory: learner?.Store.IndexBytes > storeCapacityBytes)],
            alarms);
    }

    // Conditions that keep no role of this process from its work, but that the other nodes should know.
    private static IEnumerable<ReportedCondition> Notices(Proposer? proposer, IReadOnlyList<AlarmKind> alarms, bool exceedsMemory)
    {
        foreach (var alarm in alarms)
        {
            yield return alarm == AlarmKind.StoreFull
                ? new ReportedCondition(ReportedCondition.StoreFull, exceedsMemory ? CapacityText.BeyondMemory : "")
                : new ReportedCondition(ReportedCondition.StoreCorrupt);
        }

        if (proposer is { TrimWaitsFor.Length: > 0 })
        {
            yield return new ReportedCondition(ReportedCondition.TrimBlocked);
        }
    }

    // A notice from a ready leader: what blocks log trimming (so the acceptors' disks fill), or what a reconfiguration waits for.
    private static string LeaderNotice(Proposer? proposer) => proposer switch
    {
        { TrimWaitsFor.Length: > 0 } => $"trim blocked by {proposer.TrimWaitsFor}",
        { Acceptors: { Phase: ChangePhase.Complete } report } => report.WaitsFor,
        { Acceptors: { Phase: not ChangePhase.Recovering } report } => $"the acceptors are being changed: {report.WaitsFor}",
        _ => string.Empty,
    };
}
