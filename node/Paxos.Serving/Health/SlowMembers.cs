using System.Globalization;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Log;
using Paxos.Consensus.Reports;
using Paxos.Primitives;

namespace Paxos.Serving.Health;

/// <summary>Names the slow disks, links and learners, and the costly callers, for the health summary; a pure function.</summary>
internal static class SlowMembers
{
    /// <summary>
    /// The threshold for "slow": one default heartbeat interval, and ten times the fsync latency that etcd recommends. Callers notice such
    /// a delay in every write.
    /// </summary>
    private const double SlowMilliseconds = 100;

    /// <summary>With the default timeouts, a client node has left such a learner by then, if it has a better one.</summary>
    private const long LagMilliseconds = 2_000;

    /// <summary>Keeps the summary to one line. <c>paxosctl nodes</c> lists all members.</summary>
    private const int NamesMax = 3;

    /// <summary>The clauses to append to the summary; empty if nothing is slow.</summary>
    public static IEnumerable<string> Describe(ClusterFacts facts)
    {
        foreach (var clause in DescribeBacklog(facts))
        {
            yield return clause;
        }

        if (FindSlow(facts, timings => timings.Sync) is [_, ..] disks)
        {
            yield return $"slow disk on {List(disks, "sync")}";
        }

        if (FindSlow(facts, timings => timings.RoundTrip) is [_, ..] links)
        {
            // When every link to the leader is slow, the leader is the one to look at.
            var leader = facts.Members.FirstOrDefault(member => ClusterFacts.IsRunning(member) && member.Hints.Leader == member.Name);
            yield return leader is not null && links.Count > 1 && links.Count == facts.Members.Count(ClusterFacts.IsRunning) - 1
                ? $"slow links from all nodes to the leader {leader.Name} (round trip {Format(links[^1].Milliseconds)} or more)"
                : $"slow link to the leader from {List(links, "round trip")}";
        }
    }

    /// <summary>The clauses on what delays the applying of writes; empty if nothing is known to.</summary>
    public static IEnumerable<string> DescribeBacklog(ClusterFacts facts)
    {
        if (facts.FindReporters(health => health.IsLearnerBusy).Select(member => member.Name).Take(NamesMax).ToList() is [_, ..] busy)
        {
            yield return $"a long write is being applied on {NameList.Join(busy, "and")}";
        }
        else if (facts.Learner is (var learner, >= LagMilliseconds and var lag))
        {
            yield return $"the learner {learner} is {Format(lag)} behind";
        }

        foreach (var member in facts.FindReporters(health => health.CostlyCaller is not null).Take(1))
        {
            yield return $"costly writes from {member.Health.CostlyCaller} delay other writes at {member.Name}";
        }
    }

    /// <summary>Whether the leader responds slowly to this process, while a quorum of other acceptors is several times faster.</summary>
    public static bool IsLeaderAlone(double? roundTrip, string leader, Configuration configuration, Membership membership) =>
        roundTrip >= SlowMilliseconds
        && configuration.Acceptors.Count(acceptor => acceptor.Name != leader && ClusterFacts.IsRunning(membership.Find(acceptor.Name))
            && 4 * membership.RoundTripTo(acceptor.Name) < roundTrip) >= configuration.Phase2Quorum;

    /// <summary>Such as <c>700 ms</c> or <c>1.5 s</c>.</summary>
    public static string Format(double milliseconds) => milliseconds < 1_000
        ? string.Create(CultureInfo.InvariantCulture, $"{milliseconds:0.#} ms")
        : string.Create(CultureInfo.InvariantCulture, $"{milliseconds / 1_000:0.#} s");

    // The slowest first.
    private static List<(string Name, double Milliseconds)> FindSlow(ClusterFacts facts, Func<ReportedTimings, double?> timing) =>
    [
        .. facts.Members
            .Select(member => (member.Name, Milliseconds: timing(member.Timings) ?? 0))
            .Where(member => member.Milliseconds >= SlowMilliseconds)
            .OrderByDescending(member => member.Milliseconds),
    ];

    private static string List(List<(string Name, double Milliseconds)> slow, string metricName)
    {
        var names = slow.Take(NamesMax).Select(member => $"{member.Name} ({metricName} {Format(member.Milliseconds)})").ToList();
        return NameList.Join(slow.Count > NamesMax ? [.. names, $"{slow.Count - NamesMax} more"] : names, "and");
    }
}
