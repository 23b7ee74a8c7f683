using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Primitives.Timing;
using Paxos.Serving;
using Paxos.Simulator.Faults;
using Paxos.Simulator.Features;

namespace Paxos.Simulator.Lifecycle;

/// <summary>
/// Draws a site's cluster. A run lasts minutes, so most clusters are one process. Their faults are mild, because the checkers hold them to
/// the manual's times.
/// </summary>
internal static class SitePlan
{
    public static World Build(Region region, string name, Topology? given)
    {
        var (scenario, random) = (region.Scenario, region.Random);
        var topology = given ?? random.Next(1, scenario.Has(Feature.Distance | Feature.AcceptorChanges) ? 14 : 28) switch
        {
            1 => Topology.Apart(proposers: 1, acceptors: 1, learners: 2, clients: 2),
            2 or 3 => Topology.Together(3),
            _ => Topology.Together(1),
        };
        topology = topology.WithSpares(scenario.Has(Feature.AcceptorChanges) && random.Chance(0.4) ? 1 : 0);
        topology = topology with { Processes = [.. topology.Processes.Select(plan => plan with { Name = $"{name}-{plan.Name}" })] };
        var faults = DrawFaults(scenario, random).WithoutThese(scenario.Options.Without);
        var world = new World(random, topology, DrawOptions(scenario, random, topology), scenario.Trace)
        {
            Agenda = region.Agenda,
            TickMilliseconds = RoleClock.StepMillisecondsMax,
            Faults = faults,
            HasValueFiles = scenario.Has(Feature.ValueFiles),
            ReadDate = () => new CommitDate(Region.StartDate + region.Agenda.Now),
        };
        world.Conditions = new LastingConditions(world, faults);
        world.Programs = new Programs(world, scenario.Has(Feature.TwoVersions));
        return world;
    }

    private static FaultRates DrawFaults(Scenario scenario, Prng random) => new()
    {
        Drop = scenario.Has(Feature.Faults) ? 0.005 : 0,
        Duplicate = scenario.Has(Feature.Faults) ? 0.01 : 0,
        RoundTripMilliseconds = scenario.Has(Feature.Distance) ? random.Next(4, 40) : 0,
        LastingSyncMilliseconds = scenario.Has(Feature.Slowness) ? random.Next(2, 40) : 0,
        AgeMilliseconds = scenario.Has(Feature.OldClock) ? FaultRates.DrawAge(random) : 0,
    };

    private static ProtocolOptions DrawOptions(Scenario scenario, Prng random, Topology topology) => new()
    {
        TrimCopies = Math.Min(2, topology.NamesOf(Role.Learner).Count),
        SnapshotSlots = random.Chance(0.5) ? (int)random.Next(30, 100) : 16_384,
        SnapshotChunkBytes = (int)random.Next(2_000, 16_000),
        SnapshotRetryMilliseconds = 2_000,
        ReplaceAfterMilliseconds = 1_000,
        BatchBytesMax = 16 * 1024,
        Values = scenario.Has(Feature.ValueFiles) ? ValueFaults.DrawLimits(random) with { ScrubMilliseconds = 60_000 } : new(),

        // Most messages of a run would be those of idle nodes.
        HeartbeatMilliseconds = 300,
        QuorumTimeoutMilliseconds = 1_000,
        ElectionMinimumMilliseconds = 1_000,
        ElectionMaximumMilliseconds = 1_500,
        IdentityRequestMilliseconds = 500,
        SubscribeMilliseconds = 400,
        ProgressReportMilliseconds = 500,
        JournalPositionMilliseconds = 2_000,
    };
}
