using Paxos.Simulator.Archiving;
using Paxos.Simulator.Flow;
using Paxos.Simulator.Lifecycle.Drills;
using Paxos.Simulator.Lifecycle.Pairs;
using Paxos.Simulator.Running;
using Paxos.Simulator.Watching;

namespace Paxos.Simulator.Features;

/// <summary>A named choice of features. Each has a million seeds, in the order of <see cref="All"/>; the last has the rest.</summary>
/// <param name="Name">As on a command line.</param>
/// <param name="Features">What is on; null if each seed draws that.</param>
/// <param name="FirstCounter">A batch must raise the counters from this one up to the next preset's.</param>
internal sealed record Preset(string Name, Feature? Features, string FirstCounter)
{
    /// <summary>The number of seeds of each.</summary>
    public const ulong Seeds = 1_000_000;

    // In a smaller batch, chance decides what happens.
    private const int SeedsJudgedMin = 200;

    public static Preset Mixed { get; } = new("mixed", Features: null, nameof(Counters.SlowWrites));

    public static IReadOnlyList<Preset> All { get; } =
    [
        new("faults", Feature.Faults, nameof(Counters.Steps)),
        new("changes", Feature.Faults | Feature.AcceptorChanges, nameof(Counters.AcceptorChanges)),
        new("users", Feature.Faults | Feature.Users, nameof(Counters.AccessChanges)),
        new("views", Feature.Faults | Feature.Views, nameof(Counters.Slices)),
        new("quotas", Feature.Faults | Feature.Quotas, nameof(Counters.QuotaChanges)),
        new("values", Feature.Faults | Feature.ValueFiles, nameof(Counters.ValuesRead)),
        new("slow", Feature.Slowness | Feature.AcceptorChanges, nameof(Counters.SlowRequests)) { ChangesLeaders = false },
        new("leases", Feature.OldClock | Feature.Leases, nameof(Counters.LeasesJudged)) { Script = it => new LeaseRun(it) },
        Component("archive", Feature.Archive, nameof(Counters.Restores), it => new ArchiveRun(it.Seed, it.Options, it.Trace)),
        Component("watches", Feature.Watches, nameof(Counters.EventsJudged), it => new WatchRun(it.Seed, it.Options, it.Trace)),
        Component("flow", Feature.None, nameof(Counters.CreditWaits), it => new FlowRun(it.Seed, it.Trace)),
        new("distance", Feature.Faults | Feature.Distance, nameof(Counters.EarlySlots)) { ChangesLeaders = false },
        new("replicas", Feature.Standby, nameof(Counters.ReplicatedRevisions))
        {
            Script = it => new ReplicaRun(it),
            ChangesLeaders = false,
        },
        Mixed,
        new("gray", Feature.None, nameof(Counters.CutLinks)) { Script = GrayRun.Of, ChangesLeaders = false },
        new("thin", Feature.None, nameof(Counters.ThinBytes)) { Script = it => new ThinRun(it), ChangesLeaders = false },
        new("health", Feature.None, nameof(Counters.ClaimsTried)) { Script = Health.HealthRun.Of, ChangesLeaders = false },
        new("pair", Feature.None, nameof(Counters.ReplacedBoots)) { Script = it => new PairRun(it), ChangesLeaders = false },
    ];

    /// <summary>Its own course of events; null if the features decide that.</summary>
    public Func<Scenario, ISeededRun>? Script { get; private init; }

    public ulong FirstSeed => 1 + (Seeds * (ulong)All.TakeWhile(preset => preset != this).Count());

    private bool ChangesLeaders { get; init; } = true;

    /// <summary>The preset to which a seed belongs.</summary>
    public static Preset Of(ulong seed) => All[(int)Math.Min((ulong)All.Count - 1, (Math.Max(1, seed) - 1) / Seeds)];

    /// <summary>What a batch of its seeds should have had and has not.</summary>
    public IEnumerable<string> FindMissing(Counters counters, int seeds)
    {
        if (seeds < SeedsJudgedMin)
        {
            yield break;
        }

        foreach (var name in counters.FindZeros(FirstCounter, before: this == All[^1] ? null : Of(FirstSeed + Seeds).FirstCounter))
        {
            yield return $"in {seeds} seeds there was no {name}.";
        }

        if (Features == (Feature.Faults | Feature.AcceptorChanges) && counters.RunsWithChanges * 2 < seeds)
        {
            yield return $"only {counters.RunsWithChanges} of {seeds} seeds had a change of the acceptors; half must.";
        }

        if (ChangesLeaders && counters.RunsWithLeaderChange * 2 < seeds)
        {
            yield return $"only {counters.RunsWithLeaderChange} of {seeds} seeds had a leader change; half must.";
        }
    }

    // One real component with a list in the place of consensus, so that a run can cover months or hundreds of callers.
    private static Preset Component(string name, Feature features, string firstCounter, Func<Scenario, ISeededRun> script) =>
        new(name, features, firstCounter) { Script = script, ChangesLeaders = false };
}
