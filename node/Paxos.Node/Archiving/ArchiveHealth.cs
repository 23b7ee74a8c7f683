using Paxos.Backup.Reading;
using Paxos.Backup.Writing;
using Paxos.Node.Monitoring;
using Paxos.Protocol.Log;

namespace Paxos.Node.Archiving;

/// <summary>Why the archiver's last step failed, and since when its steps do.</summary>
internal sealed record ArchiveFailure(string Reason, DateTimeOffset Since);

/// <summary>Whether an archive does its job, as a pure function.</summary>
internal static class ArchiveHealth
{
    // For the upload itself.
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(5);

    /// <param name="lag">The age of the oldest slot that it lacks.</param>
    public static ArchiveStatus Judge(
        string url, ArchiveProgress progress, ArchiveFailure? failure, bool isBlank, TimeSpan lag, TimeSpan interval)
    {
        var percent = progress.BasePercent is { } done ? $"; {done}% of one are uploaded" : "";
        var gap = progress.Gap is { } slots ? $" The slots {slots} were given up, so the moments in them cannot be restored." : "";
        var (isHealthy, sentence) = (failure, progress.Tail) switch
        {
            ({ } it, _) => (false, $"The archive fails since {Moment.Format(it.Since)}: {it.Reason}"),
            (_, null) => (false, "The archive has not been read yet."),
            _ when isBlank => (true, "Nothing was written to the store yet, so there is nothing to archive."),
            (_, { NeedsBase: true }) => (false, $"The archive has no backup that leads to the newest writes yet{percent}.{gap}"),
            _ when lag > (2 * interval) + Margin => (false, $"The archive lacks the last {(long)lag.TotalSeconds} s: uploads are too "
                + "slow. Check the network, and archive-mebibytes-per-second."),
            (_, var tail) => (true, $"The archive reaches to {Moment.Format(tail.Date)}; its newest backup is {tail.Base!.Title}.{gap}"),
        };
        var check = progress.Checks is [.., var last] ? last : null;
        return new ArchiveStatus
        {
            Url = url,
            Uploads = progress.IsUploader,
            Healthy = isHealthy,
            Sentence = sentence,
            ArchivedSlot = (progress.Tail?.End ?? Slot.None).Number,
            LagMilliseconds = isBlank ? 0 : (long)Math.Max(0, lag.TotalMilliseconds),
            BackupAt = progress.Tail?.Base?.Date,
            VerifiedAt = check?.Date,
            Damaged = check?.IsGood == false,
            UploadedBytes = progress.UploadedBytes,
            Gaps = progress.GapCount,
        };
    }
}
