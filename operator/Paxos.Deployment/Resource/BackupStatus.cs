using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>The status of a cluster's backup archive. While no learner responds, the times keep their last reported values.</summary>
public sealed record BackupStatus
{
    [Field(
        "The earliest time from which point-in-time recovery is possible without a gap up to restorableTo.")]
    public DateTimeOffset? RestorableFrom { get; init; }

    [Field(
        "The latest time that can be restored. This field may be up to two minutes behind the backup archive.")]
    public DateTimeOffset? RestorableTo { get; init; }

    [Field("The time of the newest base backup.")]
    public DateTimeOffset? LastBackup { get; init; }

    [Field("When the archive was last verified. The condition BackupVerified has the result.")]
    public DateTimeOffset? LastVerification { get; init; }

    [Field("When archiving was suspended because the archive's volume prevented the learners from starting.")]
    public DateTimeOffset? SuspendedSince { get; init; }
}

/// <summary>The outcome of <c>spec.bootstrap</c>. Once it is final, only <see cref="NewSecrets"/> changes.</summary>
public sealed record RestoreStatus
{
    /// <summary>The disks are older than <c>spec.bootstrap</c>, and it is not known yet whether the store has data.</summary>
    public const string Pending = "Pending";

    public const string Restoring = "Restoring";
    public const string Restored = "Restored";
    public const string Empty = "Empty";
    public const string Ignored = "Ignored";

    [Field(
        "The phase of the restore. The final phases are Restored, Empty (allowEmpty found an empty archive) and Ignored (the store already "
            + "had data).",
        Values = [Pending, Restoring, Restored, Empty, Ignored])]
    public string Phase { get; init; } = Pending;

    [Field("The restore source from spec.bootstrap: the archive's URL, then # and the recovery target.")]
    public string Source { get; init; } = "";

    [Field("The id of the cluster whose data was restored.")]
    public string? ClusterId { get; init; }

    [Field("The last revision that was restored from the backed-up cluster.")]
    public long? Revision { get; init; }

    [Field(
        "The Secrets whose CA or password is new, because the archive did not have it. A saved one that is put back leaves the list.",
        ItemsMax = 300)]
    public IReadOnlyList<string>? NewSecrets { get; init; }

    [Field("When the operator saw the restore end, as Restored, Empty or Ignored.")]
    public DateTimeOffset? FinishedAt { get; init; }
}
