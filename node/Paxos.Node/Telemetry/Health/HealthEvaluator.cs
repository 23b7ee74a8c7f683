using Paxos.Protocol;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Store;

namespace Paxos.Node.Telemetry.Health;

/// <summary>What a node knows about its cluster at one point in time, as far as it matters for the cluster's health.</summary>
/// <param name="Observer">The node that knows it.</param>
/// <param name="Members">All members, the observer included, with the conditions that they report.</param>
/// <param name="Acceptors">The names of the configured acceptors; before the cluster is formed, those of the initial acceptors.</param>
/// <param name="Quorum">How many of them must vote.</param>
/// <param name="Alarms">The store's alarms, where the observer holds the store; other nodes learn of them by gossip.</param>
internal sealed record ClusterFacts(
    string Observer,
    IReadOnlyList<Member> Members,
    IReadOnlyList<string> Acceptors,
    int Quorum,
    bool HasLeader,
    IReadOnlyList<AlarmKind> Alarms)
{
    /// <summary>Whether the store has capacity for writes, according to the observer. <c>Taken</c> means that they are accepted.</summary>
    public WriteVerdict Writes { get; init; } = WriteVerdict.Taken;

    /// <summary>Whether an alarm is raised, according to the observer's store or to any running learner.</summary>
    public bool HasAlarm(AlarmKind alarm) => Alarms.Contains(alarm) || Members.Any(member => IsRunning(member)
        && ReportedCondition.Parse(member.Hints.Condition).Any(condition => condition.Alarm == alarm));

    /// <summary>Whether a member runs. A member that is only suspected is pinged again within seconds, and usually responds.</summary>
    public static bool IsRunning(Member? member) => member is { State: MemberState.Alive or MemberState.Suspect };
}

/// <summary>
/// Computes the one-line health summary, which says whether the cluster is available ("serves"). The cluster needs a quorum of acceptors
/// (voters), and one each of proposer (possible leader), learner (replica of the store) and client node (API server). The checks go from
/// worst to best: unavailable, read-only, available with warnings. The input comes from gossip and may be stale, so the result only informs
/// users and tools; the consensus protocol never uses it.
/// </summary>
internal static class HealthEvaluator
{
    /// <summary>What the alarm CORRUPT means for the cluster, and how to clear it.</summary>
    public const string CorruptSentence = "does not serve: the alarm CORRUPT is active; if a restored folder is being loaded, "
        + "wait for the load to clear it; otherwise compare the learners with paxosctl endpoint hashkv before you disarm it";

    /// <summary>The cluster's health; a pure function.</summary>
    public static ClusterHealth Evaluate(ClusterFacts facts)
    {
        // The acceptors come first. A role's Spare is how many more of its nodes may fail; it is negative if too few work.
        var roles = RoleAvailability.ForAllRoles(facts).ToList();

        // A leader steps down without a quorum. So if there is a leader, a quorum has started, even if gossip still says "Starting".
        roles[0] = facts.HasLeader ? roles[0].CountAsWorkingIfNeeded(nameof(NodeCondition.Starting)) : roles[0];
        var acceptors = roles[0];

        // An acceptor with a full disk still promises, so a leader can be elected and can confirm reads. An acceptor with a stalled disk
        // only keeps the promises that it has made: an existing leader continues, and no other can be elected.
        var rolesForReads = roles
            .Select(role => role.CountAsWorking(nameof(NodeCondition.NoSpace)))
            .Select(role => facts.HasLeader ? role.CountAsWorking(nameof(NodeCondition.DiskStalled)) : role)
            .ToList();
        if (rolesForReads.Find(role => role.Spare < 0) is { } unavailableRole)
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

        // facts.Writes only covers full disks. If acceptors are also stopped or stalled, list the remedies for those too.
        if (acceptors.Spare < 0 && (facts.Writes.Limit != LimitKind.AcceptorDisk
            || acceptors.Missing.Any(node => node.Condition.Name != nameof(NodeCondition.NoSpace))))
        {
            return ReadsOnly(rolesForReads, $"serves reads only: {acceptors.Working} of {facts.Acceptors.Count} acceptors "
                + $"can write, {acceptors.Needed} needed; {Remedy.Describe(acceptors.Missing, -acceptors.Spare)}");
        }

        if (facts.Writes.RefusesAll)
        {
            return ReadsOnly(acceptors.Spare < 0 ? rolesForReads : roles, facts.Writes.Sentence);
        }

        var health = Available(roles, isSingleNode: facts.Members.Count == 1);
        health = health with { Sentence = health.Sentence + FormatRemedy(facts.Writes.Reason) };
        return ArchiveWarnings.AddTo(WithSlowness(WithDiskWarning(health, facts), facts), facts);
    }

    public static ClusterHealth Down(string reason) => new(ClusterHealthState.DoesNotServe, 0, $"does not serve: {reason}");

    private static ClusterHealth WithDiskWarning(ClusterHealth health, ClusterFacts facts) => facts.Members
        .Where(ClusterFacts.IsRunning)
        .Select(member => ReportedCondition.Find(member, ReportedCondition.DiskFullIn) is { } time ? $"{member.Name} in {time}" : null)
        .OfType<string>()
        .ToList() is [_, ..] disks
            ? health with { Sentence = $"{health.Sentence}; trimming is blocked, and disks fill up: {string.Join(", ", disks)}" }
            : health;

    private static ClusterHealth WithSlowness(ClusterHealth health, ClusterFacts facts) =>
        SlowMembers.Describe(facts).Concat(TimingWarnings.Describe(facts)).ToList() is [_, ..] parts
            ? health with { Sentence = $"{health.Sentence}; {string.Join("; ", parts)}", IsSlow = true }
            : health;

    private static ClusterHealth ReadsOnly(IReadOnlyList<RoleAvailability> roles, string sentence) =>
        new(ClusterHealthState.ReadsOnly, roles.Min(role => role.Spare), sentence);

    private static ClusterHealth Available(IReadOnlyList<RoleAvailability> roles, bool isSingleNode)
    {
        var mayFail = roles.Min(role => role.Spare);
        var weakestRoles = roles.Where(role => role.Spare == mayFail).ToList();
        if (weakestRoles.Exists(role => role.Missing.Count > 0))
        {
            // If nodes have failed, name only their roles, not the roles that never had redundancy.
            weakestRoles.RemoveAll(role => role.Missing.Count == 0);
        }

        var missing = (mayFail == 0 ? weakestRoles : roles).SelectMany(role => role.Missing).DistinctBy(node => node.Name).ToList();
        var remedy = FormatRemedy(Remedy.Describe(missing, missing.Count, canReplace: true));
        if (mayFail > 0)
        {
            return new ClusterHealth(ClusterHealthState.Serves, mayFail, $"serves, and {mayFail} may fail{remedy}");
        }

        var reason = isSingleNode ? "it has only one node" : string.Join(", ", weakestRoles.Select(role => role.Summary));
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

        if (unavailableRole.Missing.Any(node => node.Condition.Name == nameof(NodeCondition.Forming)))
        {
            var absent = unavailableRole.CountAsWorking(nameof(NodeCondition.Forming)).Missing;
            return $"the cluster is being formed by all of its acceptors{FormatRemedy(Remedy.Describe(absent, absent.Count))}";
        }

        var remedy = FormatRemedy(Remedy.Describe(unavailableRole.Missing, -unavailableRole.Spare));
        return unavailableRole.Role == Role.Acceptor
            ? $"no majority, {unavailableRole.Summary}{remedy}"
            : $"no {unavailableRole.DisplayName} works{(remedy.Length > 0 ? remedy : "; start one")}";
    }

    private static string FormatRemedy(string remedy) => remedy.Length > 0 ? $"; {remedy}" : "";
}

/// <summary>Describes in a few words what to do about nodes that do not work.</summary>
internal static class Remedy
{
    private const string Lost = nameof(Lost);

    /// <summary>Text such as <c>start acceptor1 or acceptor2</c>; empty when nothing is missing.</summary>
    /// <param name="missing">The nodes that do not work.</param>
    /// <param name="needed">How many of them must work again; if not all of them, there is a choice.</param>
    /// <param name="canReplace">Whether a lost disk can be replaced, which requires a cluster that accepts writes.</param>
    public static string Describe(IReadOnlyList<MissingNode> missing, int needed, bool canReplace = false)
    {
        var conjunction = needed < missing.Count ? "or" : "and";
        var steps = missing
            .DistinctBy(node => node.Name)
            .GroupBy(node => RemedyKindOf(node.Condition.Name, canReplace))
            .Select(group => DescribeStep(group.Key, JoinNames([.. group.Select(NameOf)], conjunction)))
            .ToList();
        return string.Join($", {conjunction} ", steps);
    }

    /// <summary>The names as a list in a sentence, with a conjunction before the last one.</summary>
    public static string JoinNames(IReadOnlyList<string> names, string conjunction) => names.Count < 2
        ? string.Concat(names)
        : $"{string.Join(", ", names.SkipLast(1))} {conjunction} {names[^1]}";

    // Maps conditions with the same remedy to one key. The empty key means that the node is down and must be started. A node that is
    // starting or catching up only needs time.
    private static string RemedyKindOf(string condition, bool canReplace) => condition switch
    {
        nameof(NodeCondition.Stopping) => "",
        nameof(NodeCondition.Starting) or nameof(NodeCondition.Forming) => nameof(NodeCondition.CatchingUp),
        nameof(NodeCondition.Blank) or nameof(NodeCondition.Quarantined) or nameof(NodeCondition.Removed) when !canReplace => Lost,
        nameof(NodeCondition.Removed) => nameof(NodeCondition.Quarantined),
        _ => condition,
    };

    private static string NameOf(MissingNode node) => node.Condition is { Name: nameof(NodeCondition.DiskStalled), Detail.Length: > 0 }
        ? $"{node.Name} (no response for {node.Condition.Detail})"
        : node.Name;

    private static string DescribeStep(string kind, string names) => kind switch
    {
        "" => $"start {names}",
        nameof(NodeCondition.NoSpace) => $"free space on the disk of {names}",
        nameof(NodeCondition.DiskStalled) => $"check the stalled disk of {names}",
        Lost => $"bring back the data folder of {names}",
        nameof(NodeCondition.Blank) => $"let the blank disk of {names} join (see paxosctl acceptors)",
        nameof(NodeCondition.Quarantined) => $"start {names} with an empty data folder",
        nameof(NodeCondition.Diverged) => $"empty the data folder of the wrong learner, {names}",
        nameof(NodeCondition.NameConflict) => $"stop one of the two nodes named {names}",
        _ => $"wait for {names}",
    };
}
