using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Writing;

/// <summary>How the end of a history (one timeline of a cluster in the backup archive) relates to a learner's log.</summary>
internal enum TailRelation
{
    /// <summary>The learner's log is being read.</summary>
    Pending,

    /// <summary>The history has no slot.</summary>
    Empty,

    /// <summary>The archive's end matches the learner's log, and the learner has every later slot.</summary>
    Continues,

    /// <summary>The archive ends at a slot that the learner has not applied.</summary>
    Ahead,

    /// <summary>The end is the one that the cluster has logged, but the learner lacks what follows.</summary>
    Gap,

    /// <summary>The learner lacks the part of the log needed to compare them.</summary>
    Unproven,

    /// <summary>The history has another log, or a later timeline has taken its place.</summary>
    Diverged,
}

/// <summary>
/// Checks a history for missing objects, and verifies by the log's running hash that its end matches this learner's log. Nothing may be
/// appended before that (rule H2 in protocol.md).
/// </summary>
internal sealed class TailProof
{
    private const int ReadBytes = ClusterArchive.ObjectBytes / 2;

    private readonly ArchiveContext context;
    private readonly bool isAbandoned;
    private readonly bool isLogged;

    // The archive's hash, continued by the learner's batches, must arrive at the learner's hash.
    private (Slot Slot, ChainHash Hash) reached;
    private (Slot Slot, ChainHash Hash)? goal;

    /// <param name="isTailProven">Whether the context's tail follows from an earlier proof of this process.</param>
    /// <exception cref="Storage.BackupException">The archive cannot be read.</exception>
    public TailProof(ArchiveContext context, bool isTailProven)
    {
        this.context = context;
        context.Close();
        context.CheckMounted();
        isAbandoned = !isTailProven && !FindTimeline();
        Timeline = context.Record.Timeline;
        var known = context.Tail;
        Audit = new ArchiveAudit(context.History, known.Base, context.EqualOverlaps);
        context.EqualOverlaps = Audit.EqualOverlaps;
        Tail = Complete(Audit.Tail, known);
        isLogged = (Tail.End, Tail.Hash) == (known.End, known.Hash);
        Tail = Tail with { ClusterTime = isLogged ? known.ClusterTime : 0 };
        reached = (Tail.End, Tail.Hash);
        goal = isLogged && isTailProven ? reached : null;
    }

    public uint Timeline { get; }

    public ArchiveAudit Audit { get; }

    /// <summary>The tail that uploads would append to.</summary>
    public ArchiveTail Tail { get; }

    /// <summary>Whether the last call has read some of the log, so that the next one should follow at once.</summary>
    public bool IsReading { get; private set; }

    /// <summary>Does a bounded step.</summary>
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

        var (slot, hash) = goal ??= (context.Position.AppliedTo, context.Position.Hash);
        if (reached.Slot < slot)
        {
            if (context.Disk.ReadLog(reached.Slot.Next, ReadBytes) is not { } batches)
            {
                return isLogged ? TailRelation.Gap : TailRelation.Unproven;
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

    // A cluster without a record, such as one whose archive has moved, tries its newest timeline. Returns whether that may be continued.
    private bool FindTimeline()
    {
        var clusterId = context.Position.ClusterId;
        if (!context.Archive.ListHistories().Any(id => id.ClusterId == clusterId && id.Timeline != 0))
        {
            return true;
        }

        var timelines = new HistoryCatalog(context.Archive, clusterId).All;
        var current = HistoryCatalog.FindCurrent(timelines);
        if (context.Record.Marker is null && current.MaxBy(history => history.Marker?.ClusterTime) is { } newest)
        {
            context.Record = context.Record with { Timeline = newest.Id.Timeline };
        }

        return !timelines.Except(current).Any(history => history.Id.Timeline == context.Record.Timeline);
    }

    // The cluster knows what the archive should have. A lost end is uploaded again if the log still has it, and else needs a new base
    // backup.
    private ArchiveTail Complete(ArchiveTail found, ArchiveTail known)
    {
        if (found.End < known.End && (known.IsRestarted || found.End == Slot.None || context.Disk.ReadLog(found.End.Next, 1) is null))
        {
            found = found.Restart(known.End, known.Hash, known.Date) with
            {
                IsRestarted = known.IsRestarted || found.End == Slot.None,
                IsDamaged = known.IsDamaged || !known.IsRestarted,
            };
        }

        return known.Base is { } logged && !(found.Base?.Slot >= logged.Slot) ? found.WithDamageBefore(logged.Slot.Next) : found;
    }
}
