namespace Paxos.Node.Monitoring;

/// <summary>A learner's archive, as that learner knows it.</summary>
internal sealed record ArchiveStatus
{
    public required string Url { get; init; }

    /// <summary>Whether this learner uploads; otherwise it looks whether another one does.</summary>
    public required bool Uploads { get; init; }

    /// <summary>Whether the archive has a backup, and the log behind it up to twice the interval ago.</summary>
    public required bool Healthy { get; init; }

    /// <summary>The same for a person, with the cause and since when.</summary>
    public required string Sentence { get; init; }

    public required ulong ArchivedSlot { get; init; }

    /// <summary>The age of the oldest slot that the archive lacks; 0 if it lacks none.</summary>
    public required long LagMilliseconds { get; init; }

    /// <summary>The date of the newest backup; null without one.</summary>
    public required DateTimeOffset? BackupAt { get; init; }

    /// <summary>When the archive was last verified; null if never.</summary>
    public required DateTimeOffset? VerifiedAt { get; init; }

    /// <summary>Whether that found damage.</summary>
    public required bool Damaged { get; init; }

    /// <summary>Since the process started.</summary>
    public required long UploadedBytes { get; init; }

    /// <summary>How often since then slots were given up.</summary>
    public required int Gaps { get; init; }
}
