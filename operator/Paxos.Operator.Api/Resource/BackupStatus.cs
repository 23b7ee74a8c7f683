using Paxos.Operator.Api.Schema;

namespace Paxos.Operator.Api.Resource;

/// <summary>The archive of a cluster. The times stay as they were last reported while no learner responds.</summary>
public sealed record BackupStatus
{
    [Field("The earliest point in time of the newest window without a gap that can be restored. For nodes from 0.6.0 on.")]
    public DateTimeOffset? RestorableFrom { get; init; }

    [Field("The latest point in time of that window. It follows the archive within a minute or two. For nodes from 0.6.0 on.")]
    public DateTimeOffset? RestorableTo { get; init; }

    [Field("The time of the newest base backup.")]
    public DateTimeOffset? LastBackup { get; init; }

    [Field("When the archive was last verified. The condition BackupVerified has the result.")]
    public DateTimeOffset? LastVerification { get; init; }

    [Field("Since when the learners run without the archive, because its volume kept them from starting.")]
    public DateTimeOffset? SuspendedSince { get; init; }
}

/// <summary>The outcome of <c>spec.bootstrap</c>. It does not change once it is final.</summary>
public sealed record RestoreStatus
{
    /// <summary>The disks are older than <c>spec.bootstrap</c>, and it is not known yet whether the store has data.</summary>
    public const string Pending = "Pending";

    public const string Restoring = "Restoring";
    public const string Restored = "Restored";
    public const string Empty = "Empty";
    public const string Ignored = "Ignored";

    [Field(
        "Final are Restored; Empty, where allowEmpty found an empty archive; and Ignored, where the store had data already.",
        Values = [Pending, Restoring, Restored, Empty, Ignored])]
    public string Phase { get; init; } = Pending;

    [Field("The archive, and after a # the recovery target, as spec.bootstrap gave them.")]
    public string Source { get; init; } = "";

    [Field("The id of the cluster whose data was restored. For nodes from 0.6.0 on.")]
    public string? ClusterId { get; init; }

    [Field("The last revision of that cluster that was restored. For nodes from 0.6.0 on.")]
    public long? Revision { get; init; }

    [Field("When the operator saw the final phase.")]
    public DateTimeOffset? FinishedAt { get; init; }
}
