using Paxos.Primitives;
using Paxos.Serving.Health;
using Paxos.Serving.Roles;

namespace Paxos.Simulator.Health;

/// <summary>Runs the real assessment in every process, with the inputs and at the intervals of a node's status reporter.</summary>
internal sealed class Claims
{
    private const long IntervalMilliseconds = 250;
    private const int RoundsPerGossip = 4;

    private readonly World world;
    private readonly long stallMilliseconds;
    private readonly Dictionary<SimulatedProcess, Reporter> reporters = [];

    /// <param name="syncMilliseconds">How long the slowest healthy disk takes.</param>
    public Claims(World world, long syncMilliseconds)
    {
        this.world = world;
        stallMilliseconds = Math.Max(1_000, 3 * syncMilliseconds);
        world.ProcessStarted += process =>
        {
            reporters[process] = new(new HealthMonitor(process.Membership!, process.NodeOf(Role.Client) as Client, process.Seeds));
            Plan(process, process.Incarnation);
        };
    }

    /// <summary>A process has a new assessment, which follows the one that <see cref="Of"/> still returns.</summary>
    public event Action<SimulatedProcess, Assessment>? Assessed;

    /// <summary>How often a node has begun to refuse calls that require a leader.</summary>
    public int CutOffs { get; private set; }

    /// <summary>Adds what a process knows of modes, replication and archive.</summary>
    public Func<SimulatedProcess, HostFacts, HostFacts> AddHostFacts { get; init; } = (_, host) => host;

    public Assessment Of(SimulatedProcess process) => reporters[process].Last;

    private void Plan(SimulatedProcess process, int incarnation) => world.Agenda.After(IntervalMilliseconds, () =>
    {
        if (process.Incarnation != incarnation)
        {
            return;
        }

        if (process.PauseLeft == 0)
        {
            Assess(process, reporters[process]);
        }

        Plan(process, incarnation);
    });

    private void Assess(SimulatedProcess process, Reporter reporter)
    {
        var sync = process.Plan.Has(Role.Acceptor) ? process.DiskOf(Role.Acceptor).BusyMilliseconds : 0;
        var disk = new DiskFacts(sync >= stallMilliseconds ? TimeSpan.FromMilliseconds(sync) : null);
        var roles = RoleFacts.FromRoles([.. process.Roles.Select(role => role.Node)], disk, long.MaxValue);
        reporter.IsOpen |= process.NodeOf(Role.Client) is null or { NotReadyReason: "" };
        var host = AddHostFacts(process, new() { Refusal = reporter.IsOpen ? null : "starting" });
        var next = reporter.Monitor.Assess(roles, host, process.Roles[0].Node.Now);
        if ((next.Condition, next.Cluster) != (reporter.Last.Condition, reporter.Last.Cluster))
        {
            world.Note(TraceKind.Phase, default, default, [], $"{process.Name} is {next.Condition}; the cluster {next.Cluster.Sentence}");
        }

        CutOffs += next.IsCutOff && !reporter.Last.IsCutOff ? 1 : 0;
        Assessed?.Invoke(process, next);
        reporter.Last = next;
        if (++reporter.Rounds % RoundsPerGossip == 0)
        {
            reporter.Monitor.Publish();
        }
    }

    private sealed record Reporter(HealthMonitor Monitor)
    {
        public Assessment Last { get; set; } = Assessment.Starting;

        public bool IsOpen { get; set; }

        public int Rounds { get; set; }
    }
}
