using Paxos.Consensus.Log;
using Paxos.Serving.Roles;
using Paxos.Store;

namespace Paxos.Simulator.Checkers;

/// <summary>
/// Judges the life of each lease from both sides, by true time (rules C2 and C3). A lease has ended when the first learner has applied its
/// end.
/// </summary>
internal sealed class LeaseJudge
{
    // Clocks count whole milliseconds.
    private const long RoundingMilliseconds = 2;

    private readonly World world;
    private readonly double drift;
    private readonly long stepMilliseconds;
    private readonly SortedDictionary<long, Renewal> renewals = [];
    private readonly SortedDictionary<long, long> ends = [];
    private readonly List<(long From, long To)> outages = [];
    private IReadOnlyList<long> alive = [];
    private Slot seenTo;

    /// <summary>Begins to watch the learners.</summary>
    /// <param name="world">The cluster.</param>
    /// <param name="drift">How far a clock may run fast or slow, as a fraction.</param>
    /// <param name="stepMilliseconds">See <see cref="LastingConditions.StepMilliseconds"/>.</param>
    public LeaseJudge(World world, double drift, long stepMilliseconds)
    {
        this.world = world;
        this.drift = drift;
        this.stepMilliseconds = stepMilliseconds;
        world.Applied += OnApplied;
    }

    /// <summary>How many leases have not ended.</summary>
    public int AliveCount => alive.Count;

    /// <summary>A grant or a renewal was acknowledged just now.</summary>
    public void OnRenewed(long lease, long timeToLiveMilliseconds, long sentAt) =>
        renewals[lease] = new Renewal(timeToLiveMilliseconds, sentAt, world.Agenda.Now, IsLast: true);

    /// <summary>Another renewal is under way, and may take effect without an answer.</summary>
    public void OnRenewing(long lease) => renewals[lease] = renewals[lease] with { IsLast = false };

    /// <summary>From now on the cluster may be unable to commit.</summary>
    public void BeginOutage() => outages.Add((world.Agenda.Now, long.MaxValue));

    /// <summary>A write was answered again.</summary>
    public void EndOutage() => outages[^1] = (outages[^1].From, world.Agenda.Now);

    /// <summary>Judges all leases, which have ended.</summary>
    /// <exception cref="ViolationException">One ended early or late.</exception>
    public void CheckEnds()
    {
        foreach (var (lease, renewal) in renewals)
        {
            var lived = ends[lease] - renewal.SentAt;
            if (lived + RoundingMilliseconds < renewal.TimeToLive / (1 + drift))
            {
                throw new ViolationException("lease-early", $"C2: lease {lease} of {renewal.TimeToLive} ms ended after {lived} ms");
            }

            var late = ends[lease] - renewal.AnsweredAt - (long)(renewal.TimeToLive / (1 - drift));
            var allowed = FindLatenessAllowed(renewal.SentAt, ends[lease]);
            if (renewal.IsLast && late > allowed)
            {
                throw new ViolationException("lease-late", $"C3: lease {lease} ended {late} ms late, and {allowed} ms are allowed");
            }

            world.Counters.LeasesJudged++;
        }
    }

    // A second for each outage, and at least one; the outages themselves; and the commits that carry the time before and after each.
    private long FindLatenessAllowed(long from, long to)
    {
        var met = outages.Where(outage => outage.To >= from && outage.From <= to).ToArray();
        return (Math.Max(1, met.Length) * (1_000 + (6 * stepMilliseconds))) + met.Sum(outage => outage.To - outage.From);
    }

    private void OnApplied(Learner learner)
    {
        if (learner.AppliedTo <= seenTo)
        {
            return;
        }

        seenTo = learner.AppliedTo;
        var present = ((LeasesResult)learner.Store.Read(new LeasesOperation())).Leases;
        foreach (var lease in alive.Except(present))
        {
            ends[lease] = world.Agenda.Now;
        }

        alive = present;
    }

    private sealed record Renewal(long TimeToLive, long SentAt, long AnsweredAt, bool IsLast);
}
