using Paxos.Protocol;
using Paxos.Simulator.Applications;
using Paxos.Simulator.Checkers;
using Paxos.Simulator.Faults;
using Paxos.Simulator.History;

namespace Paxos.Simulator.Running;

/// <summary>
/// A run under faults. First safety: faults strike while applications work. Then liveness: a quorum and one of every other role at
/// least are healed and started, the others may stay dead, and within a bound of virtual time every application must get new answers and
/// every learner must have applied everything. Last, the history is judged.
/// </summary>
internal sealed class FaultRun : Simulation
{
    private const long LivenessMilliseconds = 20_000;
    private const long FewestDone = 3;

    private readonly Workload workload;
    private readonly Watchers watchers;
    private readonly Users? users;
    private readonly QuotaSetter? quotas;
    private readonly ValueFaults? values;
    private readonly Nemesis nemesis;
    private readonly long safetyMilliseconds;
    private readonly bool isDistant;

    public FaultRun(ulong seed, RunOptions options, Trace trace)
    {
        var kind = SeedRun.KindOf(seed);
        var random = new Prng(seed);
        var hasUsers = kind == RunKind.Users;
        isDistant = kind == RunKind.Distance;
        var topology = DrawTopology(kind, random);
        var rates = DrawFaults(kind, random).WithoutThese(options.Without);
        safetyMilliseconds = kind switch
        {
            RunKind.Distance => random.Next(2_500, 4_500),
            RunKind.Changing or RunKind.Users => random.Next(5_000, 9_000),
            _ => random.Next(6_000, 14_000),
        };
        var hasValues = kind == RunKind.Values;
        var drawn = LimitMemory(DrawOptions(random, topology), seed);
        drawn = hasValues ? drawn with { Values = ValueFaults.DrawLimits(random), SweepMilliseconds = 200 } : drawn;

        // The other kinds test the path that a leader takes where commits are fast, whatever delays they draw.
        drawn = isDistant ? drawn : drawn with { ForwardsVotes = false, PipelineDepthMax = 1 };
        World = new World(random, topology, drawn, trace) { Faults = rates, HasValueFiles = hasValues };
        values = hasValues ? new ValueFaults(World) : null;
        var hasViews = kind == RunKind.Views || (hasValues && random.Chance(0.5));
        Book = new RequestBook(World) { ReadsViews = hasViews, HasUrgentWrites = hasViews, SliceTimes = hasValues ? 4 : 1 };
        var hasQuotas = kind == RunKind.Quotas;
        var workloadRates = (kind == RunKind.Changing || isDistant, hasUsers || hasQuotas, hasValues) switch
        {
            (true, _, _) => WorkloadRates.DrawLight(random),
            (_, true, _) => WorkloadRates.DrawForUsers(random),
            (_, _, true) => WorkloadRates.DrawForValues(random),
            _ => WorkloadRates.Draw(random),
        };
        workloadRates = workloadRates with { OperationsMax = options.OperationsMax };
        users = hasUsers ? new Users(World, workloadRates, Book) : null;
        quotas = hasQuotas ? new QuotaSetter(World, workloadRates, Book) : null;
        watchers = new Watchers(World, workloadRates, Book) { Users = users };
        workload = new Workload(World, workloadRates, Book)
        {
            Users = users,

            // Where sessions are short, a request outlives them.
            DeadlineMilliseconds = random.Next(World.Options.SessionTimeToLiveMilliseconds < 10_000 ? 5_000 : 1_000, 10_000),
        };
        nemesis = new Nemesis(World, rates);
    }

    public override World World { get; }

    public override RequestBook Book { get; }

    public override void Run()
    {
        Phase($"safety for {safetyMilliseconds} ms: {World.Topology}; {World.Faults}");
        values?.Begin();
        World.StartAll();
        workload.Begin();
        watchers.Begin();
        users?.Begin();
        quotas?.Begin();
        nemesis.Begin();
        World.Agenda.Run(safetyMilliseconds);

        Phase("liveness");
        values?.IsOver = true;
        World.Faults = FaultRates.None with { DelayMilliseconds = 3, SyncMilliseconds = 3 };
        var ending = new Ending(World, nemesis);
        ending.Begin();
        workload.ResetDone();
        workload.IsUnbounded = true;
        workload.DeadlineMilliseconds = LivenessMilliseconds;
        RunUntil(() => workload.FewestDone >= FewestDone, () => $"some application gets no answers; {Book.DescribeOutstanding()}");
        workload.IsOver = true;
        users?.IsOver = true;
        quotas?.IsOver = true;
        RunUntil(() => workload.Waiting == 0, () => $"these get no reply: {Book.DescribeOutstanding()}");
        ending.HealRest();
        RunUntil(() => World.Topology.Spares == 0 || nemesis.Administrator.IsDone, nemesis.Administrator.Describe);
        RunUntil(() => World.Learners().All(learner => learner.Store.FirstLeaseEnd is null), () => "some lease does not end");
        watchers.DeadlineMax = 800;
        RunUntil(() => watchers.HaveEverything, watchers.Describe);
        watchers.IsOver = true;
        RunUntil(() => Book.Outstanding == 0, () => $"these watches get no reply: {Book.DescribeOutstanding()}");
        RunUntil(LearnersHaveEverything, DescribeLearners);
        RunUntil(() => GossipChecker.Disagreement(World) is null, () => GossipChecker.Disagreement(World)!);
        RunUntil(ValuesAreInOrder, () => values!.FindDisorder() ?? DescribeLearners());
        if (!isDistant)
        {
            ending.LetOneLie();
        }

        if (World.Counters.Chosen == 0)
        {
            throw new ViolationException("vacuous", "nothing was chosen");
        }

        CheckHistory();
    }

    // Small bounds, now and then, so that what they cut into pieces is put together again; thresholds so low that snapshots and trimming
    // are part of every run; and logs so short, often, that a snapshot is the only way back.
    private static ProtocolOptions DrawOptions(Prng random, Topology topology) => new()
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
        };
    }

    private void CheckHistory()
    {
        var replay = new LogReplay(World.Checkers.Log, World.Options.SessionTimeToLiveMilliseconds);
        var entries = (users, quotas) switch
        {
            (not null, _) => CheckUsers(replay),
            (_, not null) => new QuotaChecker(World.Counters).Check(Book.Entries, replay, World.Learners()),
            _ => Book.Entries,
        };
        HistoryChecker.Check(entries, replay);
        StoreChecker.Check(World, replay.Store());
        World.Counters.LeasesEnded += replay.LeasesEnded;
    }

    private static Topology DrawTopology(RunKind kind, Prng random) => kind switch
    {
        RunKind.Changing => Topology.DrawChanging(random),
        RunKind.Distance => Topology.DrawDistant(random),
        _ => Topology.Draw(random),
    };

    private static FaultRates DrawFaults(RunKind kind, Prng random) => kind switch
    {
        RunKind.Changing => FaultRates.DrawChanging(random),
        RunKind.Distance => FaultRates.DrawDistant(random),
        _ => random.Chance(0.05) ? FaultRates.None : FaultRates.Draw(random),
    };

    private IReadOnlyList<HistoryEntry> CheckUsers(LogReplay replay)
    {
        CommandKindChecker.Check(World.Checkers.Log);
        var rights = new RightsChecker(World.Counters);
        var rest = rights.Check(Book.Entries, replay);
        foreach (var learner in World.Learners())
        {
            if (rights.Access.FindDifference(learner.Store.Access) is { } difference)
            {
                throw new ViolationException("store", $"among users and roles, {learner.Id} {difference}");
            }
        }

        return rest;
    }

    private void RunUntil(Func<bool> condition, Func<string> describe) =>
        RunUntil("liveness", LivenessMilliseconds, condition, () => $"with everything healed, {describe()}");

    // It reads every value, so it is not asked after each event.
    private bool ValuesAreInOrder() =>
        values is null || (World.Agenda.Happened % 64 == 0 && LearnersHaveEverything() && values.FindDisorder() is null);
}
