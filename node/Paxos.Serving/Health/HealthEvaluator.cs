using Paxos.Consensus.Gossip;
using Paxos.Consensus.Reports;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Serving.Routing;
using Paxos.Store;
using Paxos.Store.Capacity;

namespace Paxos.Serving.Health;

/// <summary>
/// Computes the one-line health summary, which says whether the cluster is available ("serves"). The cluster needs a quorum of acceptors
/// (voters), and one each of proposer (possible leader), learner (replica of the store) and client node (API server). The checks go from
/// worst to best: unavailable, read-only, available with warnings. The known causes come from gossip and may be stale or incomplete, so
/// the evidence of calls overrules them both ways. The consensus protocol never uses the result.
/// </summary>
public static class HealthEvaluator
{
    /// <summary>What the alarm CORRUPT means for the cluster, and how to clear it.</summary>
    public const string CorruptSentence = "does not serve: the alarm CORRUPT is active; if a restored folder is being loaded, "
        + "wait for the load to clear it; otherwise compare the learners with paxosctl endpoint hashkv before you disarm it";

    /// <summary>The cluster's health; a pure function.</summary>
    /// <param name="causes">The result of <see cref="FindCauses"/>, if the caller has it.</param>
    internal static ClusterHealth Evaluate(ClusterFacts facts, ClusterHealth? causes = null)
    {
        var health = causes ?? FindCauses(facts);
        var links = Problem.FindLinks(facts).Select(link => link.Text).ToList();
        var (failure, place) = FindFailure(facts);
        var explanation = health.State == ClusterHealthState.ReadsOnly ? [health.Explanation] : links;
        if (explanation.Count == 0 && facts.FindReporters(NodeCondition.NoLeader).Any(member => member.Name == place))
        {
            explanation = [$"the leader does not reach {place}, so check its network"];
        }

        var noCause = SlowMembers.DescribeBacklog(facts).Any() ? "" : ", and no cause is known";
        var causeText = explanation.Count > 0 ? $"; {string.Join("; ", explanation)}" : noCause;
        return (health.State, failure) switch
        {
            (ClusterHealthState.DoesNotServe, _) => health.With(links),
            _ when facts.Refusal is { } refusal => Down(refusal).With(explanation),
            (_, CallFailure.LinearizableReads) => WithSlowness(Down($"reads through {place} fail{causeText}"), facts),
            (_, CallFailure.Writes) when !health.ExplainsFailingWrites => WithSlowness(
                new(ClusterHealthState.ReadsOnly, 0, $"serves reads only: writes through {place} fail{causeText}"), facts),
            (ClusterHealthState.ReadsOnly, _) => health.With(links),
            _ => WithSlowness(WithDiskWarning(health, facts), facts).With(DescribeCopies(facts)).With(ListWarnings(facts)),
        };
    }

    /// <summary>The health as far as known causes explain it, without those that successful calls disprove.</summary>
    internal static ClusterHealth FindCauses(ClusterFacts facts)
    {
        if (facts.Obstacle is { } obstacle)
        {
            return Down(obstacle);
        }

        // A former learner stops only a cluster that has no data.
        var waits = facts.Mode == ClusterMode.Waiting || facts.FindReporters(health => health.RestoreMode == ClusterMode.Waiting).Any()
            || facts.Acceptors.All(name => facts.FindReporters(NodeCondition.Forming).Any(member => member.Name == name));
        if (waits && facts.StartWait is { } reason)
        {
            return Down(reason);
        }

        // The acceptors come first. A role's Spare is how many more of its nodes may fail; it is negative if too few work.
        var roles = RoleAvailability.ForAllRoles(facts).Select(role => role.CountAsWorkingIfNeeded(NodeCondition.NotServing)).ToList();

        // A leader steps down without a quorum. So if there is a leader, a quorum has started, even if gossip still says "Starting".
        roles[0] = facts.HasLeader ? roles[0].CountAsWorkingIfNeeded(NodeCondition.Starting) : roles[0];
        var acceptors = roles[0];

        // An acceptor with a full disk still promises, so a leader can be elected and can confirm reads. An acceptor with a stalled disk
        // only keeps the promises that it has made: an existing leader continues, and no other can be elected.
        var rolesForReads = roles
            .Select(role => role.CountAsWorking(NodeCondition.NoSpace))
            .Select(role => facts.HasLeader ? role.CountAsWorking(NodeCondition.DiskStalled) : role)
            .ToList();
        if (facts.Evidence?.Reads != CallOutcome.Succeeds && rolesForReads.Find(role => role.Spare < 0) is { } unavailableRole)
        {
            return Down(ExplainMissingRole(facts, unavailableRole));
        }

        if (facts.HasAlarm(AlarmKind.Corrupt))
        {
            return new ClusterHealth(ClusterHealthState.DoesNotServe, 0, CorruptSentence);
        }

        if (!facts.HasLeader)
        {
            return WithSlowness(Down("no leader; an election is in progress"), facts);
        }

        var lacksDisks = acceptors.Spare < 0 && rolesForReads[0].Spare >= 0 && facts.Evidence?.Writes != CallOutcome.Succeeds;
        if (lacksDisks || facts.Writes.Limit == LimitKind.AcceptorDisk)
        {
            return ReadsOnly(rolesForReads, ExplainMissingDisks(facts, acceptors)) with { ExplainsFailingWrites = true };
        }

        return facts.Writes.RefusesAll
            ? ReadsOnly(roles, facts.Writes.Sentence) with { ExplainsFailingWrites = facts.Writes.Limit == LimitKind.LearnerDisk }
            : Available(facts, roles).With(facts.Writes.Reason.Length > 0 ? [facts.Writes.Reason] : []);
    }

    public static ClusterHealth Down(string reason) => new(ClusterHealthState.DoesNotServe, 0, $"does not serve: {reason}");

    // A client node goes by its own calls. For other nodes the cluster serves as well as its best client node.
    private static (CallFailure Failure, string Place) FindFailure(ClusterFacts facts) => facts.Evidence switch
    {
        { Reads: CallOutcome.Fails } => (CallFailure.LinearizableReads, facts.Observer),
        { Writes: CallOutcome.Fails } => (CallFailure.Writes, facts.Observer),
        not null => (CallFailure.None, facts.Observer),
        _ => (facts.Members.Where(member => ClusterFacts.IsRunning(member) && member.Roles.Has(Role.Client))
            .Select(FindReportedFailure).DefaultIfEmpty().Min(), "all client nodes"),
    };

    private static CallFailure FindReportedFailure(Member member) => member.Health.Conditions
        .Where(condition => condition.Kind == NodeCondition.NotServing)
        .Select(condition => condition.IsOfWrites ? CallFailure.Writes : CallFailure.LinearizableReads)
        .FirstOrDefault();

    // facts.Writes only covers full disks. If acceptors are also stopped or stalled, list the remedies for those too.
    private static string ExplainMissingDisks(ClusterFacts facts, RoleAvailability acceptors) =>
        acceptors.Spare < 0 && (facts.Writes.Limit != LimitKind.AcceptorDisk
            || acceptors.Missing.Any(node => node.Kind != NodeCondition.NoSpace))
            ? $"serves reads only: {acceptors.Working} of {facts.Acceptors.Count} acceptors can write, {acceptors.Needed} needed; "
                + Remedy.Describe(acceptors.Missing, -acceptors.Spare)
            : facts.Writes.Sentence;

    private static IEnumerable<string> ListWarnings(ClusterFacts facts)
    {
        var warnings = Problem.FindAll(facts).Where(problem => problem.Hint is not null).Select(problem => problem.Text + problem.Hint);
        if (facts.FindReporters(health => health.AdmitsAnybody).Any())
        {
            warnings = warnings.Append("it is open to anybody on its network");
        }

        return facts.Replication switch
        {
            { Condition: ReplicaCondition.PartnerAway } => warnings.Append("its partner is away; see paxosctl replica status"),
            null or { Mode: ClusterMode.Primary } => warnings,
            { Mode: ClusterMode.AwaitingPartner } => warnings.Append("it accepts no writes, because another cluster may be the primary"),
            { Condition: var condition } => warnings.Append($"it is a read-only replica ({condition})"),
        };
    }

    // "May fail" counts nodes that come back. A lost disk does not, and what acceptors have trimmed is only on the learners' disks.
    private static IEnumerable<string> DescribeCopies(ClusterFacts facts)
    {
        var possible = facts.Acceptors.Count - facts.Quorum;
        if (facts.FindReporters(health => health.TrimCopies <= possible).Min(member => member.Health.TrimCopies) is { } copies)
        {
            var survived = copies == 1 ? "no learner's disk may be lost" : $"only {copies - 1} of the learners' disks may be lost";
            yield return $"{survived}, and for {possible} it needs {possible + 1} learners, with trim-copies no lower than that";
        }
    }

    private static ClusterHealth WithDiskWarning(ClusterHealth health, ClusterFacts facts) => facts.Members
        .Where(ClusterFacts.IsRunning)
        .Select(member => member.Health.DiskFullIn is { } time ? $"{member.Name} in {time}" : null)
        .OfType<string>()
        .ToList() is [_, ..] disks
            ? health with { Sentence = $"{health.Sentence}; trimming is blocked, and disks fill up: {string.Join(", ", disks)}" }
            : health;

    private static ClusterHealth WithSlowness(ClusterHealth health, ClusterFacts facts) =>
        SlowMembers.Describe(facts).Concat(TimingWarnings.Describe(facts)).ToList() is [_, ..] parts
            ? health with { Sentence = $"{health.Sentence}; {string.Join("; ", parts)}", IsSlow = true }
            : health;

    private static ClusterHealth ReadsOnly(IReadOnlyList<RoleAvailability> roles, string sentence) =>
        new(ClusterHealthState.ReadsOnly, Math.Max(0, roles.Min(role => role.Spare)), sentence);

    private static ClusterHealth Available(ClusterFacts facts, IReadOnlyList<RoleAvailability> roles)
    {
        var mayFail = LinkFaults.CountSpare(facts, roles);
        var weakestRoles = roles.Where(role => role.Spare <= mayFail).ToList();
        if (weakestRoles.Exists(role => role.Missing.Count > 0))
        {
            // If nodes have failed, name only their roles, not the roles that never had redundancy.
            weakestRoles.RemoveAll(role => role.Missing.Count == 0);
        }

        var named = mayFail == 0 && weakestRoles.Count > 0 ? weakestRoles : roles;
        var missing = named.SelectMany(role => role.Missing).DistinctBy(node => node.Name).ToList();
        var remedy = FormatRemedy(Remedy.Describe(missing, missing.Count, canReplace: true));
        if (mayFail > 0)
        {
            return new ClusterHealth(ClusterHealthState.Serves, mayFail, $"serves, and {mayFail} may fail{remedy}");
        }

        var reason = (facts.Members.Count, weakestRoles.Count) switch
        {
            (1, _) => "it has only one node",
            (_, 0) => "a link or a running node is faulty",
            _ => string.Join(", ", weakestRoles.Select(role => role.Summary)),
        };
        return new ClusterHealth(ClusterHealthState.ServesWithoutSpare, 0, $"serves, none may fail: {reason}{remedy}");
    }

    private static string ExplainMissingRole(ClusterFacts facts, RoleAvailability unavailableRole)
    {
        var isIsolated = !facts.Members.Any(member => member.Name != facts.Observer && ClusterFacts.IsRunning(member));
        if (isIsolated && (facts.Members.Count > 1 || facts.Acceptors.Any(name => name != facts.Observer)))
        {
            // This node cannot distinguish a cluster that is down from one that it is cut off from.
            return $"{facts.Observer} reaches none of the other nodes; check its network, or start them";
        }

        if (unavailableRole.Missing.Any(node => node.Kind == NodeCondition.Forming))
        {
            var absent = unavailableRole.CountAsWorking(NodeCondition.Forming).Missing;
            return $"the cluster is being formed by all of its acceptors{FormatRemedy(Remedy.Describe(absent, absent.Count))}";
        }

        var remedy = FormatRemedy(Remedy.Describe(unavailableRole.Missing, -unavailableRole.Spare));
        return unavailableRole.Role == Role.Acceptor
            ? $"no majority, {unavailableRole.Summary}{remedy}"
            : $"no {unavailableRole.DisplayName} works{(remedy.Length > 0 ? remedy : "; start one")}";
    }

    private static string FormatRemedy(string remedy) => remedy.Length > 0 ? $"; {remedy}" : "";
}
