using Paxos.Backup.Format;
using Paxos.Backup.Reading;

namespace Paxos.Backup.Writing;

public enum ArchiveCondition
{
    /// <summary>The newest state could be restored now.</summary>
    Healthy,

    /// <summary>It could not, but nothing is wrong: the learner has just started, or the first backup is under way.</summary>
    Starting,

    Unhealthy,
}

public enum VerificationState
{
    None,

    /// <summary>The last one found no damage on the way to the newest state.</summary>
    Good,

    Damaged,

    /// <summary>The last one came to no result.</summary>
    Failed,

    Overdue,
}

/// <summary>Whether an archive does its job. Metrics, page, summary, conditions and alerts all follow from it (rule H6).</summary>
/// <param name="Sentence">The condition for a person, with its cause.</param>
/// <param name="Lag">The age of the oldest write that the archive lacks.</param>
public sealed record ArchiveHealth(
    ArchiveCondition Condition, string Sentence, TimeSpan Lag, VerificationState Verification, string VerificationSentence)
{
    private static readonly TimeSpan VerificationAgeMax = TimeSpan.FromDays(32);
    private static readonly TimeSpan VerificationTimeMax = TimeSpan.FromDays(1);

    public bool IsHealthy => Condition == ArchiveCondition.Healthy;

    /// <summary>A function of its arguments alone.</summary>
    public static ArchiveHealth Judge(
        ArchiveProgress progress, LearnerPosition? position, TimeSpan lag, ArchiveOptions options, DateTimeOffset now)
    {
        var record = progress.Record;
        var age = TimeSpan.FromMilliseconds(position?.ClusterTime - record.Marker?.ClusterTime ?? 0);
        var (verification, told) = JudgeVerification(record, age, now);
        var (condition, sentence) = FindProblem(progress, lag, options) is { } problem ? (ArchiveCondition.Unhealthy, problem)
            : !progress.IsKnown || position is null ? (ArchiveCondition.Starting, "The archive has not been read yet.")
            : position.StoreBytes == 0 && record.Tail.Base is null
                ? (ArchiveCondition.Healthy, "Nothing was written to the store yet, so there is nothing to archive.")
            : record.Tail.Base is not { } newest ? (ArchiveCondition.Starting, DescribeMissingBase(progress))
            : (ArchiveCondition.Healthy, $"The archive reaches to {Moment.Format(record.Tail.Date)}; its newest backup is {newest.Title}.");
        return new ArchiveHealth(condition, sentence, lag, verification, told);
    }

    /// <summary>A sentence for a cluster that began blank beside another one's backups; empty for any other.</summary>
    public static string DescribeOtherCluster(ArchiveRecord record) => record.OtherCluster == 0 ? string.Empty
        : $"The archive has backups of cluster {record.OtherCluster:x16}, and this cluster was not restored from them. If it should have "
            + "that data, restore it; 'paxosctl backup list' shows it. Otherwise give each cluster its own archive.";

    private static string? FindProblem(ArchiveProgress progress, TimeSpan lag, ArchiveOptions options) => progress.Record switch
    {
        _ when progress.Failure is { } failure => failure.ToString(),
        { Failure: not "" } it => $"{it.Uploader} uploads. {it.Failure}",
        { Obstacle: not "" } it => it.Obstacle,
        { Tail.IsDamaged: true } => $"An object of the archive is missing or damaged. {DescribeMissingBase(progress)}",
        { Tail: { NeedsBase: true, Base: not null } } => $"Some of the log could not be archived. {DescribeMissingBase(progress)}",
        _ when lag > options.LagMax => $"The archive lacks the last {(long)lag.TotalSeconds} s: uploads are too slow, or no learner "
            + "uploads. Check the network, the learners' logs, and archive-mebibytes-per-second.",
        { Tail: { Base: { } newest } tail } when tail.Date - newest.Date > 2 * options.BaseInterval =>
            $"A backup is overdue: the newest is {newest.Title}. Look at the log of {progress.Record.Uploader}.",
        _ => null,
    };

    private static string DescribeMissingBase(ArchiveProgress progress) => "The archive has no backup that leads to the newest writes yet"
        + (progress.BasePercent is { } done ? $"; {done}% of one are uploaded." : ".");

    private static (VerificationState, string) JudgeVerification(ArchiveRecord record, TimeSpan age, DateTimeOffset now) => record switch
    {
        { Tail.IsDamaged: true } =>
            (VerificationState.Damaged, "The newest state needs an object that is missing or damaged. The uploader makes a new backup."),
        { Unfinished: { } it } when it.Kind == CheckKind.Failed || now - it.Date > VerificationTimeMax =>
            (VerificationState.Failed, $"The verification of {Moment.Format(it.Date)} came to no result. Its output has the reason."),
        { Verified: { } it } when now - it.Date > VerificationAgeMax =>
            (VerificationState.Overdue, $"The last verification was at {Moment.Format(it.Date)}. Run 'paxosctl backup verify'."),
        { Verified: { IsGood: true } it } => (VerificationState.Good, $"The archive was verified at {Moment.Format(it.Date)}."),
        { Verified: { } it } => (VerificationState.Good, $"The verification of {Moment.Format(it.Date)} found damage that the newest "
            + "backup does not need. 'paxosctl backup list' shows the times that are lost."),
        _ when age > VerificationAgeMax =>
            (VerificationState.Overdue, "The archive is over a month old, and was never verified. Run 'paxosctl backup verify'."),
        _ => (VerificationState.None, "The archive has not been verified yet."),
    };
}
