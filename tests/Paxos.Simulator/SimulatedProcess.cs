using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Links;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Primitives;
using Paxos.Primitives.Timing;
using Paxos.Serving;
using Paxos.Serving.Roles;
using Paxos.Testing.Disks;

namespace Paxos.Simulator;

/// <summary>
/// A process: roles that live and die together, a clock of its own that runs a little fast or slow and starts anywhere, and disks
/// that outlive it.
/// </summary>
internal sealed class SimulatedProcess
{
    private readonly World world;
    private readonly SortedList<Role, SimulatedDisk> disks = [];
    private readonly List<SimulatedRole> roles = [];
    private bool isStepPlanned;
    private long bornAt;
    private long clockOffset;
    private double clockRate = 1;
    private long tickMilliseconds = 10;
    private long pausedUntil;
    private long frozenFor;
    private bool isClockRepaired;
    private long lastReading;
    private Instant newest;
    private RoleClock? roleClock;

    // Most events of a run are one of these two, so they are made once for each incarnation.
    private Action? tick;
    private Action? step;

    /// <summary>A process that does not run yet.</summary>
    public SimulatedProcess(World world, ProcessPlan plan, int index)
    {
        this.world = world;
        Plan = plan;
        Index = index;
        Snapshots = new SimulatedSnapshots(new NodeId(plan.Name, Role.Learner), world);
        Values = new SimulatedValues(new NodeId(plan.Name, Role.Learner), world);
        foreach (var role in plan.Roles.Where(role => role is Role.Acceptor or Role.Learner))
        {
            disks.Add(role, new SimulatedDisk(new NodeId(plan.Name, role), world, isLazy: role == Role.Learner));
        }
    }

    /// <summary>Its learner's snapshot files.</summary>
    public SimulatedSnapshots Snapshots { get; }

    /// <summary>Its learner's value files.</summary>
    public SimulatedValues Values { get; }

    /// <summary>Its name and roles.</summary>
    public ProcessPlan Plan { get; }

    /// <summary>Its place in the world.</summary>
    public int Index { get; }

    /// <summary>Its name.</summary>
    public string Name => Plan.Name;

    /// <summary>Whether it runs.</summary>
    public bool IsUp => roles.Count > 0;

    /// <summary>Counts its starts; what belongs to an earlier incarnation is dropped.</summary>
    public int Incarnation { get; private set; }

    /// <summary>The roles of this incarnation; none while it is down.</summary>
    public IReadOnlyList<SimulatedRole> Roles => roles;

    /// <summary>The acceptors that its settings name, in this incarnation.</summary>
    public IReadOnlyList<string> Seeds { get; private set; } = [];

    /// <summary>Its gossip, in this incarnation.</summary>
    public Membership? Membership { get; private set; }

    /// <summary>Milliseconds for which it still stands still.</summary>
    public long PauseLeft => Math.Max(0, pausedUntil - world.Agenda.Now);

    /// <summary>How many times longer it takes than others to handle what arrived.</summary>
    public long Slowness { get; set; } = 1;

    /// <summary>Whether it is not started again when everything else is.</summary>
    public bool IsLeftDead { get; set; }

    /// <summary>The version that gossip reports from its next start on.</summary>
    public string Version { get; set; } = "simulated";

    /// <summary>Its disks.</summary>
    public IEnumerable<SimulatedDisk> Disks => disks.Values;

    /// <summary>The disk of a role that has one.</summary>
    public SimulatedDisk DiskOf(Role role) => disks[role];

    /// <summary>The role of this incarnation, or null while the process is down.</summary>
    public BaseNode? NodeOf(Role role) => HostOf(role)?.Node;

    /// <summary>Starts a new incarnation on the disks as they are; if they make it crash at once, the world is notified.</summary>
    public void Start()
    {
        Invariant.Check(!IsUp, $"S2: {Name} runs already");
        Incarnation++;
        var random = new Prng(world.Random.NextBits());
        var bootNonce = random.NextBits() & 0xFFFF_FFFF_FFFF;
        bornAt = world.Agenda.Now;
        clockOffset = random.Next(0, 1_000_000_000) + world.Faults.AgeMilliseconds;
        clockRate = world.Faults.DrawClockRate(world.Random);
        tickMilliseconds = world.Conditions is null ? world.Random.Next(5, 15) : world.TickMilliseconds;
        pausedUntil = 0;
        frozenFor = 0;
        lastReading = 0;
        newest = default;
        Slowness = 1;
        roleClock = world.Conditions is null ? null : new RoleClock(ReadClock());
        isStepPlanned = false;
        var incarnation = Incarnation;
        tick = () => Tick(incarnation);
        step = () => Step(incarnation);
        Version = world.Programs?.Choose(this) ?? Version;
        Membership = RoleFactory.MakeMembership(Plan, Version, world.Topology, bootNonce, new Prng(random.NextBits()));
        Seeds = world.Faults.FirstSettings ? world.Topology.Acceptors : world.PresentAcceptors;
        var isJoinOnly = world.Topology.Spares > 0 && (world.Checkers.Formed is not null || !Seeds.Contains(Name));
        var context = new ServingContext(
            Name,
            bootNonce,
            new DiskId(random.NextBits(), random.NextBits()),
            Seeds,
            PinnedClusterId: 0,
            Membership,
            DrawCache() with { JoinOnly = isJoinOnly, StartReading = world.Origins.ContainsKey(Name) ? world.StartReading : default })
        {
            ValueFiles = Values,
            Links = world.Network.ThinLinks?.StatusOf(this) ?? UnmeasuredLinks.Instance,
            ReadDate = world.ReadDate,
        };
        Values.Open();
        world.Note(TraceKind.Start, new NodeId(Name, default), default, [], null);
        if (!TryOpenDisks(out var recovered))
        {
            return;
        }

        for (var index = 0; index < Plan.Roles.Count; index++)
        {
            var role = Plan.Roles[index];
            var disk = disks.GetValueOrDefault(role);
            var own = disk is null ? context : context with { FreshDisk = disk.Disk };
            var node = RoleFactory.Make(role, own, new Prng(random.NextBits()), carriesGossip: index == 0);
            if (node is Learner learner)
            {
                learner.MayProposeValueSeparation = world.HasValueFiles;
                learner.ForcesLowDiskMode = world.HasValueFiles && world.Random.Chance(0.2);
            }

            roles.Add(new SimulatedRole(world, node, disk));
            foreach (var record in recovered.GetValueOrDefault(role) ?? [])
            {
                Values.Follow(node.Id, record);
                node.Recover(record);
            }
        }

        world.Started(this);

        // A role gets a tick before its first message.
        Tick(Incarnation);
    }

    /// <summary>Its learner's log, as the archive reads it. Call it at a start.</summary>
    public LearnerLogReader OpenLog() =>
        new((Learner)NodeOf(Role.Learner)!, DiskOf(Role.Learner).Blocks, DiskOf(Role.Learner).Index!, Values.ForLogReader());

    /// <summary>The process dies at once; with the power its disks lose what was not synced.</summary>
    public void Crash(bool isPowerLost = true)
    {
        Invariant.Check(IsUp, $"S3: {Name} does not run");
        world.Note(TraceKind.Crash, new NodeId(Name, default), default, [], null);
        Incarnation++;
        roles.Clear();
        Snapshots.Crash();
        if (isPowerLost)
        {
            Values.LosePower();
        }

        foreach (var disk in disks.Values)
        {
            disk.Crash(isPowerLost);
        }

        world.Crashed(this);
    }

    /// <summary>The process stands still: its messages pile up and its clock jumps when it wakes.</summary>
    public void Pause(long milliseconds)
    {
        world.Note(TraceKind.Pause, new NodeId(Name, default), default, [], $"{milliseconds} ms");
        pausedUntil = Math.Max(pausedUntil, world.Agenda.Now + milliseconds);
    }

    /// <summary>Its clock jumps ahead.</summary>
    public void JumpClock(long milliseconds) => clockOffset += milliseconds;

    /// <summary>Its clock stands still for a while, though it works, and is behind from then on.</summary>
    public void FreezeClock(long milliseconds) => frozenFor += isClockRepaired ? 0 : milliseconds;

    /// <summary>Its clock goes on from where it stands, for good. Standstills add up, and could outlast the faults by seconds.</summary>
    public void RepairClock()
    {
        frozenFor -= Math.Max(0, lastReading - ComputeClock());
        isClockRepaired = true;
    }

    /// <summary>A message arrives. Gossip is taken by whichever role speaks for the process.</summary>
    public void Arrive(Envelope envelope)
    {
        var host = envelope.Message is GossipMessage ? roles.FirstOrDefault() : HostOf(envelope.To.Role);
        if (host is null)
        {
            return;
        }

        host.Enqueue(envelope);
        PlanStep();
    }

    /// <summary>The process around the roles says something to one of them.</summary>
    public void Tell(Role role, Message message)
    {
        var id = new NodeId(Name, role);
        world.Note(TraceKind.Host, id, default, [], message);
        Arrive(new Envelope(NodeId.Host, id, 0, 0, message));
    }

    /// <summary>Does a learner's work some time later, while the store goes on, unless the process ends first.</summary>
    public void RunLater(Func<Message> work)
    {
        var incarnation = Incarnation;
        world.Agenda.After(world.Random.Chance(0.01) ? world.Random.Next(100, 600) : world.Random.Next(0, 5), () =>
        {
            if (IsUp && Incarnation == incarnation)
            {
                Tell(Role.Learner, work());
            }
        });
    }

    private ProtocolOptions DrawCache() => world.HasValueFiles && world.DrawsCaches
        ? world.Options with { Values = world.Options.Values with { CacheBytes = Faults.ValueFaults.DrawCacheBytes(world.Random) } }
        : world.Options;

    private SimulatedRole? HostOf(Role role)
    {
        foreach (var host in roles)
        {
            if (host.Id.Role == role)
            {
                return host;
            }
        }

        return null;
    }

    private bool TryOpenDisks(out SortedDictionary<Role, IReadOnlyList<DurableRecord>> recovered)
    {
        recovered = [];
        try
        {
            foreach (var (role, disk) in disks)
            {
                disk.Blocks.BeginIncarnation();
                PlanDeath(disk.Blocks);
                recovered.Add(role, disk.Open(role == Role.Learner ? [.. Snapshots.Recover()] : []));
                disk.Blocks.DieAfter(null);
            }

            return true;
        }
        catch (Exception failure) when (failure is ProcessDiedException or DiskException)
        {
            world.Note(TraceKind.Disk, new NodeId(Name, default), default, [], failure.Message);
            Incarnation++;
            foreach (var disk in disks.Values)
            {
                disk.Blocks.DieAfter(null);
                disk.Crash(isPowerLost: world.Random.Chance(world.Faults.PowerLoss));
            }

            world.NotStarted(this, failure);
            return false;
        }
    }

    // At any call, or between those that write the superblock, of which each start makes a few.
    private void PlanDeath(BlockDisk blocks)
    {
        if (world.Random.Chance(world.Faults.DeathAtStart))
        {
            var isAnywhere = world.Random.Chance(0.5);
            blocks.DieAfter((int)world.Random.Next(0, isAnywhere ? 40 : 7), isAnywhere ? null : BlockDisk.SuperblockName);
        }
    }

    private void PlanPendingWork(SimulatedRole host)
    {
        if (host.HasPendingWork)
        {
            PlanStep();
        }
    }

    private void PlanStep()
    {
        if (isStepPlanned)
        {
            return;
        }

        isStepPlanned = true;
        world.Agenda.After(PauseLeft + ((Slowness - 1) * 20) + world.Faults.DrawStepMilliseconds(world.Random), step!);
    }

    private void Step(int incarnation)
    {
        if (incarnation != Incarnation)
        {
            return;
        }

        if (PauseLeft > 0)
        {
            world.Agenda.After(PauseLeft, step!);
            return;
        }

        isStepPlanned = false;
        newest = roleClock?.Read(ReadClock()) ?? newest;
        foreach (var host in roles)
        {
            host.Drain(newest);
            PlanPendingWork(host);
        }
    }

    private void PlanTick(long delay) => world.Agenda.After(delay, tick!);

    private long ComputeClock() => clockOffset + (long)((world.Agenda.Now - bornAt) * clockRate) - frozenFor;

    // A frozen clock stands still. It never goes back.
    private Instant ReadClock() => new(lastReading = Math.Max(lastReading, ComputeClock()));

    private void Tick(int incarnation)
    {
        if (incarnation != Incarnation)
        {
            return;
        }

        if (PauseLeft > 0)
        {
            PlanTick(PauseLeft);
            return;
        }

        var reported = roleClock?.Tick(ReadClock()) ?? ReadClock();
        newest = reported.HasReached(newest) ? reported : newest;
        foreach (var host in roles)
        {
            if (roleClock is not null)
            {
                host.Node.ObserveStalls(roleClock, newest);
            }

            host.Tick(newest);
            PlanPendingWork(host);
        }

        if (disks.TryGetValue(Role.Acceptor, out var disk) && disk.UntoldGroup is { } group)
        {
            Tell(Role.Acceptor, new GroupsDurable(group));
        }

        PlanTick(tickMilliseconds);
    }
}
