using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Simulator.Features;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle;

/// <summary>What the sites of a run share: time, randomness, the object store, and the network between them.</summary>
internal sealed class Region : TimeProvider
{
    /// <summary>The Unix time at which a run begins, in milliseconds. It is a midnight, so a time of day is the trace's time.</summary>
    public const long StartDate = 1_798_761_600_000;

    private const long TimeoutMilliseconds = 3_000;

    private readonly List<Action> held = [];

    public Region(Scenario scenario)
    {
        Scenario = scenario;
        Random = new Prng(scenario.Seed);
        LatencyMax = Random.Chance(0.5) ? 5 : 80;
        LossRate = scenario.Has(Feature.Faults) && Random.Chance(0.5) ? 0.005 : 0;
        Feeders = new("", "") { PageKeys = Pick([4, 2_000]), HistoryRevisions = Pick([2, 10_000]), CommandBytes = 8_000 };
        Bucket = new Bucket(this);
    }

    /// <summary>A site's store may have changed.</summary>
    public event Action<Site>? Changed;

    /// <summary>An operation of <see cref="Site.Run"/> has its result. It was sent at that time, and in that state.</summary>
    public event Action<Site, Operation, OperationResult, long, ReplicaState>? Answered;

    public static ReplicaProblem NoResponse { get; } = new(ReplicaCondition.SourceUnreachable, "no response in time");

    public static Caller Root { get; } = new(CallerKind.Name, AccessTable.Root);

    public Scenario Scenario { get; }

    public Prng Random { get; }

    public Agenda Agenda { get; } = new();

    public Bucket Bucket { get; }

    /// <summary>The longest way between two sites, in milliseconds.</summary>
    public long LatencyMax { get; set; }

    /// <summary>The same for a feeder's calls to its own store.</summary>
    public long StoreLatencyMax { get; set; }

    /// <summary>What a feeder's or an administrator's command takes beyond the way.</summary>
    public long CommandMilliseconds { get; set; }

    /// <summary>By how much the date of a client node may be wrong, in milliseconds.</summary>
    public long SkewMax { get; set; }

    /// <summary>What the feeders have in common.</summary>
    public FeederOptions Feeders { get; set; }

    /// <summary>Scales how often calls time out, commands take effect long after that, and watches stall.</summary>
    public double TimeoutRate { get; set; }

    /// <summary>Whether no call reaches a site or its caller, because <see cref="Site.Run"/> waits for a result.</summary>
    public bool IsHolding { get; private set; }

    /// <summary>What has happened between the sites.</summary>
    public Counters Counters { get; } = new();

    /// <summary>Every cluster of real roles, also those that have lost their folders.</summary>
    public List<World> Worlds { get; } = [];

    /// <summary>The share of the calls to another site or to the object store that fail.</summary>
    public double LossRate { get; }

    /// <summary>The sites that have folders, by name.</summary>
    public Dictionary<string, Site> Sites { get; } = [];

    /// <summary>The sites that do not reach their source.</summary>
    public HashSet<string> CutOff { get; } = [];

    public override long TimestampFrequency => 1_000;

    public override long GetTimestamp() => Agenda.Now;

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.FromUnixTimeMilliseconds(StartDate + Agenda.Now);

    public T Pick<T>(params IReadOnlyList<T> choices) => choices[(int)Random.Next(0, choices.Count - 1)];

    public Site At(string url) => Sites[url];

    public Counters Count()
    {
        var sum = new Counters { Steps = Agenda.Happened };
        sum.Add(Counters);
        Worlds.ForEach(world => sum.Add(world.Counters));
        return sum;
    }

    public void OnChanged(Site site) => Changed?.Invoke(site);

    public byte[] DrawTokenKey() => [.. Enumerable.Range(0, AccessTable.TokenKeyBytes).Select(_ => (byte)Random.NextBits())];

    public void Note(string text) => Scenario.Trace.Note(Agenda.Now, TraceKind.Phase, default, default, [], text);

    /// <summary>Lets a call or its response arrive after a while, but not while <see cref="IsHolding"/>.</summary>
    public void Deliver(long milliseconds, Action arrive) => Agenda.After(milliseconds, () =>
    {
        if (IsHolding)
        {
            held.Add(arrive);
        }
        else
        {
            arrive();
        }
    });

    /// <summary>Carries a call there and back. The caller gets the problem that it met, or a timeout.</summary>
    public void Call(long latencyMax, bool isWrite, Action<Action<ReplicaProblem?>> serve, Action<ReplicaProblem?> respond)
    {
        var travel = Random.Next(Math.Min(1, latencyMax), latencyMax) + (isWrite ? CommandMilliseconds : 0);
        if (!Random.Chance(isWrite ? 2 * TimeoutRate : TimeoutRate / 2))
        {
            Deliver(travel, () => serve(problem => Deliver(Random.Next(0, latencyMax), () => respond(problem))));
            return;
        }

        Deliver(Pick(travel, TimeoutMilliseconds), () => respond(NoResponse));
        if (isWrite && Random.Chance(0.8))
        {
            Counters.LateCommands++;
            Deliver(Random.Next(1, Pick(100, 5_000, 20_000)), () => serve(_ => { }));
        }
    }

    /// <summary>Runs an operation at a site. No feeder gets between two such calls, unless time is made to pass.</summary>
    public OperationResult RunAlone(Site site, Operation operation, Action<Action<OperationResult?>> send)
    {
        var (sentAt, before) = (Agenda.Now, site.State);
        IsHolding = true;
        var result = Await(send) ?? throw new ViolationException("replies", $"{site.Name} does not respond to {operation}");
        IsHolding = false;
        held.ForEach(arrive => Deliver(0, arrive));
        held.Clear();
        Note($"{site.Name} runs {operation.GetType().Name}: {result.GetType().Name} at revision {site.Store.Revision}");
        Answered?.Invoke(site, operation, result, sentAt, before);
        return result;
    }

    /// <param name="seconds">For fast links and commands; slow ones get more.</param>
    public void RunUntil(string what, int seconds, Func<bool> holds, long stepMilliseconds = 250)
    {
        for (var end = Agenda.Now + (seconds * (1_000 + CommandMilliseconds + (10 * LatencyMax))); !holds(); Agenda.Run(stepMilliseconds))
        {
            if (Agenda.Now >= end)
            {
                throw new ViolationException("replica-liveness", $"waited in vain for {what}. {string.Join(" | ", Sites.Values)}");
            }
        }
    }

    /// <summary>Makes a call, and lets time pass until it ends.</summary>
    public T Await<T>(Action<Action<T>> call)
    {
        var results = new List<T>(1);
        call(results.Add);
        for (var limit = Agenda.Now + 60_000; results.Count == 0;)
        {
            if (!Agenda.RunNext(limit))
            {
                throw new ViolationException("replies", "a call has not ended after a minute");
            }
        }

        return results[0];
    }
}
