using System.Diagnostics;
using Paxos.Consensus.Accepting;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Starting;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Serving.Learning;
using Paxos.Serving.Learning.Values;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Serving.Roles;

/// <summary>
/// The learner role: applies chosen batches in slot order, serves reads and watches, and sends client nodes the results of their commands.
/// Its disk only saves time: what is missing there is fetched again. This class dispatches messages and ticks to the components in
/// <see cref="Learning"/>.
/// </summary>
public sealed class Learner : ServingNode
{
    private readonly AppliedState state;

    // Buffers batches that were received but not yet applied.
    private readonly LearnWindow window;
    private readonly ValueStorage values;

    // Delays a batch until the large values that it reads are loaded from value files.
    private readonly BatchGate gate;
    private readonly ValueSeparationPolicy separation;
    private readonly BatchApplier applier;
    private readonly LogCatchUp catchUp;
    private readonly CurrentLeader leader;
    private readonly DivergenceCheck divergence;
    private readonly SnapshotRecovery recovery;
    private readonly SnapshotWriter snapshots;
    private readonly RestoreCoordinator restore;
    private readonly SnapshotTransfer transfer;
    private readonly ClientHandler clients;
    private readonly LogHandler log;

    // Requests empty batches, so that cluster time (the replicated clock) advances and leases expire without writes.
    private readonly PassTimeTimer passTime;
    private readonly VersionRecorder version;
    private IdentityRecord? identity;
    private ReconfigurationState reportedReconfiguration = ReconfigurationState.Initial;
    private bool wasClusterChecked;

    /// <summary>A learner of the process described by <paramref name="context"/>.</summary>
    public Learner(ServingContext context, Prng random, bool carriesGossip)
        : base(Role.Learner, context, random, carriesGossip)
    {
        state = new AppliedState(Options);
        window = new LearnWindow(Options.LearnWindowSlotsMax, Options.LearnWindowBytesMax);
        leader = new CurrentLeader(this, state);
        divergence = new DivergenceCheck(this, state);
        values = new ValueStorage(this, state);
        gate = new BatchGate(this, state, values) { Advance = Advance };
        recovery = new SnapshotRecovery(this, state, values);
        snapshots = new SnapshotWriter(this, state, divergence, values);
        separation = new ValueSeparationPolicy(this, state, values, snapshots);
        restore = new RestoreCoordinator(this, state, snapshots, values);
        transfer = new SnapshotTransfer(this, state, window, snapshots, restore, gate);
        clients = new ClientHandler(this, state, window, values, leader, restore, gate, () => MayServe);
        passTime = new PassTimeTimer(this, state, snapshots);
        version = new VersionRecorder(this);
        var ownLog = new LearnerLog(this, state, values);
        applier = new BatchApplier(this, state, window, snapshots, restore, values, gate, ownLog, clients.Subscriptions, clients.Watches);
        catchUp = new LogCatchUp(this, state, window, applier, snapshots, leader);
        var tally = new VoteTally(this, window);
        log = new LogHandler(state, window, tally, applier, catchUp, leader, clients);
        context.LocalRoles.AddLearner(slot => AppliedTo >= slot && NotReadyReason.Length == 0);
        context.LocalRoles.AddVoteTally(() => tally.IsCounting);
    }

    /// <summary>The last slot applied.</summary>
    public Slot AppliedTo => state.AppliedTo;

    /// <summary>The highest commit index received from a leader: slots up to it are chosen.</summary>
    public Slot KnownChosenTo => window.KnownChosenTo;

    /// <summary>The hash of all batches applied.</summary>
    public ChainHash Hash => state.Hash;

    /// <summary>Its disk's identity; null before the first tick.</summary>
    public DiskId? Disk => identity?.Disk;

    /// <summary>The store, to be read on the thread that drives this role.</summary>
    public KeyValueStore Store => state.Machine.Store;

    /// <summary>How many sessions are open.</summary>
    public int SessionCount => state.Machine.Sessions.Count;

    /// <summary>Milliseconds for which a lease has been due by this learner's own clock while cluster time was stalled; else 0.</summary>
    public long LeaseOverdueMilliseconds => passTime.LeaseOverdueMilliseconds;

    /// <summary>How many watches wait for changes.</summary>
    public int WatchCount => clients.Watches.Count;

    /// <summary>How many views (immutable copies of the store) it holds for large responses.</summary>
    public int ViewCount => clients.Responder.ViewCount;

    /// <summary>The highest ballot received from a leader.</summary>
    public Ballot LeaderBallot => window.Ballot;

    /// <summary>The name of the leader whose messages arrive; empty when none do.</summary>
    public string Leader => leader.Name;

    /// <summary>The newest durable snapshot; null without one.</summary>
    public SnapshotId? Snapshot => snapshots.Durable?.Id;

    /// <summary>
    /// The slot of the newest durable snapshot; <see cref="Slot.None"/> if some of its large values are missing on this learner.
    /// </summary>
    public Slot IntactSnapshotAt => snapshots.Intact?.Slot ?? Slot.None;

    /// <summary>
    /// Whether it would propose key-value separation (storing large values in value files) if <see cref="MayProposeValueSeparation"/> were
    /// set.
    /// </summary>
    public bool WantsValueSeparation => separation.IsWanted;

    /// <summary>Whether it may propose key-value separation; true unless the host clears it.</summary>
    public bool MayProposeValueSeparation { get => separation.MayPropose; set => separation.MayPropose = value; }

    /// <summary>Whether it reclaims space as if its disk were nearly full, regardless of the measured free space.</summary>
    public bool ForcesLowDiskMode { get => values.ForcesLowDiskMode; set => values.ForcesLowDiskMode = value; }

    /// <summary>The feed of applied batches for the backup archive. Read it only on the thread that drives this role.</summary>
    public ArchiveFeed ArchiveFeed => state.ArchiveFeed;

    /// <summary>Its value files and its cache.</summary>
    public ValueStatus Values => values.Status;

    /// <summary>What its log refers to in its value files.</summary>
    public LoggedValues LoggedValues => values.Logged;

    /// <summary>The last measurement of its free disk space; null if there is none, as for a store without value files.</summary>
    public DiskHeadroom? Headroom => values.Headroom;

    /// <summary>Bytes of the newest durable snapshot; 0 without one.</summary>
    public long SnapshotBytes => snapshots.Durable?.Length ?? 0;

    /// <summary>The current snapshot activity: Idle, Writing, Fetching or Failed.</summary>
    public string SnapshotState => snapshots.Activity;

    /// <summary>Whether a restore is pending, or the restored state is not on this disk yet.</summary>
    public bool IsRestorePending => restore.IsPending;

    /// <summary>Why this learner stopped, because its state differs from that of others; empty while it has not.</summary>
    public string DivergedReason => divergence.DivergedReason;

    /// <inheritdoc/>
    public override string NotReadyReason
    {
        get
        {
            if (NotAdoptedReason.Length > 0)
            {
                return NotAdoptedReason;
            }

            if (divergence.HasDiverged)
            {
                return $"{DivergedReason}; find out which is right, and move the other's data folder aside";
            }

            if (transfer.WaitingReason is { Length: > 0 } reason)
            {
                return reason;
            }

            if (restore.IsPending)
            {
                return restore.WaitingReason;
            }

            if (gate.WaitingReason is { Length: > 0 } gateReason)
            {
                return gateReason;
            }

            if (Leader.Length == 0)
            {
                return leader.AbsenceReason;
            }

            if (IsFarBehind)
            {
                return $"applied {AppliedTo} of {KnownChosenTo}";
            }

            return string.Empty;
        }
    }

    /// <summary>The cluster's mode by this learner's state. Only client nodes know whether a blank cluster waits for a source.</summary>
    internal ClusterMode Mode => restore.Mode;

    /// <summary>The mode while it restores. Without a leader it has not begun, and the cluster has another problem.</summary>
    public ClusterMode? RestoreMode => IsRestorePending && Leader.Length > 0 && !restore.IsCheckingArchive ? Mode : null;

    /// <inheritdoc cref="RestoreCoordinator.Wait"/>
    internal StartDecision? StartWait => restore.Wait;

    /// <summary>Whether work is paused. Each call of <see cref="BaseNode.TakeEffects"/> continues it for one step.</summary>
    public bool HasPendingWork => HasPausedBatch || IsInstalling || (state.Reads.HasPendingWork && MayServe);

    public bool HasPausedBatch => state.IsApplying && !divergence.HasDiverged;

    /// <inheritdoc cref="AppliedState.Replica"/>
    public ReplicaState AppliedReplica => state.Replica;

    /// <summary>The frozen views that it holds.</summary>
    internal IEnumerable<StoreView> Views => clients.Responder.Views;

    /// <inheritdoc/>
    protected override bool IsClusterConfirmed => wasClusterChecked;

    private bool MayServe => !divergence.HasDiverged && !state.IsPartlyApplied;

    private bool IsInstalling => transfer.HasPendingWork && !divergence.HasDiverged;

    private bool IsFarBehind => AppliedTo.Plus((ulong)Options.LearnWindowSlotsMax) < KnownChosenTo;

    /// <inheritdoc cref="ValueStorage.ForeseeGrowthBytes"/>
    public long ForeseeGrowthBytes(long freeBytes) => values.ForeseeGrowthBytes(freeBytes);

    /// <summary>How far it has applied; null before the first tick.</summary>
    public ProgressReport? ReadProgress() => identity is null ? null : state.CreateReport(identity.Disk);

    /// <summary>A copy of its state for disaster recovery; null if the state cannot be used to restore a new cluster.</summary>
    public SalvagedState? Salvage()
    {
        while (HasPausedBatch)
        {
            applier.Continue();
        }

        return !divergence.HasDiverged && snapshots.Freeze() is { } source ? new(source, Options, values.Log) : null;
    }

    /// <summary>For the archive: retains the journal after <paramref name="slot"/>. Null ends the retention.</summary>
    public void KeepLogAfter(Slot? slot) => values.Retention.KeepsLogAfter = slot;

    /// <summary>For the archive: takes a snapshot soon, unless the newest one covers the slot <paramref name="least"/>.</summary>
    public void RequestSnapshot(Slot least) => snapshots.Request(Slot.Min(least, AppliedTo));

    /// <summary>Submits a record about the backup archive to the leader, if one is known. Delivery is not guaranteed.</summary>
    public void Propose(ArchiveNote note)
    {
        if (leader.Node is { } known)
        {
            SendAtOnce(known, new Submit([note]));
        }
    }

    /// <summary>For the archive: starts the repair of a value that a backup could not read.</summary>
    public void Repair(DamagedValueException damage) => values.Reads.MarkDamaged(damage.Name, damage.Place);

    /// <inheritdoc/>
    public override void Recover(DurableRecord record)
    {
        switch (record)
        {
            case IdentityRecord recovered:
                identity = recovered;
                Configurations = recovered.FindConfigurations();
                break;
            case ChosenRecord or SeparatedChosenRecord or FaultyRecord or QuarantineRecord:
                applier.Recover(record);
                break;
            case TrimRecord trim:
                values.Logged.TrimTo(trim.TrimmedTo);
                break;
            case ClusterVersionRecord raised:
                version.Recover(raised);
                break;
            case DivergedRecord diverged:
                divergence.Recover(diverged);
                break;
            case SnapshotRecord or SnapshotChunkRecord or UnusableSnapshotRecord:
                if (recovery.Add(record) is { } restored)
                {
                    applier.Restore(restored);
                    snapshots.Recover(restored.Manifest, recovery.Addresses);
                    recovery.Addresses = null;
                }

                break;
            default:
                throw new UnreachableException($"A learner keeps no {record.GetType().Name}.");
        }
    }

    /// <inheritdoc/>
    protected override void OnClusterFound(Configurations found)
    {
        if (identity is { State: DiskState.Active, Configuration: { } own } && own.ClusterId != found.Newest.ClusterId)
        {
            RejectCluster(own.ClusterId, found.Newest, FormerLearners.LearnerRemedy);
            return;
        }

        wasClusterChecked = true;
        if (identity is { State: DiskState.Blank } blank)
        {
            identity = IdentityRecord.Active(blank.Disk, found);
            Persist(identity);
            base.OnClusterFound(found);
        }
    }

    /// <inheritdoc/>
    protected override void OnReconfigured()
    {
        identity = IdentityRecord.Active(identity!.Disk, Configurations!);
        Persist(identity);
    }

    /// <inheritdoc/>
    protected override void OnRoleMessage(NodeId from, Message message)
    {
        switch (message)
        {
            case StateReport report:
                divergence.OnStateReport(from, report);
                log.OnStateReport(report);
                break;
            case SnapshotChunkWritten written:
                snapshots.OnChunkWritten(written);
                transfer.RequestChunks();
                break;
            case SnapshotWritten written:
                snapshots.OnWritten(written);
                break;
            case SnapshotWriteFailed failed:
                snapshots.OnWriteFailed(failed);
                break;
            case SnapshotChunkRead read:
                transfer.OnChunkRead(read);
                break;
            case OlderSnapshotsDeleted deleted:
                snapshots.OnOlderDeleted(deleted);
                break;
            case FreeSpaceMeasured measured:
                values.OnMeasured(measured, SnapshotBytes);
                break;
            case ValuesRead read:
                values.Reads.OnRead(read);
                break;
            case ValuesWritten written:
                values.OnWritten(written);
                Advance();
                break;
            case ValuesSynced synced:
                values.Writer.OnSynced(synced);
                // A finished snapshot is made durable (sealed) only after the values that it refers to.
                snapshots.SealIfReady();
                break;
            default:
                // A learner that diverged may hold wrong data, so it serves nothing else.
                if (!divergence.HasDiverged && !log.TryHandle(from, message))
                {
                    OnStateMessage(from, message);
                }

                break;
        }
    }

    /// <inheritdoc/>
    protected override void OnRoleTick()
    {
        if (identity is null)
        {
            identity = new IdentityRecord(DiskState.Blank, Context.FreshDisk, null);
            Persist(identity);
        }

        if (Configuration is null)
        {
            return;
        }

        divergence.Tick(identity.Disk);
        if (divergence.HasDiverged)
        {
            return;
        }

        restore.Tick(Configuration.ClusterId, leader.Node, mayStart: AppliedTo >= KnownChosenTo);
        transfer.Tick();
        snapshots.Tick();
        // Defragments the store's memory.
        Store.Repack();
        clients.Responder.Tick();
        values.Tick(restore.HasLoaded ? long.MinValue : clients.Responder.OldestView);
        separation.Tick(leader.Node);
        leader.DropSilent();
        leader.CallAcceptorsWhileLeaderless();
        catchUp.RequestMissing();
        passTime.Tick(leader.Node, isUrgent: values.NeedsSpace);
        clients.RemoveSilent();
        leader.ReportProgress(identity.Disk);
    }

    /// <inheritdoc/>
    protected override void OnFlush()
    {
        if (!divergence.HasDiverged && applier.Continue())
        {
            applier.Advance();
            catchUp.RequestMissing();
        }

        if (IsInstalling && transfer.Continue() is { } restored)
        {
            Install(restored);
        }

        Context.LocalRoles.IsLearnerBusy = HasPausedBatch && applier.IsBusy;
        values.Flush(isTick: false);
        version.Follow(Store.Version, isCurrent: Leader.Length > 0 && AppliedTo >= KnownChosenTo);
        if (MayServe)
        {
            clients.Flush();
            ReportReconfiguration();
            if (leader.HasNewMessage)
            {
                leader.ReportProgress(identity!.Disk);
            }
        }
    }

    private void OnStateMessage(NodeId from, Message message)
    {
        switch (message)
        {
            case ProgressRequest:
                SendAtOnce(from, state.CreateReport(identity!.Disk));
                break;
            case OriginLoaded or OriginNotLoaded or NothingToRestore:
                restore.OnResponse(message);
                applier.Advance();
                break;
            case SnapshotStatusRequest request:
                snapshots.OnStatusRequest(from, request, identity!.Disk, transfer.NeedsSnapshot || IsFarBehind);
                break;
            case ChunkResponse response:
                if (transfer.OnChunkResponse(from, response) is { } restored)
                {
                    Install(restored);
                }

                break;
            default:
                if (!transfer.TryHandle(from, message) && !values.TryHandle(from, message))
                {
                    clients.OnMessage(from, message);
                }

                break;
        }
    }

    private void Advance()
    {
        if (!divergence.HasDiverged)
        {
            applier.Advance();
        }
    }

    private void ReportReconfiguration()
    {
        if (!ReferenceEquals(reportedReconfiguration, state.Machine.Reconfiguration))
        {
            reportedReconfiguration = state.Machine.Reconfiguration;
            LearnConfigurations(reportedReconfiguration.Configurations);
            leader.ReportProgressNow(identity!.Disk);
        }
    }

    private void Install(RestoredState restored)
    {
        applier.Restore(restored);
        catchUp.Reset();
        snapshots.SealFetched(restored.Manifest);
        Report(new SnapshotInstalled(restored.Manifest.Id));
        applier.Advance();
    }
}
