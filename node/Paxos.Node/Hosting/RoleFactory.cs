using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Links;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Roles;
using Paxos.Consensus.Starting;
using Paxos.Disk;
using Paxos.Disk.Segments;
using Paxos.Disk.Storage;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Disk.Threads;
using Paxos.Node.EventLoop;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Health;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;
using Paxos.Node.Telemetry.Writes;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Serving.Roles;

namespace Paxos.Node.Hosting;

/// <summary>Creates the process's roles from its settings, opens their disks, and recovers their stored state.</summary>
internal sealed class RoleFactory
{
    private readonly NodeOptions options;
    private readonly TimeProvider timeProvider;
    private readonly Func<string, DiskStallMonitor> createStallMonitor;
    private readonly StartReading startReading;
    private readonly Membership membership;
    private readonly NodeMeters meters;
    private readonly WriteRecorder? writes;
    private readonly LocalRoles localRoles = new();
    private readonly LocalStore localStore = new();

    // A random id for this run of the process.
    private readonly ulong incarnation = RandomSeeds.Next() & 0xFFFF_FFFF_FFFF;

    /// <summary>A factory for one start of the process.</summary>
    /// <param name="timeProvider">The clock of the journals.</param>
    /// <param name="throttle">Bounds the log lines about slow disks.</param>
    /// <param name="diskLogger">Gets the lines about slow disks.</param>
    public RoleFactory(
        NodeOptions options,
        StartReading startReading,
        NodeMeters meters,
        TimeProvider timeProvider,
        LogThrottle throttle,
        ILogger<DiskStallMonitor> diskLogger,
        WriteRecorder? writes = null)
    {
        this.options = options;
        this.startReading = startReading;
        this.meters = meters;
        this.writes = writes;
        this.timeProvider = timeProvider;
        createStallMonitor = folder => new DiskStallMonitor(folder, timeProvider, throttle, diskLogger);
        membership = new Membership(
            options.Name,
            new MemberDetails(
                RoleSet.Of([.. options.Roles]),
                options.PeerAddress,
                options.WebAddress,
                options.ClientAddress,
                ProgramVersion.Text,
                incarnation),
            [.. options.Acceptors.Concat(options.Peers).Select(node => node.Name).Distinct()],
            options.Gossip,
            new Prng(RandomSeeds.Next()));
    }

    public ILinkStatus Links { get; set; } = UnmeasuredLinks.Instance;

    /// <summary>Opens the disks, creates the roles and recovers what their disks hold.</summary>
    /// <param name="router">Takes messages that are ready to send.</param>
    /// <param name="onFailure">Called when a disk fails; terminates the process.</param>
    /// <exception cref="DataFolderException">A folder cannot be this node's.</exception>
    /// <exception cref="DiskException">A disk fails.</exception>
    public HostedRoles Create(MessageRouter router, Action<DiskException> onFailure)
    {
        var roles = OpenRoles(router, onFailure);
        foreach (var (role, _, disk) in roles)
        {
            JournalReplay.Run(role, disk?.JournalRecords ?? []);
            if (role is Acceptor && disk is not null)
            {
                disk.Votes = new VoteReaderThread(disk.Files, disk.Index, read => router.PostFromDisk(role.Id, read), onFailure);
            }
        }

        return new HostedRoles(roles, membership);
    }

    private List<HostedRole> OpenRoles(MessageRouter router, Action<DiskException> onFailure)
    {
        try
        {
            var hosted = new List<HostedRole>();
            foreach (var role in options.Roles)
            {
                // Gossip runs once per process, in its first role.
                var isFirst = hosted.Count == 0;
                hosted.Add(role is Role.Acceptor or Role.Learner
                    ? CreateWithDisk(role, carriesGossip: isFirst, router, onFailure)
                    : new HostedRole(CreateRole(role, NewDiskId(), carriesGossip: isFirst), new NoDiskBarrier(router.Deliver), null));
            }

            return hosted;
        }
        catch (DiskException failure) when (DataFolderException.AppliesTo(failure))
        {
            throw DataFolderException.FromDiskException(options.Data!, failure);
        }
    }

    private HostedRole CreateWithDisk(Role role, bool carriesGossip, MessageRouter router, Action<DiskException> onFailure)
    {
        var path = RoleFolder.Find(options.Data!, role, isAlone: options.Roles.Count == 1);
        RoleDisk? disk = null;
        disk = RoleDisk.Open(
            path,
            new DataFolderOwner(options.Name, NodeOptions.NameOf(role)),
            new JournalOptions
            {
                SegmentBytes = options.JournalSegmentBytes,
                SyncEachGroup = role == Role.Acceptor,
                NextRandom = RandomSeeds.Next,
            },
            createStallMonitor,
            timeProvider,
            new JournalCallbacks(
                envelopes => router.Deliver(envelopes, disk),
                router.FlushFromDisk,
                role == Role.Acceptor ? meters.AddAcceptorWrite : meters.LearnerWrites.Add,
                onFailure),
            out var recovered);
        if (role == Role.Learner && recovered.QuarantineReason is { } damage)
        {
            throw new DataFolderException(
                $"The data folder {path} is damaged: {damage} "
                + "Move it aside and restart the node, which then fetches the store from another learner. Keep it until that is done.");
        }

        var valueFolder = role == Role.Learner ? new ValueFolder(disk!.SharedFiles) : null;
        var node = CreateRole(role, disk?.Id ?? NewDiskId(), carriesGossip, valueFolder);
        if (node is Learner learner)
        {
            disk!.Values = new ValueThreads(valueFolder!, message => router.PostFromDisk(learner.Id, message), onFailure);
            RecoverLearner(learner, recovered.Records, disk, router, onFailure);
        }
        else
        {
            Recover(node, recovered.Records);
        }

        // An acceptor with a damaged disk starts in quarantine: it runs, but does not vote.
        if (recovered.QuarantineReason is { } reason)
        {
            node.Recover(new QuarantineRecord(reason));
        }

        return new HostedRole(node, disk?.Barrier ?? new QuarantineBarrier(), disk);
    }

    private static void Recover(BaseNode node, IEnumerable<DurableRecord> records)
    {
        foreach (var record in records)
        {
            node.Recover(record);
        }
    }

    // The records come from the superblock (the role's metadata file). Recovery order: the disk's identity, the newest intact snapshot, the
    // other records. Create replays the log afterwards.
    private void RecoverLearner(
        Learner learner, IReadOnlyList<DurableRecord> records, RoleDisk disk, MessageRouter router, Action<DiskException> onFailure)
    {
        var folder = new SnapshotFolder(disk.Files, options.Protocol.SnapshotsKept);
        Recover(learner, records.Where(record => record is IdentityRecord));
        folder.Recover(learner.Recover, () => learner.Snapshot is not null);
        Recover(learner, records.Where(record => record is not IdentityRecord));
        disk.Snapshots = new SnapshotThread(folder, message => router.PostFromDisk(learner.Id, message), onFailure);
    }

    private BaseNode CreateRole(Role role, DiskId disk, bool carriesGossip, ValueFolder? valueFolder = null)
    {
        var context = new ServingContext(
            options.Name,
            incarnation,
            disk,
            [.. options.Acceptors.Select(acceptor => acceptor.Name)],
            options.ClusterId,
            membership,
            options.Memory.ApplyTo(options.Protocol) with { StartReading = startReading })
        {
            LocalRoles = localRoles,
            LocalStore = localStore,
            Links = Links,
            SlotObserver = writes,
            WriteObserver = writes,
            ValueFiles = valueFolder,
            ReadDate = meters.Clock.ReadDate,
            ReadLearnerRoundTrip = member => LearnerRoundTrip.Find(member, meters),
        };
        var random = new Prng(RandomSeeds.Next());
        return role switch
        {
            Role.Proposer => new Proposer(context, random, carriesGossip),
            Role.Acceptor => new Acceptor(context, random, carriesGossip),
            Role.Learner => new Learner(context, random, carriesGossip),
            Role.Client => new Client(context, random, carriesGossip),
            _ => throw new System.Diagnostics.UnreachableException($"Unknown role {(int)role}."),
        };
    }

    private static DiskId NewDiskId() => new(RandomSeeds.Next(), RandomSeeds.Next());
}
