using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Reporting;
using static Paxos.Deployment.Resource.PaxosBackupStatus;

namespace Paxos.Operator.Planning;

/// <summary>The archive's state, as reported by a learner.</summary>
/// <param name="Obstacle">Why no backup can be made now; null if one can.</param>
/// <param name="Backups">The most recent backups, oldest first.</param>
/// <param name="IsWhole">Whether the list is complete.</param>
/// <param name="WantedSlot">The log slot that the backup just requested must include; 0 if none was requested.</param>
public sealed record ArchiveListing(
    string ClusterId, string? Obstacle, IReadOnlyList<PaxosBackupStatus> Backups, bool IsWhole, long WantedSlot)
{
    public DateTimeOffset ListedAt { get; init; }
}

/// <summary>Computes a cluster's PaxosBackup resources from its archive, as a pure function.</summary>
/// <remarks>
/// The archive is the bucket or volume to which one learner (a node that holds the store) uploads snapshots and the log. A slot is a log
/// position, like a Raft index. There are two kinds of PaxosBackup. One that a user creates is a request: it is Pending until a learner
/// names the slot to include, Running until the archive lists a backup at or after that slot, and then Completed. For every other backup in
/// the archive the operator creates a PaxosBackup itself, and deletes it when the backup is gone.
/// </remarks>
public static class BackupPlanner
{
    private const string Complete = "Complete";
    private const string Progressing = "Progressing";

    // The spec of a PaxosBackup cannot change.
    private const long Generation = 1;

    /// <summary>A backup fails when the archive cannot be used for so long. A restart of the learners takes less.</summary>
    private static readonly TimeSpan BlockedTimeout = TimeSpan.FromMinutes(10);

    /// <summary>A backup also fails when it is not complete after this time.</summary>
    private static readonly TimeSpan RunningTimeout = TimeSpan.FromHours(12);

    /// <summary>Returns the log slot that a requested backup must include: 0 for the latest; null if no PaxosBackup is waiting.</summary>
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

    /// <summary>Returns the desired PaxosBackups. The caller deletes all others.</summary>
    public static IReadOnlyList<PaxosBackup> Plan(string cluster, IReadOnlyList<PaxosBackup> present, ArchiveListing archive)
    {
        // Scheduled is the name of an automatic backup; it is null on a PaxosBackup that a user created.
        var requested = present.Where(backup => backup.Scheduled is null)
            .Select(backup => backup with { Status = ComputeStatus(backup, archive) })
            .ToList();
        var scheduled = archive.Backups.Select(status => new PaxosBackup($"{cluster}-{status.Backup}", new() { Cluster = cluster }, status)
        {
            Scheduled = status.Backup,
        });

        // A learner that has just started, or is not the uploader, may not know the newest backups yet.
        var maybeUnlisted = present.Where(backup => backup.Scheduled is not null && !IsOlderThanListed(backup.Status, archive));
        var automatic = scheduled.Concat(maybeUnlisted).DistinctBy(backup => backup.Name)
            .Where(backup => !requested.Exists(manual => manual.Status.Backup == backup.Scheduled || manual.Name == backup.Name));
        return [.. requested.Concat(automatic).Select(backup => WithConditions(backup, present, archive))];
    }

    private static PaxosBackup WithConditions(PaxosBackup backup, IReadOnlyList<PaxosBackup> present, ArchiveListing archive)
    {
        var status = backup.Status;
        var previous = present.FirstOrDefault(known => known.Name == backup.Name)?.Status.Conditions ?? [];
        var reason = status.Phase ?? Pending;
        var message = status.Message ?? "";

        var conditions = new ConditionList(previous, Generation, archive.ListedAt);
        conditions.Add(Complete, status.Phase is Completed or Expired, reason, message);
        conditions.Add(Failed, status.Phase == Failed, reason, message);
        if (IsWaiting(backup))
        {
            conditions.Add(Progressing, archive.Obstacle is null, archive.Obstacle is null ? reason : "ArchiveUnavailable", message);
            conditions.Add(ConditionReport.Reconciling, true, reason, message);
        }
        else if (status.Phase == Failed)
        {
            conditions.Add(ConditionReport.Stalled, true, reason, message);
        }

        var all = conditions.All.SequenceEqual(previous) ? previous : conditions.All;
        return backup with { Status = status with { ObservedGeneration = Generation, Conditions = all } };
    }

    private static string? FindFailure(PaxosBackupStatus status, ArchiveListing archive)
    {
        if (archive.Obstacle is { } obstacle && TimeSpentFalse(Progressing) >= BlockedTimeout)
        {
            return $"No backup was possible for {BlockedTimeout.TotalMinutes} minutes: {obstacle.TrimEnd('.')}.";
        }

        return TimeSpentFalse(Complete) >= RunningTimeout ? $"The backup did not complete within {RunningTimeout.TotalHours} hours." : null;

        TimeSpan? TimeSpentFalse(string type) =>
            archive.ListedAt - status.Conditions?.FirstOrDefault(one => one.Type == type && one.Status == "False")?.LastTransitionTime;
    }

    private static bool IsWaiting(PaxosBackup backup) => backup is { Scheduled: null, Status.Phase: null or Pending or Running };

    private static long? SlotOf(PaxosBackup backup, string clusterId) => backup.Status.ClusterId == clusterId ? backup.Status.Slot : null;

    private static bool IsOlderThanListed(PaxosBackupStatus status, ArchiveListing archive) =>
        archive.Backups is [var oldest, ..] && status.ClusterId == archive.ClusterId && status.Slot < oldest.Slot;

    private static PaxosBackupStatus ComputeStatus(PaxosBackup backup, ArchiveListing archive)
    {
        if (!IsWaiting(backup))
        {
            var expired = backup.Status with
            {
                Phase = Expired,
                Message = "The backup was deleted from the archive after the retention period, spec.backup.keep.",
            };
            return archive.Backups.FirstOrDefault(listed => listed.Backup == backup.Status.Backup)
                ?? (archive.IsWhole && IsOlderThanListed(backup.Status, archive) ? expired : backup.Status);
        }

        var slot = SlotOf(backup, archive.ClusterId) ?? (archive is { WantedSlot: > 0, Obstacle: null } ? archive.WantedSlot : null);
        if (archive.Backups.FirstOrDefault(listed => listed.Slot >= slot) is { } completed)
        {
            return completed;
        }

        if (FindFailure(backup.Status, archive) is { } failure)
        {
            return new PaxosBackupStatus { Phase = Failed, Message = $"{failure} Create another PaxosBackup to try again." };
        }

        return new PaxosBackupStatus
        {
            Phase = slot is null ? Pending : Running,
            Message = archive.Obstacle ?? "A learner is writing and uploading the backup.",
            ClusterId = archive.ClusterId,
            Slot = slot,
        };
    }
}
