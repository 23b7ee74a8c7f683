using Paxos.Api.Status;
using Paxos.Backup.Writing;

namespace Paxos.Node.Telemetry;

/// <summary>Makes the status's section about continuous archiving from what one learner's archiver knows.</summary>
internal static class ArchiveMapping
{
    public static ArchiveStatus ToStatus(string url, ArchiveProgress progress, LearnerPosition? learner, ArchiveHealth health) => new()
    {
        Url = url,
        Uploads = progress.IsUploader,
        Healthy = health.IsHealthy,
        Sentence = health.Sentence,
        Verdict = $"{health.Verdict?.Outcome}",
        Advice = $"{health.Verdict?.Advice}",
        OtherHistory = health.Verdict?.Other is { } other ? $"{other.ClusterId:x16}-{other.Timeline:x8}" : "",
        // Tail is the newest gapless range of archived slots. ChangedAt is the last slot that needs an upload.
        ArchivedSlot = (long)((learner?.ChangedAt <= progress.Tail?.End ? learner.AppliedTo : progress.Tail?.End)?.Number ?? 0),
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
        Verification = $"{health.Verification}",
        VerificationSentence = health.VerificationSentence,
    };

    public static ArchiveEndStatus? ToStatus(ArchiveEnd? end) =>
        end is null ? null : new($"{end.Motion}", (long?)end.Slot, end.LastWrite, end.Failure);
}
