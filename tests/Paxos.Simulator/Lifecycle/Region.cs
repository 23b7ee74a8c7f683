using Paxos.Protocol;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Paxos.Simulator.Features;
using Paxos.Simulator.Lifecycle.Owning;

namespace Paxos.Simulator.Lifecycle;

/// <summary>What the sites of a run share: time, randomness, the object store, and the network between them.</summary>
internal sealed class Region : TimeProvider
{
    /// <summary>The Unix time at which a run begins, in milliseconds. It is a midnight, so a time of day is the trace's time.</summary>
    public const long StartDate = 1_798_761_600_000;

    public Region(Scenario scenario)
    {
        Scenario = scenario;
        Random = new Prng(scenario.Seed);
        LatencyMax = Random.Chance(0.5) ? 5 : 80;
        LossRate = scenario.Has(Feature.Faults) && Random.Chance(0.5) ? 0.005 : 0;
        Bucket = new Bucket(this);
    }

    public static Caller Root { get; } = new(CallerKind.Name, AccessTable.Root);

    public Scenario Scenario { get; }

    public Prng Random { get; }

    public Agenda Agenda { get; } = new();

    public Bucket Bucket { get; }

    /// <summary>The longest way between two sites, in milliseconds.</summary>
    public long LatencyMax { get; }

    /// <summary>The share of the calls to another site or to the object store that fail.</summary>
    public double LossRate { get; }

    /// <summary>The clusters that have folders, by site. A site's name is also its URL.</summary>
    public Dictionary<string, ISite> Sites { get; } = [];

    /// <summary>The sites that do not reach their source.</summary>
    public HashSet<string> CutOff { get; } = [];

    public override long TimestampFrequency => 1_000;

    public override long GetTimestamp() => Agenda.Now;

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.FromUnixTimeMilliseconds(StartDate + Agenda.Now);

    public T Pick<T>(IReadOnlyList<T> choices) => choices[(int)Random.Next(0, choices.Count - 1)];

    public byte[] DrawTokenKey() => [.. Enumerable.Range(0, AccessTable.TokenKeyBytes).Select(_ => (byte)Random.NextBits())];

    public void Note(string text) => Scenario.Trace.Note(Agenda.Now, TraceKind.Phase, default, default, [], text);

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

/// <summary>An etcd, or a cluster of this store, as its callers see it.</summary>
internal interface ISite
{
    public bool IsUp { get; }

    public void Start(Manifest manifest);

    public void Stop(bool isGraceful);

    /// <param name="respond">Gets null if the call fails without a result.</param>
    public void Send(Caller? caller, Operation operation, RequestKind kind, Action<OperationResult?> respond);

    public SiteStatus? ReadStatus();
}
