using Paxos.Protocol;
using Paxos.Simulator.Applications;
using Paxos.Simulator.Checkers;
using Paxos.Simulator.Faults;
using Paxos.Simulator.History;

namespace Paxos.Simulator.Running;

/// <summary>
/// The run of one seed. First safety: faults strike while applications work. Then liveness: a quorum and one of every other role at
/// least are healed and started, the others may stay dead, and within a bound of virtual time every application must get new answers and
/// every learner must have applied everything. Last, the history is judged.
/// </summary>
internal sealed class SeedRun
{
    /// <summary>The number of seeds of each <see cref="RunKind"/>.</summary>
    public const ulong KindSeeds = 1_000_000;

    private const long LivenessMilliseconds = 20_000;
    private const long FewestDone = 3;

    private readonly ulong seed;
    private readonly Trace trace;
    private readonly World world;
    private readonly RequestBook book;
    private readonly Workload workload;
    private readonly Watchers watchers;
    private readonly Users? users;
    private readonly QuotaSetter? quotas;
    private readonly ValueFaults? values;
    private readonly Nemesis nemesis;
    private readonly long safetyMilliseconds;

    private SeedRun(ulong seed, RunOptions options, Trace trace)
    {
        this.seed = seed;
        this.trace = trace;
        var random = new Prng(seed);
        var (isChanging, hasUsers) = (KindOf(seed) == RunKind.Changing, KindOf(seed) == RunKind.Users);
        var topology = isChanging ? Topology.DrawChanging(random) : Topology.Draw(random);
        var rates = isChanging ? FaultRates.DrawChanging(random) : random.Chance(0.05) ? FaultRates.None : FaultRates.Draw(random);
        rates = rates.WithoutThese(options.Without);
        safetyMilliseconds = isChanging || hasUsers ? random.Next(5_000, 9_000) : random.Next(6_000, 14_000);
        var (hasValues, drawn) = (KindOf(seed) == RunKind.Values, LimitMemory(DrawOptions(random, topology), seed));
        drawn = hasValues ? drawn with { Values = ValueFaults.DrawLimits(random), SweepMilliseconds = 200 } : drawn;
        world = new World(random, topology, drawn, trace) { Faults = rates, HasValueFiles = hasValues };
        values = hasValues ? new ValueFaults(world) : null;
        var hasViews = KindOf(seed) == RunKind.Views || (hasValues && random.Chance(0.5));
        book = new RequestBook(world) { ReadsViews = hasViews, HasUrgentWrites = hasViews, SliceTimes = hasValues ? 4 : 1 };
        var hasQuotas = KindOf(seed) == RunKind.Quotas;
        var workloadRates = isChanging ? WorkloadRates.DrawLight(random)
            : hasUsers || hasQuotas ? WorkloadRates.DrawForUsers(random)
            : hasValues ? WorkloadRates.DrawForValues(random)
            : WorkloadRates.Draw(random);
        workloadRates = workloadRates with { OperationsMax = options.OperationsMax };
        users = hasUsers ? new Users(world, workloadRates, book) : null;
        quotas = hasQuotas ? new QuotaSetter(world, workloadRates, book) : null;
        watchers = new Watchers(world, workloadRates, book) { Users = users };
        workload = new Workload(world, workloadRates, book)
        {
            Users = users,

            // Where sessions are short, a request outlives them.
            DeadlineMilliseconds = random.Next(world.Options.SessionTimeToLiveMilliseconds < 10_000 ? 5_000 : 1_000, 10_000),
        };
        nemesis = new Nemesis(world, rates);
    }

    /// <summary>The names of the bugs that can be planted; none where the core is compiled as it is shipped.</summary>
    public static IReadOnlyList<string> Mutations { get; } =
#if PLANTED_BUGS
        [.. Enum.GetNames<PlantedBug>().Where(name => name != nameof(PlantedBug.None))];
#else
        [];
#endif

    /// <summary>What the run of a seed is about.</summary>
    public static RunKind KindOf(ulong seed) => (RunKind)Math.Min((ulong)RunKind.Values, (Math.Max(1, seed) - 1) / KindSeeds);

    /// <summary>Runs a seed.</summary>
    /// <param name="seed">It decides everything.</param>
    /// <param name="options">What is taken away; null for nothing.</param>
    /// <param name="text">Whether the trace makes text.</param>
    /// <param name="tailMax">Lines of the trace to keep.</param>
    /// <param name="write">Takes each line; null for nobody.</param>
    public static SeedResult Run(
        ulong seed,
        RunOptions? options = null,
        TraceText text = TraceText.None,
        int tailMax = 0,
        Action<string>? write = null)
    {
#if PLANTED_BUGS
        Planted.Active = options is { Mutation.Length: > 0 } ? Enum.Parse<PlantedBug>(options.Mutation) : PlantedBug.None;
#endif
        using var trace = new Trace(text, tailMax, write);
        return new SeedRun(seed, options ?? RunOptions.Whole, trace).Run();
    }

    // Small bounds, now and then, so that what they cut into pieces is put together again; thresholds so low that snapshots and trimming
    // are part of every run; and logs so short, often, that a snapshot is the only way back.
    private static ProtocolOptions DrawOptions(Prng random, Topology topology) => new()
    {
        InFlightSlotsMax = (int)random.Next(1, 6),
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

    private SeedResult Run()
    {
        var (checker, violation) = (string.Empty, (string?)null);
        try
        {
            RunPhases();
        }
        catch (ViolationException found)
        {
            (checker, violation) = (found.Checker, found.Message);
        }
        catch (InvariantException broken)
        {
            (checker, violation) = ("invariant", broken.Message);
        }
#pragma warning disable CA1031 // Whatever a role throws ends its process in production, so any exception is a finding of this seed.
        catch (Exception thrown)
#pragma warning restore CA1031
        {
            (checker, violation) = ("exception", thrown.ToString());
        }

        var counters = world.Counters;
        counters.Steps = world.Agenda.Happened;
        counters.RunsWithChosen = counters.Chosen > 0 ? 1 : 0;
        counters.RunsWithChanges = counters.AcceptorChanges > 0 ? 1 : 0;
        counters.RunsWithLeaderChange = counters.LeaderChanges > 0 ? 1 : 0;
        return new SeedResult(
            seed, violation, checker, counters, trace.Hash(), trace.Tail, world.Topology.ToString(), book.Entries.Count);
    }

    private void RunPhases()
    {
        Phase($"safety for {safetyMilliseconds} ms: {world.Topology}; {world.Faults}");
        values?.Begin();
        world.StartAll();
        workload.Begin();
        watchers.Begin();
        users?.Begin();
        quotas?.Begin();
        nemesis.Begin();
        world.Agenda.Run(safetyMilliseconds);

        Phase("liveness");
        values?.IsOver = true;
        world.Faults = FaultRates.None with { DelayMilliseconds = 3, SyncMilliseconds = 3 };
        var ending = new Ending(world, nemesis);
        ending.Begin();
        workload.ResetDone();
        workload.IsUnbounded = true;
        workload.DeadlineMilliseconds = LivenessMilliseconds;
        RunUntil(() => workload.FewestDone >= FewestDone, () => $"some application gets no answers; {book.DescribeOutstanding()}");
        workload.IsOver = true;
        users?.IsOver = true;
        quotas?.IsOver = true;
        RunUntil(() => workload.Waiting == 0, () => $"these get no reply: {book.DescribeOutstanding()}");
        ending.HealRest();
        RunUntil(() => world.Topology.Spares == 0 || nemesis.Administrator.IsDone, nemesis.Administrator.Describe);
        RunUntil(() => world.Learners().All(learner => learner.Store.FirstLeaseEnd is null), () => "some lease does not end");
        watchers.DeadlineMax = 800;
        RunUntil(() => watchers.HaveEverything, watchers.Describe);
        watchers.IsOver = true;
        RunUntil(() => book.Outstanding == 0, () => $"these watches get no reply: {book.DescribeOutstanding()}");
        RunUntil(LearnersHaveEverything, DescribeLearners);
        RunUntil(() => GossipChecker.Disagreement(world) is null, () => GossipChecker.Disagreement(world)!);
        RunUntil(ValuesAreInOrder, () => values!.FindDisorder() ?? DescribeLearners());
        ending.LetOneLie();
        if (world.Counters.Chosen == 0)
        {
            throw new ViolationException("vacuous", "nothing was chosen");
        }

        CheckHistory();
    }

    private void CheckHistory()
    {
        var replay = new LogReplay(world.Checkers.Log, world.Options.SessionTimeToLiveMilliseconds);
        var entries = users is not null ? CheckUsers(replay)
            : quotas is not null ? new QuotaChecker(world.Counters).Check(book.Entries, replay, world.Learners())
            : book.Entries;
        HistoryChecker.Check(entries, replay);
        StoreChecker.Check(world, replay.Store());
        world.Counters.LeasesEnded += replay.LeasesEnded;
    }

    private IReadOnlyList<HistoryEntry> CheckUsers(LogReplay replay)
    {
        CommandKindChecker.Check(world.Checkers.Log);
        var rights = new RightsChecker(world.Counters);
        var rest = rights.Check(book.Entries, replay);
        foreach (var learner in world.Learners())
        {
            if (rights.Access.FindDifference(learner.Store.Access) is { } difference)
            {
                throw new ViolationException("store", $"among users and roles, {learner.Id} {difference}");
            }
        }

        return rest;
    }

    private void Phase(string what) => world.Note(TraceKind.Phase, default, default, [], what);

    private void RunUntil(Func<bool> condition, Func<string> describe)
    {
        var limit = world.Agenda.Now + LivenessMilliseconds;
        while (!condition())
        {
            if (!world.Agenda.RunNext(limit))
            {
                NoteRoles();
                throw new ViolationException("liveness", $"{LivenessMilliseconds} ms after everything was healed, {describe()}");
            }
        }
    }

    private void NoteRoles()
    {
        Phase($"stuck: {string.Join(' ', world.Checkers.Configurations.TakeLast(3))}; {nemesis.Administrator.Describe()}");
        foreach (var node in world.Processes.SelectMany(process => process.Roles).Select(host => host.Node))
        {
            Phase($"stuck: {node.Id} in epoch {node.Configuration?.Epoch}: {node.NotReadyReason}");
        }
    }

    // It reads every value, so it is not asked after each event.
    private bool ValuesAreInOrder() =>
        values is null || (world.Agenda.Happened % 64 == 0 && LearnersHaveEverything() && values.FindDisorder() is null);

    private bool LearnersHaveEverything()
    {
        var chosen = world.Checkers.Log;
        return world.Learners().All(learner => learner.AppliedTo == chosen.Prefix && chosen.Count == chosen.Prefix.Number);
    }

    private string DescribeLearners() =>
        $"slots up to {world.Checkers.Log.Prefix} are chosen without a gap, {world.Checkers.Log.Count} in all, and learners have "
        + string.Join(", ", world.Learners().Select(learner => $"{learner.Id} {learner.AppliedTo} of {learner.KnownChosenTo}"));
}
