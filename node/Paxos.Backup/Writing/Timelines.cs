using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Creates the timeline to which a learner archives. As in PostgreSQL, a new timeline starts when the log diverges. Its first object, the
/// marker, records its parent.
/// </summary>
internal sealed class Timelines(ArchiveContext context)
{
    private bool hasSearchedForParent;

    /// <summary>The working copy of the replicated archiving state. The committed copy is <c>context.Committed</c>.</summary>
    private ArchiveRecord Record
    {
        get => context.Record;
        set => context.Record = value;
    }

    /// <summary>
    /// Switches archiving to a new, empty timeline whose parent is the current one. The parent's objects stay as they are. The two share
    /// the log up to the last slot that both the replicated state and the archive's listing (<c>audit</c>) show as archived.
    /// </summary>
    public void Fork(ArchiveAudit audit, string reason)
    {
        var parent = context.History.Id;
        Record = Record with
        {
            Timeline = (uint)context.Host.Random.Next(1, uint.MaxValue),
            Marker = CreateMarker(parent, Slot.Min(Record.Tail.End, audit.Tail.End), audit.Tail.End),
            IsEstablished = false,
            Tail = ArchiveTail.Empty,
            Verdict = new(RestoreOutcome.NoBackup),
        };
        context.ReportGap(
            $"Timeline {Record.Timeline:x8} of the archive begins with a new backup, because {reason}. Timeline {parent.Timeline:x8} "
            + "can be restored until it expires.");
    }

    /// <summary>
    /// Advances three steps over repeated calls: commit the marker to the Paxos log, write it to the archive, and commit that it was
    /// written (IsEstablished). After that the marker must exist, so any learner that cannot find it knows that the archive's volume is not
    /// mounted.
    /// </summary>
    /// <returns>Whether all three steps are done.</returns>
    public bool Establish()
    {
        Record = Record with { Marker = Record.Marker ?? CreateFirstMarker() };
        if (!Record.IsEstablished && context.Committed.Marker == Record.Marker)
        {
            context.History.WriteMarker(Record.Marker!);
            Record = Record with { IsEstablished = true };
        }

        // A restored cluster's marker lacks its parent if the only learner that knew the restore source was down. A second marker is then
        // written with the parent. Its name sorts last, so readers use it.
        if (!hasSearchedForParent && Record is { IsEstablished: true, Marker.Parent: null, RestoredFrom.ClusterId: not 0 })
        {
            if (CreateFirstMarker() is { Parent: not null } marker)
            {
                context.History.WriteMarker(marker);
                Record = Record with { Marker = marker };
            }

            hasSearchedForParent = true;
        }

        return Record.IsEstablished && context.Committed.IsEstablished;
    }

    /// <summary>
    /// Flags a cluster that started empty next to another cluster's backups, until those are gone or abandoned, or the retention period is
    /// over.
    /// </summary>
    public void ReviewOtherCluster()
    {
        var timelineAge = TimeSpan.FromMilliseconds(context.Position.ClusterTime - Record.Marker?.ClusterTime ?? 0);
        if (Record.OtherCluster != 0)
        {
            var keepsWarning = Record.RestoredFrom is null && timelineAge < context.Options.Keep
                && Record.Verdict?.IsRestorable != true && context.Archive.ListClusters().Contains(Record.OtherCluster);
            Record = keepsWarning ? Record : Record with { OtherCluster = 0 };
        }
        else if (Record is { Marker: null, Tail.Base: null, RestoredFrom: null } && FindOtherCluster() is { } other)
        {
            Record = Record with { OtherCluster = other };
            context.Host.Warn(ArchiveHealth.DescribeOtherCluster(Record));
        }
    }

    private ulong? FindOtherCluster()
    {
        var others = new HistoryCatalog(context.Archive).All.Where(it => it.Id.ClusterId != context.Position.ClusterId);
        return HistoryCatalog.FindCurrent([.. others.Where(it => it.Bases.Count > 0)]).MaxBy(it => it.LastWrite)?.Id.ClusterId;
    }

    private HistoryMarker CreateFirstMarker() =>
        Record.RestoredFrom is { } origin && FindParents(origin) is [var parent]
            ? CreateMarker(parent.Id, origin.Slot, parent.End)
            : CreateMarker(parent: null, Slot.None, Slot.None);

    // The hash of a rescue is that of its file, which matches no timeline.
    private List<History> FindParents(Origin origin)
    {
        var catalog = new HistoryCatalog(context.Archive);
        return catalog.Match(RestorePoint.Of(origin)) is [_, ..] exact ? exact : catalog.Match(new() { ClusterId = origin.ClusterId });
    }

    private HistoryMarker CreateMarker(HistoryId? parent, Slot sharedTo, Slot parentEnd) =>
        new(parent, sharedTo, parentEnd, NameFields.ToDate(NameFields.Of(context.Time.GetUtcNow()))!.Value, context.Position.ClusterTime);
}
