using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Simulator.Faults;

namespace Paxos.Simulator.Features;

/// <summary>The set-up of a cluster of real roles. Recorded seeds depend on the order of its draws.</summary>
/// <param name="Features">What is on.</param>
/// <param name="Topology">Its processes.</param>
/// <param name="Faults">What fails or is slow.</param>
/// <param name="FaultMilliseconds">How long random faults strike; 0 without <see cref="Feature.Faults"/>.</param>
/// <param name="Options">The roles' durations and bounds.</param>
internal sealed record ClusterPlan(Feature Features, Topology Topology, FaultRates Faults, long FaultMilliseconds, ProtocolOptions Options)
{
    /// <summary>Draws a cluster that has the scenario's features.</summary>
    public static ClusterPlan Draw(Scenario scenario, Prng random)
    {
        var topology = DrawTopology(scenario, random);
        var faults = scenario.Has(Feature.Faults) ? DrawFaults(scenario, random) : DrawConditions(scenario, random);
        if (scenario.IsMixed && scenario.Has(Feature.OldClock))
        {
            faults = faults with { AgeMilliseconds = FaultRates.DrawAge(random) };
        }

        var milliseconds = DrawFaultMilliseconds(scenario, random);
        var options = DrawOptions(scenario, random, topology);
        return new ClusterPlan(scenario.Features, topology, faults.WithoutThese(scenario.Options.Without), milliseconds, options);
    }

    /// <summary>Makes the cluster, in which nothing runs yet.</summary>
    public World Build(Prng random, Trace trace)
    {
        var world = new World(random, Topology, Options, trace) { Faults = Faults, HasValueFiles = Features.HasFlag(Feature.ValueFiles) };
        if (Features.HasFlag(Feature.Slowness) || !Features.HasFlag(Feature.Faults))
        {
            world.Conditions = new LastingConditions(world, Faults);
        }

        return world;
    }

    private static Topology DrawTopology(Scenario scenario, Prng random)
    {
        var topology = scenario switch
        {
            _ when !scenario.Has(Feature.Faults) => Topology.DrawLasting(random),
            _ when scenario.Has(Feature.Distance) => Topology.DrawDistant(random),
            _ when scenario.Has(Feature.AcceptorChanges) => Topology.DrawChanging(random),
            _ => Topology.Draw(random),
        };
        return scenario.Has(Feature.AcceptorChanges) && topology.Spares == 0 ? topology.WithSpares(1) : topology;
    }

    private static FaultRates DrawFaults(Scenario scenario, Prng random)
    {
        // Under all faults at once few changes complete and few votes are forwarded, so only some mixed runs have them all.
        var hasAll = scenario.IsMixed && random.Chance(0.4);
        var faults = scenario switch
        {
            _ when scenario.Has(Feature.Distance) => FaultRates.DrawDistant(random, hasAll),
            _ when scenario.Has(Feature.AcceptorChanges) => FaultRates.DrawChanging(random, hasAll),
            _ => random.Chance(0.05) ? FaultRates.None : FaultRates.Draw(random),
        };

        // The small timeouts that go with faults are not meant for slower links or disks than these.
        return scenario.Has(Feature.Slowness)
            ? faults with { RoundTripMilliseconds = random.Next(2, 60), LastingSyncMilliseconds = random.Next(2, 30) }
            : faults;
    }

    private static FaultRates DrawConditions(Scenario scenario, Prng random) => scenario switch
    {
        _ when scenario.Has(Feature.Slowness) => FaultRates.DrawSlow(random),
        _ when scenario.Has(Feature.Distance) => FaultRates.None with { RoundTripMilliseconds = random.Next(4, 40) },
        _ when scenario.Has(Feature.OldClock) => FaultRates.DrawAged(random),
        _ => FaultRates.None,
    };

    private static long DrawFaultMilliseconds(Scenario scenario, Prng random) => scenario switch
    {
        _ when !scenario.Has(Feature.Faults) => 0,
        { IsMixed: false } when scenario.Has(Feature.Distance) => random.Next(2_500, 4_500),
        { IsMixed: false } when scenario.Has(Feature.AcceptorChanges | Feature.Users) => random.Next(5_000, 9_000),
        _ => random.Next(6_000, 14_000),
    };

    private static ProtocolOptions DrawOptions(Scenario scenario, Prng random, Topology topology)
    {
        var options = scenario switch
        {
            _ when scenario.Has(Feature.Faults) => LimitMemory(DrawSmallLimits(random, topology), scenario.Seed),
            { IsMixed: false } when scenario.Has(Feature.OldClock) =>
                new ProtocolOptions { TrimCopies = 1, SnapshotSlots = random.Chance(0.5) ? (int)random.Next(20, 60) : 16_384 },
            _ => DrawSizes(random, topology),
        };
        if (scenario.Has(Feature.Views))
        {
            options = options with { WholeResultBytesMax = (int)new Prng(scenario.Seed).Next(0, 100) };
        }

        if (scenario.Has(Feature.ValueFiles))
        {
            options = options with { Values = ValueFaults.DrawLimits(random), SweepMilliseconds = 200 };
        }

        if (scenario.Has(Feature.Faults) && scenario.Seed % 3 == 0)
        {
            // Budgets so small that ordinary batches pause, inside of operations too, and ordinary reads go to a view.
            options = options with { StepVisitsMax = 12 << (int)(scenario.Seed / 3 % 3) };
        }

        // The default of a real node, where it makes a difference. It delays the first trim, so not all such runs have it.
        var learners = topology.NamesOf(Role.Learner).Count;
        options = options with { TrimCopiesFollowCluster = options.TrimCopies == 2 && (learners > 2 || scenario.Seed % 5 == 0) };

        // Faults draw long delays, which would otherwise leave untested the path that a leader takes where commits are fast.
        var isNear = scenario.Has(Feature.Faults) && !scenario.Has(Feature.Distance);
        return isNear ? options with { ForwardsVotes = false, PipelineDepthMax = 1 } : options;
    }

    // Only sizes differ from the defaults, so that an empty learner needs a snapshot, other learners' logs or the acceptors' votes.
    private static ProtocolOptions DrawSizes(Prng random, Topology topology) => new()
    {
        TrimCopies = Math.Min(2, topology.NamesOf(Role.Learner).Count),
        SnapshotSlots = random.Chance(0.5) ? (int)random.Next(5, 30) : 16_384,
        SnapshotChunkBytes = (int)random.Next(1_000, 4_000),
        LogSlotsMax = random.Chance(0.5) ? 1 : 16_384,
    };

    // Small bounds, now and then, so that what they cut into pieces is put together again; thresholds so low that snapshots and trimming
    // are part of every run; and logs so short, often, that a snapshot is the only way back.
    private static ProtocolOptions DrawSmallLimits(Prng random, Topology topology) => new()
    {
        InFlightSlotsMax = (int)random.Next(1, 6),
        FenceSlots = 6,
        SessionTimeToLiveMilliseconds = random.Chance(0.4) ? (int)random.Next(800, 3_000) : 60_000,
        BatchBytesMax = 16 * 1024,
        ChunkBytesMax = random.Chance(0.3) ? (int)random.Next(2_000, 8_000) : 1 << 20,
        LearnWindowSlotsMax = random.Chance(0.2) ? (int)random.Next(8, 64) : 1_024,
        LogSlotsMax = random.Chance(0.5) ? (int)random.Next(4, 64) : 16_384,
        TrimCopies = topology.NamesOf(Role.Learner).Count == 1 ? 1 : (int)random.Next(1, 2),
        SnapshotSlots = (int)random.Next(5, 60),
        SnapshotBytes = random.Next(1_000, 20_000),
        SnapshotChunkBytes = (int)random.Next(100, 4_000),
        SnapshotItemsPerTickMax = (int)random.Next(5, 200),
        SnapshotRetryMilliseconds = 1_000,
        SnapshotStatusMilliseconds = (int)random.Next(100, 1_000),
        JournalPositionMilliseconds = (int)random.Next(50, 500),
        KnownPositionsMilliseconds = (int)random.Next(50, 2_000),
        StateReportMilliseconds = (int)random.Next(100, 1_000),
        FetchSlotsMax = random.Chance(0.3) ? (int)random.Next(16, 64) : 1_024,
        ReplaceAfterMilliseconds = topology.Spares > 0 ? (int)random.Next(200, 1_500) : 0,
    };

    // With an odd seed, acceptors keep a few chosen votes in memory or none, and read the others from their journals. They are
    // asked more often where learners keep little for one another, and where trims are rare.
    private static ProtocolOptions LimitMemory(ProtocolOptions options, ulong seed)
    {
        var random = new Prng(~seed);
        var snapshotFactor = random.Chance(0.5) ? 10 : 1;
        return seed % 2 == 0 ? options : options with
        {
            VoteTailBytesMax = random.Chance(0.6) ? 0 : random.Next(500, 5_000),
            LogSlotsMax = random.Chance(0.5) ? (int)random.Next(1, 4) : options.LogSlotsMax,
            SnapshotSlots = options.SnapshotSlots * snapshotFactor,
            SnapshotBytes = options.SnapshotBytes * snapshotFactor,
            VotePageMilliseconds = random.Chance(0.5) ? 1_000 : options.VotePageMilliseconds,
            VotePagesMax = (int)random.Next(1, 3),
            VoteWaitersMax = random.Chance(0.3) ? (int)random.Next(4, 16) : options.VoteWaitersMax,
            LearnWindowBytesMax = random.Chance(0.3) ? random.Next(2_000, 20_000) : options.LearnWindowBytesMax,
            Views = new(ViewBytes: random.Next(0, 20_000), StoreBytes: 0),
            InquiryBytesMin = random.Chance(0.3) ? 0 : options.InquiryBytesMin,
            ReplayVisitsMax = random.Chance(0.3) ? 0 : options.ReplayVisitsMax,
        };
    }
}
