using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Reports;
using Paxos.Primitives;

namespace Paxos.Consensus.Placing;

/// <summary>
/// A leader's comparison of itself with the other proposers (rules Q3 and Q4 in protocol.md). It polls them only while it is slow or not
/// among the preferred leaders. Of the eligible ones, a preferred one wins, and otherwise one that is much faster.
/// </summary>
/// <param name="damping">The backoff between automatic transfers.</param>
/// <param name="isPinned">Whether a user has chosen this leader. Then it stays, unless it gets much slower than it has been.</param>
internal sealed class LeaderPlacement(BaseNode node, FlapDamping damping, bool isPinned)
{
    private const long PollMilliseconds = 1_000;
    private const int RoundTripsMin = 4;

    // By then gossip has said which disks stall.
    private const int BlockedPollsMin = 6;

    // A preferred proposer must have been healthy for so long, so that one that flaps causes no further elections.
    private const long HealthyMilliseconds = 60_000;

    // The minimum improvement that justifies a transfer. It exceeds both the latency between the zones of a region and the delay that a
    // busy CPU adds to every heartbeat of a period. The median varies more than the shortest round trip, so it needs a wider margin.
    private const long GainMillisecondsMin = 10;
    private const long MedianGainMillisecondsMin = 50;

    private readonly IReadOnlyList<string> preferred = node.Options.PreferredLeaders;
    private readonly List<Candidate> candidates = [];
    private Instant nextPoll;
    private int blockedPolls;

    public HeartbeatTimes Heartbeats { get; } = new(node);

    private bool IsPreferred => preferred.Contains(node.Id.Name);

    private long Baseline => isPinned ? Heartbeats.ShortestEver : 0;

    /// <summary>How many living nodes a proposer does not reach, and so could not serve directly as the leader.</summary>
    public static int CountUnreached(BaseNode node, string name) => node.Membership.Find(name)?.UnreachedCount ?? 0;

    public void OnResponse(string proposer, RoundTripResponse response)
    {
        if (FindCandidate(proposer) is null && node.Membership.Find(proposer) is { } member)
        {
            candidates.Add(new Candidate(proposer, member.IncarnationId, node.Now));
        }

        FindCandidate(proposer)?.Add(response.Milliseconds, node.Now);
    }

    /// <param name="isBlocked">Whether the acceptors that this leader reaches commit nothing.</param>
    /// <returns>The proposer that should take over now; null if this leader stays.</returns>
    public string? Tick(bool isBlocked)
    {
        if (!node.Now.HasReached(nextPoll))
        {
            return null;
        }

        nextPoll = node.Now.Plus(PollMilliseconds);
        blockedPolls = isBlocked ? Math.Min(blockedPolls + 1, BlockedPollsMin) : 0;
        if (blockedPolls == BlockedPollsMin && damping.MayTransfer && FindBetterConnected() is { } connected)
        {
            damping.OnTransfer(roundTrip: 0);
            return connected;
        }

        candidates.RemoveAll(candidate => !candidate.IsCurrent(node.Membership.Find(candidate.Name)?.IncarnationId, node.Now));
        var latest = Heartbeats.Summarize(periodsAgo: 0);
        var isSlow = damping.MayTransfer && (BeatsShortest(Baseline, latest) || BeatsMedian(Baseline, latest));
        var polled = node.Context.OthersWith(Role.Proposer)
            .Where(other => (isSlow || Outranks(other.Name)) && IsEligible(other.Name))
            .ToList();
        polled.ForEach(other => node.SendAtOnce(other, new RoundTripRequest()));
        var eligible = candidates.IntersectBy(polled.Select(other => other.Name), candidate => candidate.Name).ToList();
        return damping.MayTransfer && eligible.Count > 0 ? ChoosePreferred(eligible) ?? ChooseFaster(eligible, latest) : null;
    }

    private static bool BeatsShortest(long other, RoundTrips own) =>
        other <= Math.Min(own.Shortest / 2, own.Shortest - GainMillisecondsMin);

    private static bool BeatsMedian(long other, RoundTrips own) =>
        other <= Math.Min(own.Median / 4, own.Median - MedianGainMillisecondsMin);

    private Candidate? FindCandidate(string name) => candidates.Find(candidate => candidate.Name == name);

    private bool Outranks(string name) => !isPinned && !IsPreferred && preferred.Contains(name);

    // A preferred leader transfers only to another preferred proposer, because any other would hand the leadership back.
    private bool IsEligible(string name) =>
        (!IsPreferred || preferred.Contains(name)) && CountUnreached(node, name) <= CountUnreached(node, node.Id.Name);

    // Beside a full or stalled disk, the acceptor behind a cut link is needed for a quorum (rule Q6).
    private string? FindBetterConnected()
    {
        // An election that too many stalled disks keep from finishing would stop reads as well.
        var acceptors = node.Configuration!.Acceptors.Select(acceptor => node.Membership.Find(acceptor.Name));
        if (acceptors.Count(member => member?.Health.Has(NodeCondition.DiskStalled) == false) < node.Configuration.Phase1Quorum)
        {
            return null;
        }

        var cutOff = node.Membership.Unreached.Where(name => node.Configuration.Find(name) is not null).ToList();
        return node.Context.OthersWith(Role.Proposer).Select(other => other.Name).Except(node.Membership.Unreached).FirstOrDefault(
            name => cutOff.Exists(node.Membership.Find(name)!.Reaches) && CountUnreached(node, name) < node.Membership.Unreached.Count);
    }

    private string? ChoosePreferred(List<Candidate> eligible)
    {
        var healthy = eligible.Where(candidate => node.Now.Since(candidate.HealthySince) >= HealthyMilliseconds);
        if (preferred.Intersect(healthy.Select(candidate => candidate.Name)).FirstOrDefault(Outranks) is not { } name)
        {
            return null;
        }

        node.Report(new PreferredLeaderFound(name));
        damping.OnTransfer(roundTrip: 0);
        return name;
    }

    // The leader's better period is compared with each candidate's worst round trip, so an outlier never moves the leadership.
    private string? ChooseFaster(List<Candidate> eligible, RoundTrips latest)
    {
        var before = Heartbeats.Summarize(periodsAgo: 1);
        var own = new RoundTrips(Math.Min(latest.Shortest, before.Shortest), Math.Min(latest.Median, before.Median));
        if (eligible.Where(other => IsMuchFaster(other, own)).MinBy(other => other.FindLongest(RoundTripsMin)) is not { } faster)
        {
            return null;
        }

        var roundTrip = Math.Max(own.Shortest, own.Median);
        node.Report(new NearerProposerFound(faster.Name, faster.FindLongest(RoundTripsMin), roundTrip));
        damping.OnTransfer(roundTrip);
        return faster.Name;
    }

    private bool IsMuchFaster(Candidate other, RoundTrips own) =>
        (BeatsShortest(Baseline, own) && BeatsShortest(other.FindLongest(RoundTripsMin), own))
        || (BeatsMedian(Baseline, own) && BeatsMedian(other.FindLongest(Candidate.RoundTripsMax), own));
}
