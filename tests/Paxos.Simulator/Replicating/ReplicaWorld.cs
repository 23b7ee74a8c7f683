using Paxos.Protocol;
using Paxos.Protocol.Replicating;
using Paxos.Protocol.Store;

namespace Paxos.Simulator.Replicating;

/// <summary>
/// The clusters of a run, and the network between them, which loses calls and delivers some long after they have timed out.
/// </summary>
internal sealed class ReplicaWorld
{
    private const long TimeoutMilliseconds = 3_000;

    private readonly Trace trace;

    public ReplicaWorld(Prng random, Trace trace)
    {
        Random = random;
        this.trace = trace;
        Judge = new ReplicaJudge(this);
        LatencyMax = Pick(2, 20, 150);
        SyncMilliseconds = Pick(0, 0, 0, 30, 2_500);
        Options = new FeederOptions("", "")
        {
            LeasesPerRound = 6,
            EntryBytesMax = 500,
            CommandBytes = SyncMilliseconds > 1_000 ? 100_000 : Pick(60, 300, 100_000),
            PageKeys = Pick(3, 100),
            HistoryRevisions = Pick(3, 1_000),
            ComparisonPauseMilliseconds = Pick(10_000, 40_000),
            ResyncsWithoutProof = Random.Chance(0.5),
        };
    }

    public Prng Random { get; }

    public Agenda Agenda { get; init; } = new();

    public Counters Counters { get; } = new();

    public ReplicaJudge Judge { get; }

    public FeederOptions Options { get; }

    public long LatencyMax { get; }

    /// <summary>What a command takes beyond the network.</summary>
    public long SyncMilliseconds { get; }

    public double LossRate { get; set; }

    public List<StoreCluster> Clusters { get; } = [];

    public static void Expect(bool holds, string checker, Func<string> otherwise)
    {
        if (!holds)
        {
            throw new ViolationException(checker, otherwise());
        }
    }

    public T Pick<T>(params ReadOnlySpan<T> choices) => choices[(int)Random.Next(0, choices.Length - 1)];

    /// <summary>A cluster's name is also its URL.</summary>
    public StoreCluster At(string url) => Clusters.Single(cluster => cluster.Name == url);

    public void Note(string subject, string text) =>
        trace.Note(Agenda.Now, TraceKind.Event, new NodeId(subject, Role.Client), default, System.Text.Encoding.UTF8.GetBytes(text), text);

    /// <summary>Makes a call. The caller gets the problem that the effect returns, or a timeout.</summary>
    public void Call(bool isWrite, Func<ReplicaProblem?> effect, Action<ReplicaProblem?> respond, Action? lateEffect = null)
    {
        var travel = Random.Next(1, LatencyMax) + (isWrite ? SyncMilliseconds : 0);
        if (!Random.Chance(isWrite ? 2 * LossRate : LossRate / 2))
        {
            Agenda.After(travel, () =>
            {
                var problem = effect();
                Agenda.After(Random.Next(0, LatencyMax), () => respond(problem));
            });
            return;
        }

        Agenda.After(Pick(travel, TimeoutMilliseconds), () => respond(new(ReplicaCondition.SourceUnreachable, "timed out")));
        if (isWrite && Random.Chance(0.8))
        {
            Counters.LateCommands++;
            Agenda.After(Random.Next(1, Pick(100, 5_000, 20_000)), lateEffect ?? (() => effect()));
        }
    }

    /// <param name="seconds">For a fast cluster; a slow one gets more.</param>
    public void RunUntil(string what, int seconds, Func<bool> holds, long stepMilliseconds = 250)
    {
        for (var end = Agenda.Now + (seconds * (1_000 + SyncMilliseconds + (10 * LatencyMax))); !holds(); Agenda.Run(stepMilliseconds))
        {
            Expect(Agenda.Now < end, "replica-liveness", () => $"waited in vain for {what}. {string.Join(" | ", Clusters)}");
        }
    }
}
