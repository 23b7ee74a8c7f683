using Paxos.Backup.Reading;
using Paxos.Backup.Writing;
using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;

namespace Paxos.Backup.Origins;

/// <summary>A history from which a cluster descends, by timelines and restores, and how much of it the cluster has inherited.</summary>
/// <param name="SharedTo">Its last slot that was inherited whole; null for the cluster's own history.</param>
/// <param name="RestoredAt">
/// The state of this history's cluster from which the next one was restored. Null for the newest cluster, or if no archived log says it.
/// </param>
public sealed record Ancestor(History History, Slot? SharedTo, Origin? RestoredAt)
{
    // The uploader commits its record after each upload, so the first segments after a backup have it.
    private const int SegmentsSearchedMax = 8;

    /// <summary>A history, its parent, and so on, as far as the archive has them.</summary>
    public static List<Ancestor> ListAll(HistoryCatalog catalog, History newest)
    {
        var ancestors = new List<Ancestor> { new(newest, SharedTo: null, RestoredAt: null) };
        foreach (var parent in catalog.ListLineage(newest).Skip(1))
        {
            // Slots count anew in each cluster.
            var (child, sharedTo, restoredAt) = ancestors[^1];
            var branch = child.Marker!.SharedTo;
            ancestors.Add(parent.Id.ClusterId == child.Id.ClusterId
                ? new(parent, Slot.Min(branch, sharedTo ?? branch), restoredAt)
                : new(parent, branch, FindOrigin(ancestors.Select(it => it.History).Where(it => it.Id.ClusterId == child.Id.ClusterId))));
        }

        return ancestors;
    }

    /// <summary>Where a replay of this history must stop, so that it includes only inherited changes.</summary>
    /// <param name="end">The last slot that can be replayed.</param>
    public RecoveryTarget FindEnd(Slot end) => RestoredAt is { } origin && origin.Slot == SharedTo && origin.Slot < end
        ? new() { SlotMin = origin.Slot, SlotMax = origin.Slot.Next, Revision = origin.Revision }
        : RecoveryTarget.Of(Slot.Min(end, SharedTo ?? end));

    // A marker names only the last whole slot, and a restore may end within the next. The uploader's notes in the log have the revision.
    private static Origin? FindOrigin(IEnumerable<History> timelines) => (
        from history in timelines
        from backup in history.Bases.TakeLast(2)
        from segment in history.Archive.ListSegments(backup.Slot.Next).Take(SegmentsSearchedMax)
        from dated in history.Archive.ReadSegment(segment)
        from note in dated.Batch.Commands.OfType<ArchiveNote>()
        select ReadOrigin(note)).FirstOrDefault(origin => origin is not null);

    // A note begins with the id of its archive, which comes from the learners' URL and so may differ from the reader's.
    private static Origin? ReadOrigin(ArchiveNote note)
    {
        if (note.Payload.Length < sizeof(ulong))
        {
            return null;
        }

        var register = new RecordRegister(new ByteReader(note.Payload).Fixed64(), author: 0, TimeProvider.System);
        register.Apply(note.Payload, Slot.None);
        return register.Current.RestoredFrom;
    }
}
