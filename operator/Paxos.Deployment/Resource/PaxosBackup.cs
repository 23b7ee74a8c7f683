using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>A backup in a cluster's archive: one that a user requests, or an automatic one.</summary>
public sealed record PaxosBackup(string Name, PaxosBackupSpec Spec, PaxosBackupStatus Status)
{
    public const string KindName = "PaxosBackup";

    public const string Plural = "paxosbackups";

    /// <summary>The label with the backup's name, on resources that the operator creates for automatic backups.</summary>
    public const string ScheduledLabel = $"{ClusterLabels.Prefix}scheduled";

    /// <summary>The value of <see cref="ScheduledLabel"/>; null for a user's resource.</summary>
    public string? Scheduled { get; init; }
}

public sealed record PaxosBackupSpec
{
    [Field(
        "The name of the PaxosCluster to back up. It must be in the same namespace.",
        Pattern = TextPatterns.LabelPattern,
        PatternText = TextPatterns.LabelText,
        LengthMax = ClusterMetadata.NameLengthMax)]
    [Required]
    public string Cluster { get; init; } = "";

    [Field(
        "What happens to the backup when this resource is deleted. With Retain, the only choice, it stays in the archive for the "
        + "cluster's retention period (spec.backup.keep), because point-in-time recovery needs it.",
        Values = ["Retain"])]
    public string DeletionPolicy { get; init; } = "Retain";
}

public sealed record PaxosBackupStatus
{
    public const string Pending = "Pending";
    public const string Running = "Running";
    public const string Completed = "Completed";
    public const string Expired = "Expired";
    public const string Failed = "Failed";

    [Field("The backup's phase. Expired means that retention has deleted it from the archive. Failed is "
        + "final.", Values = [Pending, Running, Completed, Expired, Failed])]
    public string? Phase { get; init; }

    [Field("Why the backup is waiting or has failed.")]
    public string? Message { get; init; }

    [Field("The backup's name in the archive, for spec.bootstrap.fromBackup.name.")]
    public string? Backup { get; init; }

    [Field("The ID of the cluster that was backed up.")]
    public string? ClusterId { get; init; }

    [Field("The index (slot) of the last log entry in the backup. While the backup is running, the index that it must at least reach.")]
    public long? Slot { get; init; }

    [Field("The store's revision.")]
    public long? Revision { get; init; }

    [Field("The point in time that the backup represents.")]
    public DateTimeOffset? Date { get; init; }

    [Field("The backup's uncompressed size.", Unit = "bytes")]
    public long? Bytes { get; init; }

    [Field("When the backup last passed verification.")]
    public DateTimeOffset? Verified { get; init; }

    [Field("The metadata.generation that this status is based on; -1 until the operator has seen the resource.")]
    public long? ObservedGeneration { get; init; }

    [Field(
        "The conditions Complete and Failed, as in a Job, and Progressing until one of them is true. Reconciling and Stalled say the same "
            + "to Flux and Helm.",
        Key = "type",
        ItemsMax = 8)]
    public IReadOnlyList<StatusCondition>? Conditions { get; init; }
}
