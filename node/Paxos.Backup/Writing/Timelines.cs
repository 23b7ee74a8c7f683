using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Creates the timeline to which a learner archives. As in PostgreSQL, a new timeline starts when the log diverges. Its first object, the
/// marker, records its parent.
/// </summary>
internal sealed class Timelines(ArchiveContext context)
{
    private bool hasSoughtParent;

    private ArchiveRecord Record
    {
        get => context.Record;
        set => context.Record = value;
    }

    /// <summary>Switches to a new timeline, and leaves the current one unchanged.</summary>
    public void Fork(ArchiveAudit audit, string reason)
    {
        var parent = context.History.Id;
        Record = Record with
        {
            Timeline = (uint)context.Host.Random.Next(1, uint.MaxValue),
            Marker = CreateMarker(parent, Slot.Min(Record.Tail.End, audit.Tail.End), audit.Tail.End),
            IsEstablished = false,
            Tail = ArchiveTail.Empty,
        };
        context.ReportGap(
            $"Timeline {Record.Timeline:x8} of the archive begins with a new backup, because {reason}. Timeline {parent.Timeline:x8} "
            + "can be restored until it expires.");
    }

    /// <summary>
    /// Logs the marker, writes it to the archive, and logs that it was written. From then on a successor treats a missing marker as an
    /// unmounted folder.
    /// </summary>
    /// <returns>Whether all that is done.</returns>
    public bool Establish()
    {
        Record = Record with { Marker = Record.Marker ?? CreateFirstMarker() };
        if (!Record.IsEstablished && context.Register.Current.Marker == Record.Marker)
        {
            context.History.WriteMarker(Record.Marker!);
            Record = Record with { IsEstablished = true };
        }

        // The only learner that knew of the restore may have been down at first. A marker with a parent sorts after one without.
        if (!hasSoughtParent && Record is { IsEstablished: true, Marker.Parent: null, RestoredFrom.ClusterId: not 0 })
        {
            if (CreateFirstMarker() is { Parent: not null } marker)
            {
                context.History.WriteMarker(marker);
                Record = Record with { Marker = marker };
            }

            hasSoughtParent = true;
        }

        return Record.IsEstablished && context.Register.Current.IsEstablished;
    }

    /// <summary>
    /// Flags a cluster that started empty next to another cluster's backups, until those are gone or the retention period is over.
    /// </summary>
    public void ReviewOtherCluster()
    {
        var age = TimeSpan.FromMilliseconds(context.Position.ClusterTime - Record.Marker?.ClusterTime ?? 0);
        if (Record.OtherCluster != 0)
        {
            var stays = Record.RestoredFrom is null && age < context.Options.Keep
                && context.Archive.ListClusters().Contains(Record.OtherCluster);
            Record = stays ? Record : Record with { OtherCluster = 0 };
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
        Record.RestoredFrom is { } origin && new HistoryCatalog(context.Archive).Match(RestorePoint.Of(origin)) is [var parent]
            ? CreateMarker(parent.Id, origin.Slot, parent.End)
            : CreateMarker(parent: null, Slot.None, Slot.None);

    private HistoryMarker CreateMarker(HistoryId? parent, Slot sharedTo, Slot parentEnd) =>
        new(parent, sharedTo, parentEnd, NameFields.ToDate(NameFields.Of(context.Time.GetUtcNow()))!.Value, context.Position.ClusterTime);
}
