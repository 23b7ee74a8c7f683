using System.Diagnostics.CodeAnalysis;
using Paxos.Backup.Origins;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Consensus.Log;
using Paxos.Consensus.Starting;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Serving.Health;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Simulator.Applications;
using Paxos.Simulator.Features;
using Paxos.Simulator.Health;
using Paxos.Simulator.Lifecycle.Owning;
using Paxos.Store;
using Paxos.Store.Engine;
using Paxos.Testing.Disks;

namespace Paxos.Simulator.Lifecycle;

/// <summary>A cluster of real roles with its feeders and archivers, from its empty folders until it loses them.</summary>
internal sealed class ClusterSite : Site
{
    private readonly Region region;
    private readonly List<ClientNode> clients = [];
    private readonly List<ArchivingNode> archiving = [];
    private readonly Dictionary<BlockDisk, LearnerDisk> folders = [];
    private readonly Topology? topology;
    private LastingClaimChecker claims;
    private bool isUp;
    private BackupException? restoreFailure;

    /// <param name="topology">Null for one that is drawn.</param>
    public ClusterSite(Region region, string name, Topology? topology = null)
        : base(name)
    {
        this.region = region;
        this.topology = topology;
        Build();
    }

    public World World { get; private set; }

    public RequestBook Book { get; private set; }

    public Manifest Manifest { get; set; } = new();

    public override bool IsUp => isUp;

    public override ulong Id { get => field != 0 ? field : World.Checkers.Formed?.ClusterId ?? 0; set; }

    public override KeyValueStore Store => World.Learners().MaxBy(learner => learner.AppliedTo.Number)!.Store;

    /// <summary>A blank cluster with a source does not count, because its client nodes hold writes back.</summary>
    public override bool AcceptsWrites => !State.IsReplica && (!Store.IsBlank || Manifest.Source is null);

    public override List<ClientNode> Nodes => clients.FindAll(node => node.IsOpen);

    /// <summary>By how much the clocks of its client nodes are ahead, in milliseconds.</summary>
    public long ClockOffset { get; init; }

    /// <summary>How many of a source's keys and changes the feeders have sent to the log, with those that the store already had.</summary>
    public long LoggedEntries { get; set; }

    public List<Archiver> Archivers => [.. archiving.Where(node => node.IsUp).Select(node => node.Archiver)];

    public ClientNode? PickClient() => Nodes is [_, ..] open ? region.Pick(open) : null;

    public override void Start(Manifest manifest)
    {
        Manifest = manifest;
        isUp = true;
        Incarnation++;
        restoreFailure = null;
        World.Origins.Clear();
        var source = manifest.Restore is { } restore ? Restores.SourceOf(restore) : null;
        World.StartReading = StartRule.FindReading(
            source?.Setting ?? RestoreSetting.None, hasSource: manifest.Source is not null, hasArchive: manifest.Archive is not null);
        foreach (var name in World.StartReading == StartReading.Nothing ? [] : World.Topology.NamesOf(Role.Learner))
        {
            var start = new LearnerStart(
                source, manifest.Archive is { } own ? () => region.Bucket.Open(own, Manifest.Keys, isNode: true) : null);
            World.Origins.Add(name, request => Load(start, request));
        }

        World.StartAll();
    }

    public override void Stop(bool isGraceful)
    {
        isUp = false;
        archiving.FindAll(node => isGraceful && node.IsUp).ForEach(node => node.Work(isLast: true));
        clients.Clear();
        archiving.Clear();
        foreach (var process in World.Processes.Where(process => process.IsUp))
        {
            process.Crash(isPowerLost: !isGraceful && region.Random.Chance(0.5));
        }
    }

    /// <summary>Lets time pass until every client node serves.</summary>
    public void AwaitOpen() => region.RunUntil(
        $"the start of {Name}", 30, () => Nodes.Count == World.Topology.NamesOf(Role.Client).Count, stepMilliseconds: 10);

    // The checkers of consensus allow no rollback of a majority, so other processes begin from the state.
    public override void RollBack(KeyValueStore backup)
    {
        var (id, wasStopped, state, version) = (Id, IsStopped, backup.Replica, backup.Version);
        Stop(isGraceful: true);
        Build();
        (Id, IsStopped, isUp) = (id, true, true);
        Incarnation++;
        OriginStep.Prepare(backup, nextRevision: 0, keepsTimeLeft: true);
        backup.Restore(backup.Current().Metadata with { Replica = state });
        var command = new BeginFrom(new Origin(id, Slot.None, backup.Revision, Hash: 0, NextRevision: 0), region.DrawTokenKey());
        World.Origins.Add(World.Topology.NamesOf(Role.Learner).Single(), _ => new OriginLoaded(command, backup));
        World.Applied += _ => backup.RaiseVersion(version);
        World.StartAll();
        AwaitOpen();

        // A closure that is not pending belongs to the stored state, and may last until the owner acts.
        region.RunUntil(
            $"the state of {Name}",
            30,
            () => Nodes.TrueForAll(node => node.Mode is { Closure: null or { IsPending: false }, IsAskingPartner: false }));
        IsStopped = wasStopped;
    }

    public override OperationResult Run(Operation operation) => region.RunAlone(this, operation, done => Nodes[0].Send(
        operation is ReplicaOperation or AlarmOperation ? Caller.Node : Region.Root,
        operation,
        OperationRules.IsReadOnly(operation) ? RequestKind.LinearizableRead : RequestKind.Write,
        done));

    public override void Send(Caller? caller, Operation operation, RequestKind kind, Action<OperationResult?> respond)
    {
        if (PickClient() is { } node)
        {
            node.Serve(caller, operation, kind, result =>
            {
                if (operation is PutOperation)
                {
                    claims.CheckWrite(node.Process, result);
                }

                respond(result);
            });
        }
        else
        {
            respond(null);
        }
    }

    public override SiteStatus? ReadStatus()
    {
        if (IsUp && World.Learners().All(learner => learner.IsRestorePending))
        {
            return new SiteStatus(region.GetUtcNow(), Id, restoreFailure?.Message ?? "restoring")
            {
                IsWaiting = true,
                Start = restoreFailure is { InnerException: null }
                    ? (restoreFailure as StartWaitException)?.Decision ?? StartDecision.Restore
                    : null,
            };
        }

        if (PickClient() is not { } node || node.ReadState() is not { State: var state })
        {
            return null;
        }

        claims.CheckArchive(node.Process, Archivers.TrueForAll(archiver => archiver.EvaluateHealth().IsHealthy));
        var health = node.Feeder.Health;
        var archive = Archivers is [_, ..] running ? region.Pick(running).EvaluateHealth() : null;
        return new SiteStatus(region.GetUtcNow(), Id, $"{health.Condition}: {health.Sentence}. {archive?.Sentence}")
        {
            IsWaiting = node.Feeder.Mode == ClusterMode.Waiting,
            Start = node.Feeder.Start,
            IsCopying = state.IsCopying,
            IsWritable = node.Mode is { Mode: ClusterMode.Primary, IsAskingPartner: false },
            HasHistory = state.History.Last is not null,
            PartnerId = state.Partner?.ClusterId ?? 0,
            Replication = health.Condition,
            IsDenied = node.Feeder.Advice.Contains(ReplicaAdvice.GiveLogin),
            SourceId = state.IsReplica ? state.SourceId : 0,
            Lag = TimeSpan.FromMilliseconds(health.LagMilliseconds),
            IsArchiveHealthy = archive is { IsHealthy: true },
            LacksKey = archive?.Verdict?.Advice == ArchiveAdvice.AddKey,
            HasRivals = archive?.Verdict?.Advice == ArchiveAdvice.AbandonOther,
        };
    }

    public override string ToString() => $"{Name} at {Store.Revision}, {State.Stage}, '{State.FenceFailure}': "
        + string.Join("; ", Nodes.Select(node => node.Feeder.Health.Sentence).Distinct());

    [MemberNotNull(nameof(World), nameof(Book), nameof(claims))]
    private void Build()
    {
        World = SitePlan.Build(region, Name, topology);
        region.Worlds.Add(World);
        Book = new RequestBook(World) { ReadsViews = region.Scenario.Has(Feature.Views), SliceTimes = 50 };
        World.ProcessStarted += OnStart;
        World.Applied += _ => region.OnChanged(this);
        claims = new(World, new Claims(World, World.Faults.LastingSyncMilliseconds) { AddHostFacts = AddHostFacts });
    }

    private void OnStart(SimulatedProcess process)
    {
        if (process.Plan.Has(Role.Client))
        {
            clients.Add(new ClientNode(region, this, process));
        }

        if (process.Plan.Has(Role.Learner) && Manifest.Archive is not null)
        {
            var blocks = process.DiskOf(Role.Learner).Blocks;
            folders.TryAdd(blocks, new LearnerDisk(process));
            folders[blocks].Open();
            archiving.Add(new ArchivingNode(region, this, process, folders[blocks]));
        }
    }

    private HostFacts AddHostFacts(SimulatedProcess process, HostFacts host)
    {
        var client = clients.FindLast(node => node.Process == process);
        var mode = client?.Mode.Mode;
        var replication = client?.Feeder.Health;
        var isReplica = client?.Feeder.Known?.State.IsReplica == true;
        var archiver = archiving.FindLast(node => node.Process == process)?.Archiver;
        return host with
        {
            Mode = mode,
            Report = new()
            {
                RestoreMode = (process.NodeOf(Role.Learner) as Learner)?.RestoreMode,
                Replication = mode is { } known && (isReplica || !replication!.IsHealthy) ? (known, replication!.Condition) : null,
                HasRestoreSource = process.Plan.Has(Role.Learner) && Manifest.Restore is not null,
                HasAskedPartner = client?.Feeder.HasAskedPartner == true,
                HearsPartner = client?.Feeder.HearsPartner == true,
                IsArchiveUnhealthy = archiver?.EvaluateHealth().IsHealthy == false,
            },
        };
    }

    private Message Load(LearnerStart start, LoadOrigin request)
    {
        try
        {
            restoreFailure = null;
            return start.Respond(request, () => Restores.Load(region, Manifest, request, isNode: true, region.Note));
        }
        catch (BackupException failure)
        {
            restoreFailure = failure;
            return LearnerStart.ToMessage(failure);
        }
    }
}
