using Paxos.Primitives;
using Paxos.Serving.Watching;

namespace Paxos.Simulator.Watching;

/// <summary>What all parts of a run of watches share. Its limits are small, so that a few writes reach them.</summary>
internal sealed class WatchWorld
{
    private readonly Trace trace;

    public WatchWorld(Prng random, Trace trace)
    {
        this.trace = trace;
        Random = random;
        IsHarsh = random.Chance(0.5);
        HasUsers = random.Chance(0.3);
        LatencyMax = Pick(2, 30, IsHarsh ? 300 : 60);
        LossRate = Pick(0, 0.02, 0.1);
        Limits = new WatchLimits(IsHarsh ? Pick(6_000, 20_000, 1 << 20) : 1 << 20, Pick(300, 4_000))
        {
            CatchUpReadsMax = IsHarsh ? Pick(1, 2) : Pick(2, 8),
            NarrowPollsMax = Pick(1, 8),
            StreamBytes = Pick(4_000, 1 << 20),
            GuaranteedBytes = 900,
            ResultBytes = Pick(700, 3_000),
            RevisionBytesMax = Pick(1_000, 1 << 20),
        };
        History = new StoreHistory(this);
    }

    public Prng Random { get; }

    public Agenda Agenda { get; } = new();

    public Counters Counters { get; } = new();

    public StoreHistory History { get; }

    public WatchLimits Limits { get; }

    public List<WatchedLearner> Learners { get; } = [];

    public List<WatchNode> Nodes { get; } = [];

    /// <summary>Whether pauses may outlast the retained history. Otherwise no watch that has begun may end as compacted.</summary>
    public bool IsHarsh { get; }

    public bool HasUsers { get; }

    public double LossRate { get; set; }

    public int LatencyMax { get; }

    public Instant Now => new(Agenda.Now);

    public static void Expect(bool holds, string checker, Func<string> otherwise)
    {
        if (!holds)
        {
            throw new ViolationException(checker, otherwise());
        }
    }

    public T Pick<T>(params ReadOnlySpan<T> choices) => choices[(int)Random.Next(0, choices.Length - 1)];

    /// <summary>Runs an action after the time of one message, which may overtake others.</summary>
    public void Later(Action action) => Agenda.After(Random.Next(1, LatencyMax), action);

    public long DrawPause() => Random.Next(100, IsHarsh ? 30_000 : 2_000);

    public void Note(string subject, string text) =>
        trace.Note(Agenda.Now, TraceKind.Event, new NodeId(subject, Role.Client), default, System.Text.Encoding.UTF8.GetBytes(text), text);
}
