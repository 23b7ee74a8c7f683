using Paxos.Consensus.Gossip;
using Paxos.Consensus.Reports;
using Paxos.Primitives;

namespace Paxos.Serving.Health;

/// <summary>A node that is unavailable for a role.</summary>
/// <param name="Condition">The condition that it reports; null if it is unreachable.</param>
internal readonly record struct MissingNode(string Name, ReportedCondition? Condition)
{
    public NodeCondition? Kind => Condition?.Kind;
}

/// <summary>
/// How many nodes do the work of one role, and how many are needed. The health summary derives from it how many more nodes may fail.
/// </summary>
internal sealed record RoleAvailability(Role Role, int Needed, int Working, IReadOnlyList<MissingNode> Missing)
{
    /// <summary>How many more nodes may fail. If negative, how many more are needed.</summary>
    public int Spare => Working - Needed;

    public string DisplayName => Role == Role.Client ? "client node" : Role.ToString().ToLowerInvariant();

    /// <summary>Such as <c>1 of 3 acceptors, 2 needed</c>, or <c>only one learner</c> where none is missing.</summary>
    public string Summary => Missing.Count == 0 && Working == 1 ? $"only one {DisplayName}"
        : $"{Working} of {Working + Missing.Count} {DisplayName}s{(Needed > 1 ? $", {Needed} needed" : "")}";

    /// <summary>
    /// The availability of all four roles, acceptors first. Only configured acceptors count, never those that are merely known by gossip,
    /// because only they vote.
    /// </summary>
    public static IReadOnlyList<RoleAvailability> ForAllRoles(ClusterFacts facts) =>
    [
        ForRole(facts, Role.Acceptor, facts.Quorum, facts.Acceptors),
        .. new[] { Role.Proposer, Role.Learner, Role.Client }.Select(role => ForRole(facts, role, needed: 1, NamesOf(facts, role))),
    ];

    /// <summary>A copy in which the nodes in <paramref name="condition"/> count as working.</summary>
    public RoleAvailability CountAsWorking(NodeCondition condition)
    {
        var stillMissing = Missing.Where(node => node.Kind != condition).ToList();
        return this with { Working = Working + Missing.Count - stillMissing.Count, Missing = stillMissing };
    }

    /// <summary>Like <see cref="CountAsWorking"/>, but counts only as many nodes as it takes to reach <see cref="Needed"/>.</summary>
    public RoleAvailability CountAsWorkingIfNeeded(NodeCondition condition)
    {
        var counted = Missing.Where(node => node.Kind == condition).Take(-Spare).ToList();
        return this with { Working = Working + counted.Count, Missing = [.. Missing.Except(counted)] };
    }

    // Members that left on purpose are not missing, unless no other member of the role is left.
    private static IEnumerable<string> NamesOf(ClusterFacts facts, Role role)
    {
        var members = facts.Members.Where(member => member.Roles.Has(role)).ToList();
        var notDeparted = members.Where(member => member.State != MemberState.Left).ToList();
        return (notDeparted.Exists(ClusterFacts.IsRunning) ? notDeparted : members).Select(member => member.Name);
    }

    private static RoleAvailability ForRole(ClusterFacts facts, Role role, int needed, IEnumerable<string> names)
    {
        var missing = new List<MissingNode>();
        var working = 0;
        foreach (var name in names)
        {
            if (facts.Members.FirstOrDefault(member => member.Name == name) is not { IsRunning: true } running)
            {
                missing.Add(new MissingNode(name, Condition: null));
            }
            else if (FindBlockingCondition(running, role) is { } condition)
            {
                missing.Add(new MissingNode(name, condition));
            }
            else
            {
                working++;
            }
        }

        return new RoleAvailability(role, needed, working, missing);
    }

    // Beside a lost disk, the other roles of a process know no cluster and report Forming. The disk's condition is the cause.
    private static ReportedCondition? FindBlockingCondition(Member member, Role role) => member.Health.Conditions
        .OrderBy(condition => condition.Kind == NodeCondition.Forming)
        .Where(condition => condition.BlockedRoles(member.Roles).Has(role)).Cast<ReportedCondition?>().FirstOrDefault();
}
