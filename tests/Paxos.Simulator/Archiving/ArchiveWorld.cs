using Paxos.Backup.Format;
using Paxos.Backup.Writing;
using Paxos.Primitives;

namespace Paxos.Simulator.Archiving;

/// <summary>The faults that go on in the background, each as its chance for one call or one second.</summary>
/// <param name="SkippedLog">A learner that starts catches up by a snapshot, which may cost the archive a gap.</param>
internal sealed record ArchiveNoise(double FailedCall, double SlowCall, double Crash, double Lag, double LostNote, double SkippedLog)
{
    public static ArchiveNoise None { get; } = new(0, 0, 0, 0, 0, 0);

    public static ArchiveNoise Draw(Prng random)
    {
        return new(Maybe(0.05), Maybe(0.03), Maybe(0.02), Maybe(0.03), Maybe(0.3), SkippedLog: 0);

        double Maybe(double chance) => random.Chance(0.5) ? chance : 0;
    }
}

/// <summary>One archive and the clusters that have used it, in steps of about a second, so that a run can last for months.</summary>
internal sealed class ArchiveWorld
{
    private readonly Trace trace;

    public ArchiveWorld(Prng random, Trace trace)
    {
        this.trace = trace;
        Random = random;
        Options = new ArchiveOptions
        {
            Interval = TimeSpan.FromSeconds(random.Next(3, 10)),
            Keep = TimeSpan.FromDays(random.Next(2, 14)),
            BaseLogBytesMin = random.Chance(0.5) ? 4 << 10 : 1 << 20,
            RefreshInterval = TimeSpan.FromSeconds(40),
        };
        Objects = new SimulatedObjects(this, isFolder: random.Chance(0.4));
    }

    public Prng Random { get; }

    public ArchiveOptions Options { get; }

    public SimulatedObjects Objects { get; }

    /// <summary>The key file of the learners and of a restore.</summary>
    public ArchiveKeys Keys { get; set; } = ArchiveKeys.None;

    public Counters Counters { get; } = new();

    /// <summary>Also those that have ended. Disks that were put back or cloned make another one with the same id.</summary>
    public List<ModelCluster> Clusters { get; } = [];

    public ArchiveNoise Noise { get; set; } = ArchiveNoise.None;

    /// <summary>True time, in milliseconds since the run began.</summary>
    public long Now { get; private set; }

    public Action AfterStep { get; set; } = () => { };

    public static DateTimeOffset DateOf(long time) => new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.Zero).AddMilliseconds(time);

    /// <param name="caller">Null for the judge, who meets no faults.</param>
    public Archive Open(ModelLearner? caller = null) => Objects.Open(caller).WithKeys(Keys);

    public void Note(string subject, string text) =>
        trace.Note(Now, TraceKind.Event, new NodeId(subject, Role.Learner), default, System.Text.Encoding.UTF8.GetBytes(text), text);

    /// <summary>A slow call to the store comes here too, and only its own thread stands still meanwhile.</summary>
    public void Run(long seconds)
    {
        for (var end = Now + (seconds * 1_000); Now < end;)
        {
            Step(Random.Next(600, 1_400));
        }
    }

    public void Step(long milliseconds)
    {
        Now += milliseconds;
        Counters.Steps++;
        var running = Clusters.FindAll(cluster => cluster.EndedAt is null);
        running.ForEach(cluster => cluster.Tick(milliseconds));
        running.ForEach(cluster => cluster.Learners.ForEach(learner => learner.Work()));
        AfterStep();
    }
}

/// <summary>A machine's monotonic clock, which is true, and its wall clock, which may be wrong.</summary>
internal sealed class SimulatedClock(ArchiveWorld world) : TimeProvider
{
    public long ErrorMilliseconds { get; set; }

    public long Date => GetUtcNow().ToUnixTimeMilliseconds();

    public override long TimestampFrequency => 1_000;

    public override long GetTimestamp() => world.Now;

    public override DateTimeOffset GetUtcNow() => ArchiveWorld.DateOf(world.Now + ErrorMilliseconds);
}
