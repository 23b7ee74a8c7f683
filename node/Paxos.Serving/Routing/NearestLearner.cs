using Paxos.Consensus.Gossip;
using Paxos.Primitives;

namespace Paxos.Serving.Routing;

/// <summary>
/// Finds ready learners whose round-trip time has been much lower than that of a client node's current learner for some seconds. For the
/// current learner, its minimum over several minutes is used, because the client node's own load inflates its recent round trips.
/// </summary>
/// <remarks>
/// A client node sends its reads and watches to one learner, and uses this class to move to a nearer one, such as one in its own zone. Each
/// periodic check raises the score of every learner that is much nearer, and lowers that of the others. A move is suggested only when a
/// score reaches <c>ScoreToSwitch</c>, so jitter causes none.
/// </remarks>
internal sealed class NearestLearner(ServingContext context)
{
    private const long CheckMilliseconds = 250;

    // The first samples are discarded: they include connection setup, or date from before the learner restarted elsewhere.
    private const int WarmUpSamples = 6;
    private const int ScoreToSwitch = 16;
    private const long SamplePeriodMilliseconds = 5 * 60_000;

    // How long a failed learner is avoided. Gossip may still report it as ready although it does not serve this client node.
    private const long AvoidMilliseconds = 60_000;
    private const int AvoidDoublingsMax = 6;

    // Above the jitter within a zone, and below the distance between zones.
    private static readonly TimeSpan ImprovementMin = TimeSpan.FromMicroseconds(400);

    private List<Candidate> learners = [];
    private string[] equallyNear = [];
    private int settledChecks;
    private Instant nextCheck;

    /// <summary>Avoids a learner that stopped serving, for a while or until it restarts.</summary>
    public void OnFailed(string name, Instant now)
    {
        Find(name)?.Avoid(now);
        settledChecks = 0;
        learners.ForEach(learner => learner.Score = 0);
    }

    /// <summary>
    /// Called at each tick. Returns the learners to choose from, which are about equally near; empty to keep the current one.
    /// </summary>
    public IReadOnlyList<string> FindNearer(string current, Instant now)
    {
        if (context.ReadLearnerRoundTrip is null || current == context.Name || !now.HasReached(nextCheck))
        {
            return [];
        }

        nextCheck = now.Plus(CheckMilliseconds);
        return Check(current, now);
    }

    /// <summary>
    /// The ready learners that have long been about as near as the nearest; empty while that is unsettled, or the current one is not among
    /// them. All client nodes of a zone get the same list, so they can spread over it without asking each other.
    /// </summary>
    public IReadOnlyList<string> FindEquallyNear(string current) =>
        settledChecks >= ScoreToSwitch && equallyNear.Contains(current) ? equallyNear : [];

    /// <summary>Whether the link to a learner is broken, or at present much slower than that to the current one.</summary>
    public bool HasWorseLink(string name, string current) =>
        context.Membership.Unreached.Contains(name) || IsMuchNearer(Find(current)?.RecentRoundTrip, Find(name)?.RecentRoundTrip);

    private static bool IsMuchNearer(TimeSpan? one, TimeSpan? other) => other - one >= ImprovementMin && one <= other * 2 / 3;

    private Candidate? Find(string name) => learners.Find(learner => learner.Name == name);

    private string[] Check(string current, Instant now)
    {
        learners = [.. context.OthersWith(Role.Learner).Select(learner => Measure(context.Membership.Find(learner.Name)!, now))];
        FollowEquallyNear(now);
        var baseline = Find(current)?.MinRoundTrip;
        var nearer = learners.FindAll(learner => now.HasReached(learner.AvoidedUntil) && IsMuchNearer(learner.RecentRoundTrip, baseline));
        foreach (var learner in learners)
        {
            learner.Score = nearer.Contains(learner) ? learner.Score + 1 : Math.Max(0, learner.Score - 1);

            // Gossip's regular probes are seconds apart, too few to confirm a gain.
            if (learner.Score > 0 || learner.SampleCount <= WarmUpSamples + ScoreToSwitch)
            {
                context.Membership.RequestPing(learner.Name);
                context.Membership.RequestPing(current);
            }
        }

        if (!nearer.Exists(learner => learner.Score >= ScoreToSwitch))
        {
            return [];
        }

        learners.ForEach(learner => learner.Score = 0);
        var best = nearer.Min(learner => learner.RecentRoundTrip);
        return [.. nearer.Where(learner => !IsMuchNearer(best, learner.RecentRoundTrip)).Select(learner => learner.Name)];
    }

    private void FollowEquallyNear(Instant now)
    {
        var ready = learners.FindAll(learner => learner.RecentRoundTrip is not null && now.HasReached(learner.AvoidedUntil));
        var best = ready.Min(learner => learner.MinRoundTrip);
        string[] names = [.. ready.Where(learner => !IsMuchNearer(best, learner.MinRoundTrip)).Select(learner => learner.Name)];
        settledChecks = names.SequenceEqual(equallyNear) ? Math.Min(settledChecks + 1, ScoreToSwitch) : 0;
        equallyNear = names;
    }

    private Candidate Measure(Member member, Instant now)
    {
        var learner = learners.Find(known => known.Name == member.Name && known.Details == member.Details)
            ?? new Candidate(member.Name, member.Details);
        learner.Add(context.ReadLearnerRoundTrip!(member), now);
        return learner;
    }

    /// <param name="details">The learner's gossiped metadata. It changes on a restart, which resets the samples.</param>
    private sealed class Candidate(string name, MemberDetails details)
    {
        private TimeSpan? shortestInPeriod;
        private Instant periodEnd;
        private int? doublings;
        private bool wasReady;

        public string Name => name;

        public MemberDetails Details => details;

        public long SampleCount { get; private set; }

        public TimeSpan? RecentRoundTrip { get; private set; }

        /// <summary>The shortest round trip in this period and the previous one.</summary>
        public TimeSpan? MinRoundTrip { get; private set; }

        /// <summary>Incremented by each check that finds this learner much nearer, and decremented otherwise.</summary>
        public int Score { get; set; }

        public Instant AvoidedUntil { get; private set; }

        // Each return to a learner that still fails costs the callers a second, so the pauses between them double.
        public void Avoid(Instant now)
        {
            // One that is still starting has not failed, and gossip will say when it is ready.
            if (!wasReady)
            {
                return;
            }

            if (now.HasReached(AvoidedUntil))
            {
                var isRepeated = doublings is not null && now.Since(AvoidedUntil) < AvoidMilliseconds;
                doublings = isRepeated ? Math.Min(doublings!.Value + 1, AvoidDoublingsMax) : 0;
            }

            AvoidedUntil = now.Plus(AvoidMilliseconds << (doublings ?? 0));
        }

        public void Add(TimeSpan? roundTrip, Instant now)
        {
            if (now.HasReached(periodEnd))
            {
                MinRoundTrip = shortestInPeriod;
                shortestInPeriod = null;
                periodEnd = now.Plus(SamplePeriodMilliseconds);
            }

            SampleCount++;
            wasReady |= roundTrip is not null;
            RecentRoundTrip = SampleCount > WarmUpSamples ? roundTrip : null;
            MinRoundTrip = Min(MinRoundTrip, RecentRoundTrip);
            shortestInPeriod = Min(shortestInPeriod, RecentRoundTrip);
        }

        private static TimeSpan? Min(TimeSpan? one, TimeSpan? other) => one is null || other < one ? other : one;
    }
}
