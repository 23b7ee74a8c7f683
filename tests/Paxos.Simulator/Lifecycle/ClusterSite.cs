using Paxos.Backup.Origins;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Protocol;
using Paxos.Protocol.Health;
using Paxos.Protocol.Lifecycle;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;
using Paxos.Simulator.Applications;
using Paxos.Simulator.Features;
using Paxos.Simulator.Health;
using Paxos.Simulator.Lifecycle.Owning;
using Paxos.Testing.Disks;

namespace Paxos.Simulator.Lifecycle;

/// <summary>A cluster of real roles with its feeders and archivers, from its empty folders until it loses them.</summary>
internal sealed class ClusterSite : ISite
{
    private readonly Region region;
    private readonly List<ClientNode> clients = [];
    private readonly List<ArchivingNode> archiving = [];
    private readonly Dictionary<BlockDisk, LearnerDisk> folders = [];
    private readonly LastingClaimChecker claims;
    private BackupException? restoreFailure;

    public ClusterSite(Region region, string name)
    {
        this.region = region;
        Name = name;
        World = SitePlan.Build(region, name);
        Book = new RequestBook(World) { ReadsViews = region.Scenario.Has(Feature.Views), SliceTimes = 50 };
        World.ProcessStarted += OnStart;
        claims = new(World, new Claims(World, World.Faults.LastingSyncMilliseconds) { AddHostFacts = AddHostFacts });
    }

    public string Name { get; }

    public World World { get; }

    public RequestBook Book { get; }

    public Manifest Manifest { get; set; } = new();

    public bool IsUp { get; private set; }

    public ulong Id => World.Checkers.Formed?.ClusterId ?? 0;

    public KeyValueStore NewestStore => World.Learners().MaxBy(learner => learner.AppliedTo.Number)!.Store;

    public List<Archiver> Archivers => [.. archiving.Where(node => node.IsUp).Select(node => node.Archiver)];

    public ClientNode? PickClient() => clients.FindAll(node => node.IsOpen) is [_, ..] open ? region.Pick(open) : null;

    public void Start(Manifest manifest)
    {
        Manifest = manifest;
        IsUp = true;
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

    public void Stop(bool isGraceful)
    {
        IsUp = false;
        archiving.FindAll(node => isGraceful && node.IsUp).ForEach(node => node.Work(isLast: true));
        clients.Clear();
        archiving.Clear();
        foreach (var process in World.Processes.Where(process => process.IsUp))
        {
            process.Crash(isPowerLost: !isGraceful && region.Random.Chance(0.5));
        }
    }

    public void Send(Caller? caller, Operation operation, RequestKind kind, Action<OperationResult?> respond)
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

    public SiteStatus? ReadStatus()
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
            Replication = health.Condition,
            SourceId = state.IsReplica ? state.SourceId : 0,
            Lag = TimeSpan.FromMilliseconds(health.LagMilliseconds),
            IsArchiveHealthy = archive is { IsHealthy: true },
            LacksKey = archive?.Verdict?.Advice == ArchiveAdvice.AddKey,
            HasRivals = archive?.Verdict?.Advice == ArchiveAdvice.AbandonOther,
        };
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
                RestoreMode = (process.NodeOf(Role.Learner) as Protocol.Roles.Learner)?.RestoreMode,
                Replication = mode is { } known && (isReplica || !replication!.IsHealthy) ? (known, replication!.Condition) : null,
                HasRestoreSource = process.Plan.Has(Role.Learner) && Manifest.Restore is not null,
                HasAskedPartner = client?.Feeder.IsAskingPartner == false,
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
