using Paxos.Backup.Writing;

namespace Paxos.Node.Telemetry;

/// <summary>The state of continuous archiving, as one learner sees it.</summary>
internal sealed record ArchiveStatus
{
    public required string Url { get; init; }

    /// <summary>
    /// Whether this learner is the uploader. The others show the progress that the uploader writes to the replicated log.
    /// </summary>
    public required bool Uploads { get; init; }

    /// <summary>Whether a restore would work, with a recovery point (RPO) within twice the archive interval.</summary>
    public required bool Healthy { get; init; }

    /// <summary>The health as text, with the cause and start time of a problem.</summary>
    public required string Sentence { get; init; }

    /// <summary>What a restore of the newest state would meet, in one word; empty if that is not known.</summary>
    public string Verdict { get; init; } = "";

    /// <summary>What to do about the verdict, in one word; empty if that is not known.</summary>
    public string Advice { get; init; } = "";

    /// <summary>The history that competes with this cluster's, as <c>CLUSTER-TIMELINE</c>; empty if none does.</summary>
    public string OtherHistory { get; init; } = "";

    /// <summary>The slot up to which the archive is complete, ignoring log entries that only record archiving progress.</summary>
    public required ulong ArchivedSlot { get; init; }

    /// <summary>The age of the oldest slot that the archive lacks; 0 if it lacks none.</summary>
    public required long LagMilliseconds { get; init; }

    /// <summary>When the newest base backup was taken; null if there is no backup.</summary>
    public required DateTimeOffset? BackupAt { get; init; }

    /// <summary>
    /// The start of the newest gapless point-in-time recovery window. Null if there is none, or this learner is not the uploader.
    /// </summary>
    public DateTimeOffset? RestorableFrom { get; init; }

    /// <summary>The end of that window; null if there is no window.</summary>
    public DateTimeOffset? RestorableTo { get; init; }

    /// <summary>What this learner reads in the archive itself; null while the cluster serves.</summary>
    public ArchiveEnd? End { get; init; }

    /// <summary>When the archive was last verified; null if never.</summary>
    public required DateTimeOffset? VerifiedAt { get; init; }

    /// <summary>Whether restoring the newest state needs an archive object that is damaged or missing.</summary>
    public required bool Damaged { get; init; }

    /// <summary>The bytes uploaded since the process started.</summary>
    public required long UploadedBytes { get; init; }

    /// <summary>Gaps, damage and new timelines that this learner has encountered since it started.</summary>
    public required int Gaps { get; init; }

    /// <summary>The id of the archive's current timeline (a branch of history, as in PostgreSQL), as 8 hexadecimal digits.</summary>
    public required string Timeline { get; init; }

    /// <summary>A warning if the cluster started empty while the archive has another cluster's backups; otherwise empty.</summary>
    public required string OtherClusters { get; init; }

    public required VerificationState Verification { get; init; }

    /// <summary>The verification state as text.</summary>
    public required string VerificationSentence { get; init; }

    /// <summary>Whether the archive is unhealthy for a reason other than startup.</summary>
    internal bool NeedsAttention { get; init; }

    internal bool IsVerificationMissing => Verification is VerificationState.Failed or VerificationState.Overdue;

    public static ArchiveStatus Of(string url, ArchiveProgress progress, LearnerPosition? learner, ArchiveHealth health) => new()
    {
        Url = url,
        Uploads = progress.IsUploader,
        Healthy = health.IsHealthy,
        NeedsAttention = health.Condition == ArchiveCondition.Unhealthy,
        Sentence = health.Sentence,
        Verdict = $"{health.Verdict?.Outcome}",
        Advice = $"{health.Verdict?.Advice}",
        OtherHistory = health.Verdict?.Other is { } other ? $"{other.ClusterId:x16}-{other.Timeline:x8}" : "",
        // Tail is the newest gapless range of archived slots. ChangedAt is the last slot that needs an upload.
        ArchivedSlot = (learner?.ChangedAt <= progress.Tail?.End ? learner.AppliedTo : progress.Tail?.End)?.Number ?? 0,
        LagMilliseconds = (long)health.Lag.TotalMilliseconds,
        // Record is the archiving state that the learners share through the log. A Base is a base backup.
        BackupAt = progress.Record.Tail.Base?.Date,
        RestorableFrom = progress.Bases.FirstOrDefault(backup => backup.Slot >= progress.Tail?.Start)?.Date,
        RestorableTo = health.RestorableTo,
        VerifiedAt = progress.Record.Verified?.Date,
        Damaged = health.Verification == VerificationState.Damaged,
        UploadedBytes = progress.UploadedBytes,
        Gaps = progress.GapCount,
        Timeline = $"{progress.Record.Timeline:x8}",
        OtherClusters = ArchiveHealth.DescribeOtherCluster(progress.Record),
        Verification = health.Verification,
        VerificationSentence = health.VerificationSentence,
    };
}
