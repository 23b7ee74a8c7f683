using Paxos.Operator.Api.Schema;

namespace Paxos.Operator.Api.Resource;

/// <summary>A backup in a cluster's archive: one that a user asks for, or one that the learners have made by themselves.</summary>
public sealed record PaxosBackup(string Name, PaxosBackupSpec Spec, PaxosBackupStatus Status)
{
    public const string KindName = "PaxosBackup";

    public const string Plural = "paxosbackups";

    /// <summary>On a resource that the operator has made, the backup that it stands for.</summary>
    public const string ScheduledLabel = $"{ClusterLabels.Prefix}scheduled";

    /// <summary>The value of <see cref="ScheduledLabel"/>; null for a user's resource.</summary>
    public string? Scheduled { get; init; }
}

public sealed record PaxosBackupSpec
{
    [Field(
        "The PaxosCluster in the same namespace.",
        Pattern = TextPatterns.LabelPattern,
        PatternText = TextPatterns.LabelText,
        LengthMax = ClusterMetadata.NameLengthMax)]
    [Required]
    public string Cluster { get; init; } = "";

    [Field("A backup outlives its resource, until the cluster's spec.backup.keep has passed: later restores need it.", Values = ["Retain"])]
    public string DeletionPolicy { get; init; } = "Retain";
}

public sealed record PaxosBackupStatus
{
    public const string Pending = "Pending";
    public const string Running = "Running";
    public const string Completed = "Completed";
    public const string Expired = "Expired";
    public const string Failed = "Failed";

    [Field("Expired once the archive has deleted it. Failed is final.", Values = [Pending, Running, Completed, Expired, Failed])]
    public string? Phase { get; init; }

    [Field("What it waits for, or why it failed.")]
    public string? Message { get; init; }

    [Field("Its name in the archive, for spec.bootstrap.fromBackup.name.")]
    public string? Backup { get; init; }

    [Field("The id of the cluster that made it.")]
    public string? ClusterId { get; init; }

    [Field("The last slot in it; while it runs, the least.")]
    public long? Slot { get; init; }

    [Field("The store's revision.")]
    public long? Revision { get; init; }

    [Field("When this state was the store's.")]
    public DateTimeOffset? Date { get; init; }

    [Field("Its size before compression.", Unit = "bytes")]
    public long? Bytes { get; init; }

    [Field("When it was last verified with success.")]
    public DateTimeOffset? Verified { get; init; }

    [Field("Complete and Failed, as in a Job, and Progressing until one of them is true.", Key = "type", ItemsMax = 8)]
    public IReadOnlyList<StatusCondition>? Conditions { get; init; }
}
