using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Writing;

/// <summary>How the end of a history (one timeline of a cluster in the backup archive) relates to a learner's log.</summary>
internal enum TailRelation
{
    /// <summary>The learner's log is being read.</summary>
    Pending,

    /// <summary>Nothing is archived in this history yet.</summary>
    Empty,

    /// <summary>The archive's end matches the learner's log, and the learner has every later slot.</summary>
    Continues,

    /// <summary>The archive ends at a slot that the learner has not applied.</summary>
    Ahead,

    /// <summary>The archive ends where the replicated archiving state says, but the learner lacks the slots after that.</summary>
    Gap,

    /// <summary>The learner lacks the part of its log needed for the comparison.</summary>
    Unproven,

    /// <summary>The archived log differs from the learner's, or a later timeline has superseded this one.</summary>
    Diverged,
}

/// <summary>
/// Verifies that the log in the backup archive is a prefix of this learner's log. A learner must do so before it uploads, or a cluster
/// whose disks were rolled back or cloned would mix two different logs in one timeline (rule H2 in protocol.md).
/// </summary>
/// <remarks>
/// The constructor lists the archive to find missing objects and the end of its log (the tail). <c>Advance</c> then takes the running hash
/// at the tail, and extends it with the learner's later log entries. The logs match if that yields the learner's own hash.
/// <c>context.Record</c> is the archiving state that the learners replicate; it says where the tail should be.
/// </remarks>
internal sealed class TailProof
{
    private const int ReadBytes = ClusterArchive.ObjectBytes / 2;

    private readonly ArchiveContext context;

    // Whether a later timeline has superseded this one.
    private readonly bool isAbandoned;
    private readonly bool matchesRecord;

    // The running hash, started at the archive's end and extended by the learner's batches. It must arrive at the learner's own hash.
    private (Slot Slot, ChainHash Hash) reached;
    private (Slot Slot, ChainHash Hash)? learnerEnd;

    /// <param name="isTailProven">Whether this process has already verified the archive's end (tail) held in the context.</param>
    /// <exception cref="Storage.BackupException">The archive cannot be read.</exception>
    public TailProof(ArchiveContext context, bool isTailProven)
    {
        this.context = context;

        // The archive is reopened on its next use, which reloads keys and credentials.
        context.Close();
        context.CheckMounted();
        isAbandoned = !isTailProven && !TrySelectTimeline();
        Timeline = context.Record.Timeline;
        var recorded = context.Tail;
        Audit = new ArchiveAudit(context.History, recorded.Base, context.EqualOverlaps);
        context.EqualOverlaps = Audit.EqualOverlaps;
        Tail = Reconcile(Audit.Tail, recorded);
        matchesRecord = (Tail.End, Tail.Hash) == (recorded.End, recorded.Hash);
        Tail = Tail with { ClusterTime = matchesRecord ? recorded.ClusterTime : 0 };
        reached = (Tail.End, Tail.Hash);
        learnerEnd = matchesRecord && isTailProven ? reached : null;
    }

    public uint Timeline { get; }

    /// <summary>The result of the check for missing and damaged objects.</summary>
    public ArchiveAudit Audit { get; }

    /// <summary>The tail that uploads would append to.</summary>
    public ArchiveTail Tail { get; }

    /// <summary>Whether the last call has read some of the log, so that the next one should follow at once.</summary>
    public bool IsReading { get; private set; }

    /// <summary>Hashes a bounded amount of the log. Returns Pending until the comparison is complete.</summary>
    public TailRelation Advance()
    {
        IsReading = false;
        if (isAbandoned || Audit.IsForked)
        {
            return TailRelation.Diverged;
        }

        if (Tail.End == Slot.None || Tail.End > context.Position.AppliedTo)
        {
            return Tail.End == Slot.None ? TailRelation.Empty : TailRelation.Ahead;
        }

        var (slot, hash) = learnerEnd ??= (context.Position.AppliedTo, context.Position.Hash);
        if (reached.Slot < slot)
        {
            if (context.Disk.ReadLog(reached.Slot.Next, ReadBytes) is not { } batches)
            {
                return matchesRecord ? TailRelation.Gap : TailRelation.Unproven;
            }

            IsReading = batches.Count > 0;
            foreach (var batch in batches.TakeWhile(_ => reached.Slot < slot))
            {
                reached = (reached.Slot.Next, reached.Hash.With(reached.Slot.Next, batch));
            }
        }

        if (reached.Slot < slot)
        {
            return TailRelation.Pending;
        }

        return reached.Hash == hash ? TailRelation.Continues : TailRelation.Diverged;
    }

    // A cluster without replicated archiving state (Record), as after its archive has moved, selects its newest timeline. Returns false if
    // the selected timeline has been superseded.
    private bool TrySelectTimeline()
    {
        var clusterId = context.Position.ClusterId;
        if (!context.Archive.ListHistories().Any(id => id.ClusterId == clusterId && id.Timeline != 0))
        {
            return true;
        }

        var timelines = new HistoryCatalog(context.Archive, clusterId).All;
        var current = HistoryCatalog.FindLeaves(timelines);
        if (context.Record.Marker is null && current.MaxBy(history => history.Marker?.ClusterTime) is { } newest)
        {
            context.Record = context.Record with { Timeline = newest.Id.Timeline };
        }

        return !timelines.Except(current).Any(history => history.Id.Timeline == context.Record.Timeline);
    }

    // Compares the tail found in the archive with the recorded one. Lost segments at the end are uploaded again if the learner's log still
    // has them; otherwise a new base backup is needed.
    private ArchiveTail Reconcile(ArchiveTail found, ArchiveTail recorded)
    {
        if (found.End < recorded.End && (recorded.IsRestarted || found.End == Slot.None || context.Disk.ReadLog(found.End.Next, 1) is null))
        {
            found = found.Restart(recorded.End, recorded.Hash, recorded.Date) with
            {
                IsRestarted = recorded.IsRestarted || found.End == Slot.None,
                IsDamaged = recorded.IsDamaged || !recorded.IsRestarted,
            };
        }

        return recorded.Base is { } backup && !(found.Base?.Slot >= backup.Slot) ? found.WithDamageBefore(backup.Slot.Next) : found;
    }
}
