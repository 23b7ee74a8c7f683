using Paxos.Operator.Api.Resource;
using static Paxos.Operator.Api.Resource.PaxosBackupStatus;

namespace Paxos.Operator.Planning;

/// <summary>What a learner says about the archive.</summary>
/// <param name="Obstacle">Why no backup can be made now; null if one can.</param>
/// <param name="Backups">The newest ones, oldest first, each as the status of a resource.</param>
/// <param name="IsWhole">Whether those are all.</param>
/// <param name="WantedSlot">The slot that the backup includes which was just asked for; 0 if none was.</param>
public sealed record ArchiveListing(
    string ClusterId, string? Obstacle, IReadOnlyList<PaxosBackupStatus> Backups, bool IsWhole, long WantedSlot);

/// <summary>Keeps a cluster's PaxosBackups equal to its archive, as a pure function.</summary>
public static class BackupPlanner
{
    /// <summary>The slot to ask a backup for: 0 for all that is written; null if no resource waits for one.</summary>
    public static long? FindRequest(IReadOnlyList<PaxosBackup> present, string clusterId)
    {
        if (present.Where(IsWaiting).ToList() is not [_, ..] waiting)
        {
            return null;
        }

        if (waiting.TrueForAll(backup => SlotOf(backup, clusterId) is not null))
        {
            return waiting.Max(backup => backup.Status.Slot);
        }

        return 0;
    }

    /// <summary>The resources that there should be. One that is missing here is deleted.</summary>
    public static IReadOnlyList<PaxosBackup> Plan(string cluster, IReadOnlyList<PaxosBackup> present, ArchiveListing archive)
    {
        var asked = present.Where(backup => backup.Scheduled is null).Select(backup => backup with { Status = Follow(backup, archive) })
            .ToList();
        var scheduled = archive.Backups.Select(status => new PaxosBackup($"{cluster}-{status.Backup}", new() { Cluster = cluster }, status)
        {
            Scheduled = status.Backup,
        });

        // A learner that has just started, or only stands by, may not know the newest ones yet.
        var unknown = present.Where(backup => backup.Scheduled is not null && !IsOlderThanListed(backup.Status, archive));
        return [.. asked, .. scheduled.Concat(unknown).DistinctBy(backup => backup.Name)
            .Where(backup => !asked.Exists(own => own.Status.Backup == backup.Scheduled || own.Name == backup.Name))];
    }

    private static bool IsWaiting(PaxosBackup backup) => backup is { Scheduled: null, Status.Phase: null or Pending or Running };

    private static long? SlotOf(PaxosBackup backup, string clusterId) => backup.Status.ClusterId == clusterId ? backup.Status.Slot : null;

    private static bool IsOlderThanListed(PaxosBackupStatus status, ArchiveListing archive) =>
        archive.Backups is [var oldest, ..] && status.ClusterId == archive.ClusterId && status.Slot < oldest.Slot;

    private static PaxosBackupStatus Follow(PaxosBackup backup, ArchiveListing archive)
    {
        if (!IsWaiting(backup))
        {
            return archive.Backups.FirstOrDefault(listed => listed.Backup == backup.Status.Backup)
                ?? (archive.IsWhole && IsOlderThanListed(backup.Status, archive) ? backup.Status with { Phase = Expired } : backup.Status);
        }

        var slot = SlotOf(backup, archive.ClusterId) ?? (archive is { WantedSlot: > 0, Obstacle: null } ? archive.WantedSlot : null);
        return archive.Backups.FirstOrDefault(listed => listed.Slot >= slot) ?? new PaxosBackupStatus
        {
            Phase = slot is null ? Pending : Running,
            Message = archive.Obstacle ?? "A learner writes and uploads it.",
            ClusterId = archive.ClusterId,
            Slot = slot,
        };
    }
}
