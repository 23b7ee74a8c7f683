using Paxos.Consensus.Gossip;
using Paxos.Consensus.Reports;
using Paxos.Primitives;

namespace Paxos.Serving.Health;

/// <summary>
/// Warns of timeouts that are too short for the measured fsync and round-trip times; a pure function. An unreported time counts as 0, so
/// every warning is based on measurements.
/// </summary>
internal static class TimingWarnings
{
    /// <summary>The round trips of an election: the pre-vote, the promises, the first batch, and one to spare.</summary>
    private const int ElectionRoundTrips = 4;

    /// <summary>The safety factor for a recommended timeout, because reported timings may be off by 25%.</summary>
    private const double SafetyFactor = 1.25;

    /// <summary>
    /// Recommendations are rounded up to this step: the request timeout grows by one second per 500 ms of election timeout.
    /// </summary>
    private const double AdviceStepMilliseconds = 500;

    /// <summary>The highest value that the setting takes.</summary>
    private const double AdviceMillisecondsMax = 60_000;

    /// <summary>As in etcd, the request timeout is this time plus two election timeouts.</summary>
    private const double RequestBaseMilliseconds = 5_000;

    /// <summary>The clauses to append to the health summary, ending with the remedy; empty if the timeouts are long enough.</summary>
    public static IReadOnlyList<string> Describe(ClusterFacts facts)
    {
        // Longer timeouts would only keep such a leader in office. Where all nodes are starved, a single one may get that impression.
        var witnesses = facts.FindReporters(health => health.IsLeaderSlow).ToList();
        if (2 * witnesses.Count >= facts.Members.Count(ClusterFacts.IsRunning) && witnesses is [{ Hints.Leader: [_, ..] leader }, ..])
        {
            return [$"only the leader is slow, so check the processor and the network of {leader}, or move the leadership"];
        }

        var findings = new[] { CheckRequests(facts), CheckElections(facts) }.OfType<Finding>().ToList();
        if (findings.Count == 0)
        {
            return [];
        }

        var steps = Math.Ceiling(findings.Max(finding => finding.AdvisedElectionMilliseconds) / AdviceStepMilliseconds);
        var advised = (long)Math.Min(steps * AdviceStepMilliseconds, AdviceMillisecondsMax);
        return
        [
            .. findings.Select(finding => finding.Text),
            $"set election-minimum-milliseconds to {advised} and election-maximum-milliseconds to {2 * advised}",
        ];
    }

    /// <summary>A client node's request timeout in milliseconds, before the node extends it in response to slow writes.</summary>
    public static double FindBaseRequestTimeout(double electionMilliseconds) =>
        RequestBaseMilliseconds + (1_000 * Math.Max(2, Math.Floor(2 * electionMilliseconds / 1_000)));

    // A write goes from the client node to the leader, to a quorum and back, and through a learner to the client node. At each acceptor
    // it may wait for the sync that is in flight before it gets its own.
    private static Finding? CheckRequests(ClusterFacts facts)
    {
        var quorumLatency = QuorumTime(facts, timings => (timings.RoundTrip ?? 0) + (2 * (timings.Sync ?? 0)));
        var toLearner = Running(facts, Role.Learner).Select(member => member.Timings.RoundTrip ?? 0).DefaultIfEmpty().Min();
        var findings =
            from member in Running(facts, Role.Client)
            let timings = member.Timings
            where timings.ElectionTimeout is not null
            let timeout = FindBaseRequestTimeout(timings.ElectionTimeout!.Value)
            let writeLatency = (timings.RoundTrip ?? 0) + quorumLatency + toLearner
            where writeLatency >= timeout
            select new Finding(
                $"writes need about {SlowMembers.Format(writeLatency)}, "
                    + $"but the base request timeout of {member.Name} is {SlowMembers.Format(timeout)}",
                ((SafetyFactor * writeLatency) - RequestBaseMilliseconds) / 2);
        return findings.MaxBy(finding => finding.AdvisedElectionMilliseconds);
    }

    // Members report their round trip to the leader, so the leader itself reports none. The round trip between the leader and a quorum
    // serves as a lower bound for every proposer.
    private static Finding? CheckElections(ClusterFacts facts)
    {
        var quorumRoundTrip = QuorumTime(facts, timings => timings.RoundTrip ?? 0);
        var findings =
            from member in Running(facts, Role.Proposer)
            let timings = member.Timings
            let roundTrip = Math.Max(timings.RoundTrip ?? 0, quorumRoundTrip)
            where timings.ElectionTimeout < ElectionRoundTrips * roundTrip
            select new Finding(
                $"the election timeout of {member.Name} ({SlowMembers.Format(timings.ElectionTimeout!.Value)}) is less than "
                + $"{ElectionRoundTrips} round trips of {SlowMembers.Format(roundTrip)} and is being extended automatically",
                SafetyFactor * ElectionRoundTrips * roundTrip);
        return findings.MaxBy(finding => finding.AdvisedElectionMilliseconds);
    }

    // The time of the slowest acceptor in the fastest quorum.
    private static double QuorumTime(ClusterFacts facts, Func<ReportedTimings, double> time) => Running(facts, Role.Acceptor)
        .Where(member => facts.Acceptors.Contains(member.Name))
        .Select(member => time(member.Timings))
        .Order()
        .ElementAtOrDefault(facts.Quorum - 1);

    private static IEnumerable<Member> Running(ClusterFacts facts, Role role) =>
        facts.Members.Where(member => ClusterFacts.IsRunning(member) && member.Roles.Has(role));

    private sealed record Finding(string Text, double AdvisedElectionMilliseconds);
}
