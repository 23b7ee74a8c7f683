using Paxos.Consensus.Gossip;
using Paxos.Consensus.Reports;
using Paxos.Primitives;

namespace Paxos.Serving.Health;

/// <summary>The links that are down between running members, and what they cost in fault tolerance (rule J3 in protocol.md).</summary>
internal static class LinkFaults
{
    /// <summary>Each link once, whichever of its ends reports it.</summary>
    public static List<(Member One, Member Other)> Find(ClusterFacts facts) =>
    [
        .. (from one in facts.Members
            where one.UnreachedCount > 0 && ClusterFacts.IsRunning(one)
            from other in facts.Members
            where other.Name != one.Name && ClusterFacts.IsRunning(other) && !one.Reaches(other.Name)
            select string.CompareOrdinal(one.Name, other.Name) < 0 ? (one, other) : (other, one)).Distinct(),
    ];

    /// <summary>Whether calls may need the link. Clients never talk to acceptors, for example.</summary>
    public static bool CarriesCalls((Member One, Member Other) link) => Calls(link.One, link.Other) || Calls(link.Other, link.One);

    /// <summary>
    /// How many nodes may fail if one end of each broken link counts as failed already. The others all reach each other, so that is safe.
    /// </summary>
    public static int CountSpare(ClusterFacts facts, IReadOnlyList<RoleAvailability> roles)
    {
        // A node with several broken links responds to no indirect probe either. It shows only by failing calls, or by missing the leader.
        var lost = facts.FindReporters(health => health.Has(NodeCondition.NotServing) || health.Has(NodeCondition.NoLeader)).ToList();
        foreach (var (one, other) in Find(facts).Where(CarriesCalls))
        {
            if (!lost.Contains(one) && !lost.Contains(other))
            {
                lost.Add(SpareWithout([.. lost, one]) >= SpareWithout([.. lost, other]) ? one : other);
            }
        }

        return Math.Max(0, SpareWithout(lost));

        int SpareWithout(List<Member> members) => roles.Min(role => role.Spare - members.Count(
            member => member.Roles.Has(role.Role) && role.Missing.All(missing => missing.Name != member.Name)));
    }

    private static bool Calls(Member one, Member other) => (one.Roles.Has(Role.Proposer) && other.Roles != RoleSet.Of(Role.Proposer))
        || (one.Roles.Has(Role.Learner) && (other.Roles.Has(Role.Client) || other.Roles.Has(Role.Acceptor)));
}
