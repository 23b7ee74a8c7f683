using System.Diagnostics;
using Paxos.Protocol.Learning;
using Paxos.Protocol.Learning.Values;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Snapshots;

namespace Paxos.Protocol.Roles;

/// <summary>
/// Learns which batches are chosen, applies them in slot order without gaps, answers reads and watches, and sends client nodes the results
/// of their commands. Its disk only saves time: what is missing there is fetched again. This class hands messages and ticks to the parts in
/// <see cref="Learning"/>, each of which has its own state.
/// </summary>
public sealed partial class Learner : AdoptingNode
{
    private readonly AppliedState state;
    private readonly LearnWindow window;
    private readonly ValueKeeper values;
    private readonly BatchGate gate;
    private readonly ValueUpkeep upkeep;
    private readonly BatchApplier applier;
    private readonly LogCatchUp catchUp;
    private readonly CurrentLeader leader;
    private readonly DivergenceCheck divergence;
    private readonly SnapshotRecovery recovery;
    private readonly SnapshotWriter snapshots;
    private readonly OriginLoad origin;
    private readonly SnapshotTransfer transfer;
    private readonly Subscriptions subscriptions;
    private readonly QueryResponder responder;
    private readonly ReadQueue reads;
    private readonly WaitingWatches watches;
    private readonly PassTimeTimer passTime;
    private IdentityRecord? identity;
    private ReconfigurationState reported = ReconfigurationState.Initial;
    private bool wasClusterChecked;

    /// <summary>A learner of the process described by <paramref name="context"/>.</summary>
    public Learner(NodeContext context, Prng random, bool carriesGossip)
        : base(Role.Learner, context, random, carriesGossip)
    {
        state = new AppliedState(Options);
        window = new LearnWindow(Options.LearnWindowSlotsMax, Options.LearnWindowBytesMax);
        leader = new CurrentLeader(this, state);
        divergence = new DivergenceCheck(this, state);
        values = new ValueKeeper(this, state);
        gate = new BatchGate(this, state, values) { Advance = Advance };
        var readGate = new ReadGate(state, values, () => MayAnswer);
        recovery = new SnapshotRecovery(this, state, values);
        snapshots = new SnapshotWriter(this, state, divergence, values);
        upkeep = new ValueUpkeep(this, state, values, snapshots);
        origin = new OriginLoad(this, state, snapshots, values);
        transfer = new SnapshotTransfer(this, state, window, snapshots, origin, gate);
        subscriptions = new Subscriptions(this, state);
        responder = new QueryResponder(this, state, values, readGate);
        reads = new ReadQueue(this, state, responder);
        watches = new WaitingWatches(this, state, readGate);
        passTime = new PassTimeTimer(this, state, snapshots);
        applier = new BatchApplier(this, state, window, snapshots, origin, values, gate, subscriptions, watches);
        catchUp = new LogCatchUp(this, state, window, applier, snapshots);
        context.LocalRoles.AddLearner(slot => AppliedTo >= slot && NotReadyReason.Length == 0);
    }

    /// <summary>The last slot applied.</summary>
    public Slot AppliedTo => state.AppliedTo;

    /// <summary>The highest watermark received from a leader: slots up to it are chosen.</summary>
    public Slot KnownChosenTo => window.KnownChosenTo;

    /// <summary>The hash of all batches applied.</summary>
    public ChainHash Hash => state.Hash;

    /// <summary>Its disk's identity; null before the first tick.</summary>
    public DiskId? Disk => identity?.Disk;

    /// <summary>The store, to be read on the thread that drives this role.</summary>
    public Store.Engine.KeyValueStore Store => state.Machine.Store;

    /// <summary>How many sessions are open.</summary>
    public int SessionCount => state.Machine.Sessions.Count;

    /// <summary>Milliseconds for which a lease has been due by this learner's own clock while cluster time stood still; else 0.</summary>
    public long LeaseOverdueMilliseconds => passTime.LeaseOverdueMilliseconds;

    /// <summary>How many watches wait for changes.</summary>
    public int WatchCount => watches.Count;

    /// <summary>How many frozen views it holds for large answers.</summary>
    public int ViewCount => responder.ViewCount;

    /// <summary>The highest ballot received from a leader.</summary>
    public Ballot LeaderBallot => window.Ballot;

    /// <summary>The name of the leader whose messages arrive; empty when none do.</summary>
    public string Leader => leader.Name;

    /// <summary>The newest durable snapshot; null without one.</summary>
    public SnapshotId? Snapshot => snapshots.Durable?.Id;

    /// <summary>The slot of that snapshot; none if this learner lacks some of its values.</summary>
    public Slot WholeSnapshotAt => snapshots.Whole?.Slot ?? Slot.None;

    /// <summary>Whether it would propose to keep large values apart, if <see cref="SetSurroundings"/> allowed it.</summary>
    public bool WantsValuesApart => upkeep.IsWanted;

    /// <summary>For an archive, to be read on the thread that drives this role.</summary>
    public ArchiveFeed ArchiveFeed => state.ArchiveFeed;

    /// <summary>Its value files and its cache.</summary>
    public ValueStatus Values => values.Status;

    /// <summary>The last measurement of its disk; null if there is none, as for a store without value files.</summary>
    public DiskHeadroom? Headroom => values.Headroom;

    /// <summary>Bytes of the newest durable snapshot; 0 without one.</summary>
    public long SnapshotBytes => snapshots.Durable?.Length ?? 0;

    /// <summary>What is going on with snapshots: Idle, Writing, Fetching or Failed.</summary>
    public string SnapshotState => snapshots.Activity;

    /// <summary>Whether the store is going to begin from an earlier state, or has begun and is not on this disk yet.</summary>
    public bool IsBeginning => origin.IsPending;

    /// <summary>Why this learner stopped, because its state differs from that of others; empty while it has not.</summary>
    public string DivergedReason => divergence.DivergedReason;

    /// <inheritdoc/>
    public override string NotReadyReason => NotAdoptedReason.Length > 0 ? NotAdoptedReason
        : divergence.HasDiverged ? $"{DivergedReason}; find out which is right, and empty the other's data folder"
        : transfer.WaitingReason is { Length: > 0 } reason ? reason
        : origin.IsPending ? origin.WaitingReason
        : gate.WaitingReason is { Length: > 0 } lack ? lack
        : Leader.Length == 0 ? "no leader is known"
        : IsFarBehind ? $"applied {AppliedTo} of {KnownChosenTo}"
        : string.Empty;

    /// <summary>The frozen views that it holds.</summary>
    internal IEnumerable<Store.Engine.StoreView> Views => responder.Views;

    /// <inheritdoc/>
    protected override bool IsClusterConfirmed => wasClusterChecked;

    private bool MayAnswer => !divergence.HasDiverged && !state.IsTorn;

    private bool IsFarBehind => AppliedTo.Plus((ulong)Options.LearnWindowSlotsMax) < KnownChosenTo;

    /// <summary>How far it has applied; null before the first tick.</summary>
    public ProgressReport? ReadProgress() => identity is null ? null : state.CreateReport(identity.Disk);

    /// <summary>A copy of its state, for a rescue; null if it has none that another cluster could begin from.</summary>
    public SalvagedState? Salvage() =>
        !divergence.HasDiverged && snapshots.Freeze() is { } source ? new(source, Options, values.Log) : null;

    /// <summary>Tells what only the host knows.</summary>
    /// <param name="mayKeepValuesApart">Whether no node is older than 0.5.0.</param>
    /// <param name="isDiskShort">Whether to save space even where the value files report enough of it.</param>
    public void SetSurroundings(bool mayKeepValuesApart, bool isDiskShort) =>
        (upkeep.MayPropose, values.SavesSpace) = (mayKeepValuesApart, isDiskShort);

    /// <summary>For an archive: keeps the journal after a slot, or with null no longer.</summary>
    public void KeepLogAfter(Slot? slot) => snapshots.KeepsLogAfter = slot;

    /// <summary>For an archive: makes a snapshot soon, unless the newest one holds <paramref name="least"/>.</summary>
    public void RequestSnapshot(Slot least) => snapshots.Request(Slot.Min(least, AppliedTo));

    /// <summary>For an archive: sends a note to the leader, if one is known. It may be lost.</summary>
    public void Propose(ArchiveNote note)
    {
        if (leader.Node is { } known)
        {
            SendAtOnce(known, new Submit([note]));
        }
    }

    /// <summary>For an archive: has a value repaired that a backup could not read.</summary>
    public void Repair(DamagedValueException damage) => values.Reads.Lose(damage.Name, damage.Place);

    /// <inheritdoc/>
    public override void Recover(DurableRecord record)
    {
        switch (record)
        {
            case IdentityRecord recovered:
                identity = recovered;
                Configurations = recovered.FindConfigurations();
                break;
            case ChosenRecord chosen when chosen.Slot == AppliedTo.Next && state.FindBeginning(chosen.Batch) is null:
                if (gate.TryPassAtStart(chosen.Slot, chosen.Batch) && gate.Apply(chosen.Slot, chosen.Batch) is not null)
                {
                    snapshots.CountSlot(chosen.Batch, isRecovering: true);
                }

                break;
            case ChosenRecord or FaultyRecord or QuarantineRecord or TrimRecord:
                // The slots after a damaged place or from an origin on are fetched again, and those of a snapshot are applied already.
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
            RejectCluster(own.ClusterId, found.Newest, "empty this learner's data folder to join the new one");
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

        origin.Tick(Configuration.ClusterId, leader.Node, mayStart: AppliedTo >= KnownChosenTo);
        transfer.Tick();
        snapshots.Tick();
        Store.Repack();
        responder.Tick();
        values.Tick(origin.HasLoaded ? long.MinValue : responder.OldestView);
        upkeep.Tick(leader.Node);
        leader.DropSilent();
        catchUp.RequestMissing();
        passTime.Tick(leader.Node, isUrgent: values.NeedsSpace);
        foreach (var client in subscriptions.RemoveSilent())
        {
            watches.RemoveAll(client);
        }

        leader.ReportProgress(identity.Disk);
    }

    /// <inheritdoc/>
    protected override void OnFlush()
    {
        values.Flush(isTick: false);
        if (MayAnswer)
        {
            reads.Flush(leader.Node);
            watches.EndExpired();
            subscriptions.Flush();
            ReportReconfiguration();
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
        if (!ReferenceEquals(reported, state.Machine.Reconfiguration))
        {
            reported = state.Machine.Reconfiguration;
            LearnConfigurations(reported.Configurations);
            leader.ReportProgressNow(identity!.Disk);
        }
    }

    private void OnLearn(NodeId from, Learn learn)
    {
        if (!window.Add(learn, AppliedTo))
        {
            return;
        }

        if (leader.Confirm(from, learn.Ballot))
        {
            reads.OnLeaderChanged();
            subscriptions.AnnounceLeader(Leader);
        }

        applier.Advance();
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
