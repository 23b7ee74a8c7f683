using System.Text.Json.Serialization;

namespace Paxos.Api.Status;

/// <summary>The state of continuous archiving, as one learner sees it.</summary>
public sealed record ArchiveStatus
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
    public required long ArchivedSlot { get; init; }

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
    public ArchiveEndStatus? End { get; init; }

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

    /// <summary>None, Good, Damaged, Failed or Overdue.</summary>
    public required string Verification { get; init; }

    /// <summary>The verification state as text.</summary>
    public required string VerificationSentence { get; init; }

    [JsonIgnore]
    public bool IsVerificationMissing => Verification is "Failed" or "Overdue";
}

/// <summary>What a learner has read in the archive during an outage.</summary>
/// <param name="Motion">Watched (too early to tell), Growing, Still, or Unknown if the archive cannot be read.</param>
/// <param name="Slot">The last slot of the history that a restore would take; null until it has been read.</param>
/// <param name="Failure">Why the last reading failed.</param>
public sealed record ArchiveEndStatus(string Motion, long? Slot = null, DateTimeOffset? LastWrite = null, string? Failure = null);
