using Paxos.Protocol.Gossip;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Routing;

/// <summary>
/// Finds ready learners that have been much nearer than a client node's current one for some seconds. The current learner counts with its
/// shortest round trip of several minutes. Otherwise the client node's own load would make every learner that it uses seem distant.
/// </summary>
internal sealed class NearestLearner(NodeContext context)
{
    private const long CheckMilliseconds = 250;

    // The first samples include connecting, or are from before a restart in another place.
    private const int WarmUpChecks = 6;
    private const int ScoreToMove = 16;
    private const long MinimumPeriodMilliseconds = 5 * 60_000;

    // Gossip may report a learner as ready although it does not serve this client node.
    private const long AvoidMilliseconds = 60_000;

    // Above the jitter within a zone, and below the distance between zones.
    private static readonly TimeSpan GainMin = TimeSpan.FromMicroseconds(400);

    private List<Candidate> learners = [];
    private Instant nextCheck;

    /// <summary>Avoids a learner that stopped serving, for a minute or until it restarts.</summary>
    public void OnFailed(string name, Instant now)
    {
        learners.Find(learner => learner.Name == name)?.AvoidedUntil = now.Plus(AvoidMilliseconds);
        learners.ForEach(learner => learner.Score = 0);
    }

    /// <summary>Called at each tick. Returns the learners to choose from, which are about equally near; none to stay.</summary>
    public IReadOnlyList<string> FindNearer(string current, Instant now)
    {
        if (context.ReadLearnerRoundTrip is null || current == context.Name || !now.HasReached(nextCheck))
        {
            return [];
        }

        nextCheck = now.Plus(CheckMilliseconds);
        return Check(current, now);
    }

    private static bool IsMuchNearer(TimeSpan? one, TimeSpan? other) => other - one >= GainMin && one <= other * 2 / 3;

    private string[] Check(string current, Instant now)
    {
        learners = [.. context.OthersWith(Role.Learner).Select(learner => Measure(context.Membership.Find(learner.Name)!, now))];
        var shortest = learners.Find(learner => learner.Name == current)?.Shortest;
        var nearer = learners.FindAll(learner => now.HasReached(learner.AvoidedUntil) && IsMuchNearer(learner.Recent, shortest));
        foreach (var learner in learners)
        {
            learner.Score = nearer.Contains(learner) ? learner.Score + 1 : Math.Max(0, learner.Score - 1);

            // Gossip's regular probes are seconds apart, too few to confirm a gain.
            if (learner.Score > 0 || learner.Checks <= WarmUpChecks + ScoreToMove)
            {
                context.Membership.RequestPing(learner.Name);
                context.Membership.RequestPing(current);
            }
        }

        if (!nearer.Exists(learner => learner.Score >= ScoreToMove))
        {
            return [];
        }

        learners.ForEach(learner => learner.Score = 0);
        var best = nearer.Min(learner => learner.Recent);
        return [.. nearer.Where(learner => !IsMuchNearer(best, learner.Recent)).Select(learner => learner.Name)];
    }

    private Candidate Measure(Member member, Instant now)
    {
        var learner = learners.Find(known => known.Name == member.Name && known.Details == member.Details)
            ?? new Candidate(member.Name, member.Details);
        learner.Add(context.ReadLearnerRoundTrip!(member), now);
        return learner;
    }

    /// <param name="details">They change when the learner restarts.</param>
    private sealed class Candidate(string name, MemberDetails details)
    {
        private TimeSpan? shortestInPeriod;
        private Instant periodEnd;

        public string Name => name;

        public MemberDetails Details => details;

        public long Checks { get; private set; }

        public TimeSpan? Recent { get; private set; }

        /// <summary>The shortest round trip in this period and the previous one.</summary>
        public TimeSpan? Shortest { get; private set; }

        /// <summary>Rises with each check that finds it much nearer, and falls with each other one.</summary>
        public int Score { get; set; }

        public Instant AvoidedUntil { get; set; }

        public void Add(TimeSpan? roundTrip, Instant now)
        {
            if (now.HasReached(periodEnd))
            {
                Shortest = shortestInPeriod;
                shortestInPeriod = null;
                periodEnd = now.Plus(MinimumPeriodMilliseconds);
            }

            Checks++;
            Recent = Checks > WarmUpChecks ? roundTrip : null;
            Shortest = Min(Shortest, Recent);
            shortestInPeriod = Min(shortestInPeriod, Recent);
        }

        private static TimeSpan? Min(TimeSpan? one, TimeSpan? other) => one is null || other < one ? other : one;
    }
}
