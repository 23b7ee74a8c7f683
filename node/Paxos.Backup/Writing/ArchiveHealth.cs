using Paxos.Backup.Format;
using Paxos.Backup.Reading;

namespace Paxos.Backup.Writing;

/// <summary>The overall state of continuous archiving.</summary>
public enum ArchiveCondition
{
    /// <summary>The newest state could be restored now.</summary>
    Healthy,

    /// <summary>
    /// The newest state is not known to be restorable yet: the learner has just started, the first backup is in progress, or old writes
    /// have only just arrived.
    /// </summary>
    Starting,

    Unhealthy,
}

/// <summary>The outcome of the archive's most recent verification.</summary>
public enum VerificationState
{
    None,

    /// <summary>The last verification found no damage that affects the newest state.</summary>
    Good,

    Damaged,

    /// <summary>The last verification did not complete.</summary>
    Failed,

    Overdue,
}

/// <summary>For how long the oldest write that is not archived has waited.</summary>
/// <param name="SinceApplied">Since this learner applied it.</param>
/// <param name="SinceProposed">By its timestamp. It includes the time before the write arrived, but depends on wall clocks.</param>
internal readonly record struct ArchiveLag(TimeSpan SinceApplied, TimeSpan SinceProposed)
{
    public TimeSpan Total => SinceApplied > SinceProposed ? SinceApplied : SinceProposed;
}

/// <summary>
/// The health of continuous archiving. Metrics, the web UI, the summary, conditions and alerts all derive from it (rule H6 in protocol.md).
/// </summary>
/// <param name="Sentence">The condition and its cause, as text for the user.</param>
/// <param name="Lag">The age of the oldest write that is not archived yet: the current RPO.</param>
public sealed record ArchiveHealth(
    ArchiveCondition Condition, string Sentence, TimeSpan Lag, VerificationState Verification, string VerificationSentence)
{
    private static readonly TimeSpan VerificationAgeMax = TimeSpan.FromDays(32);
    private static readonly TimeSpan VerificationTimeout = TimeSpan.FromDays(1);

    public bool IsHealthy => Condition == ArchiveCondition.Healthy;

    /// <summary>What a restore would meet; null until an uploader has judged the archive.</summary>
    public ArchiveVerdict? Verdict { get; init; }

    /// <summary>Whether uploads fail, or writes have waited for longer than they may.</summary>
    public bool IsStalled { get; init; }

    /// <summary>The time of the newest state that can be restored, which for a replica is its source's; null if unknown.</summary>
    public DateTimeOffset? RestorableTo { get; init; }

    /// <summary>Evaluates the health. This is a pure function.</summary>
    internal static ArchiveHealth Evaluate(
        ArchiveProgress progress, LearnerPosition? position, ArchiveLag lag, ArchiveOptions options, DateTimeOffset now)
    {
        // The replicated archiving state. Its Marker has the timeline's start, and its Tail the newest base backup and the log's end.
        var record = progress.Record;
        var timelineAge = TimeSpan.FromMilliseconds(position?.ClusterTime - record.Marker?.ClusterTime ?? 0);
        var (verification, verificationText) = EvaluateVerification(record, timelineAge, now);
        var verdict = progress.IsKnown && position is not null ? UpdateVerdict(record, position) : null;
        var sourceTime = position is null ? null : RoleMark.FindCurrentAt(position.Replica);
        var restorableTo = sourceTime < record.Tail.Date ? sourceTime.Value : record.Tail.Date;
        var (condition, sentence) = FindProblem(progress, verdict, lag.SinceApplied, options) switch
        {
            { } problem => (ArchiveCondition.Unhealthy, problem),
            _ when !progress.IsKnown || position is null => (ArchiveCondition.Starting, "The archive has not been read yet."),
            _ when verdict is { Outcome: RestoreOutcome.IncompleteCopy } => (ArchiveCondition.Starting, verdict.Sentence),

            // This is no alarm yet: a learner that catches up gets old writes before the record that shows them as archived.
            _ when record.Tail.Base is not null && lag.Total > options.LagMax => (ArchiveCondition.Starting, DescribeLateWrites(lag)),
            _ when record.Tail.Base is { } newest && verdict?.IsRestorable != false => (
                ArchiveCondition.Healthy,
                $"The log is archived up to {Moment.Format(record.Tail.Date)}; the newest backup is {newest.Title}."
                + (record.Tail.Date - restorableTo > RoleMark.LagMax ? $" {ReplicaRecovery.DescribeLag(restorableTo)}" : "")),
            _ when position.StoreBytes == 0 =>
                (ArchiveCondition.Healthy, "Nothing was written to the store yet, so there is nothing to archive."),
            _ => (ArchiveCondition.Starting, DescribeMissingBase(progress)),
        };
        return new ArchiveHealth(condition, sentence, lag.Total, verification, verificationText)
        {
            Verdict = verdict,
            IsStalled = progress.Failure is not null || record.Failure.Length > 0 || lag.SinceApplied > options.LagMax,
            RestorableTo = progress.Tail is { NeedsBase: false } && verdict?.NeedsBackup != true ? restorableTo : null,
        };
    }

    /// <summary>A warning for a cluster that started empty on an archive with another cluster's backups; otherwise empty.</summary>
    public static string DescribeOtherCluster(ArchiveRecord record) => record.OtherCluster == 0 ? string.Empty
        : $"The archive has backups of cluster {record.OtherCluster:x16}, and this cluster was not restored from them. If you need "
            + "that data, restore one of the backups that 'paxosctl backup list' shows. Otherwise give each cluster its own archive.";

    // A learner sees a copy begin, or the log break off, before the uploader's next review does.
    private static ArchiveVerdict? UpdateVerdict(ArchiveRecord record, LearnerPosition position) => record switch
    {
        { Verdict.Outcome: RestoreOutcome.MissingKey } => record.Verdict,
        { Tail: { NeedsBase: true, Base: not null } tail } => new(tail.IsDamaged ? RestoreOutcome.Damaged : RestoreOutcome.Gap)
        {
            History = new(position.ClusterId, record.Timeline),
        },
        _ when !position.Replica.Rules.IsRestorable =>
            ArchiveVerdict.OfCopy(new(position.ClusterId, record.Timeline), record.Tail.Base is not null),
        { Verdict.Outcome: RestoreOutcome.IncompleteCopy } => record.Verdict with { Outcome = RestoreOutcome.NoBackup },
        _ => record.Verdict,
    };

    // Failure: the archive cannot be accessed. Obstacle: the uploading learner has a local problem, such as a damaged disk.
    private static string? FindProblem(ArchiveProgress progress, ArchiveVerdict? verdict, TimeSpan lag, ArchiveOptions options) =>
        progress.Record switch
        {
            _ when progress.Failure is { } failure => failure.ToString(),
            { Failure: not "" } it => $"{it.Uploader} uploads. {it.Failure}",
            { Obstacle: not "" } it => it.Obstacle,
            _ when verdict is { Outcome: RestoreOutcome.MissingKey } => verdict.Sentence,
            { Tail.IsDamaged: true } => $"An object of the archive is missing or damaged. {DescribeMissingBase(progress)}",
            { Tail: { NeedsBase: true, Base: not null } } => $"Some of the log could not be archived. {DescribeMissingBase(progress)}",
            _ when lag > options.LagMax => $"Archiving lags by {(long)lag.TotalSeconds} s: uploads are too slow, or no learner "
                + "uploads. Check the network, the learners' logs, and archive-mebibytes-per-second.",
            _ when verdict is { Outcome: not (RestoreOutcome.Restorable or RestoreOutcome.NoBackup or RestoreOutcome.IncompleteCopy) } =>
                verdict.Sentence,
            { Tail: { Base: { } newest } tail } when tail.Date - newest.Date > 2 * options.BaseInterval =>
                $"A backup is overdue: the newest is {newest.Title}. Look at the log of {progress.Record.Uploader}.",
            _ => null,
        };

    private static string DescribeLateWrites(ArchiveLag lag) =>
        $"Writes from {(long)lag.Total.TotalSeconds} s ago have reached this learner late, and are not known to be archived yet. "
        + "If this lasts, check whether the learner keeps up with the log, and whether the nodes' clocks agree.";

    private static string DescribeMissingBase(ArchiveProgress progress) =>
        "The archive has no backup yet from which the newest writes can be restored"
        + (progress.BasePercent is { } percent ? $"; a new backup is {percent}% uploaded." : ".");

    private static (VerificationState, string) EvaluateVerification(
        ArchiveRecord record, TimeSpan timelineAge, DateTimeOffset now) => record switch
        {
            { Tail.IsDamaged: true } =>
                (VerificationState.Damaged, "The newest state needs an object that is missing or damaged. "
                    + "The uploader is making a new backup."),
            { Unfinished: { } it } when it.Kind == CheckKind.Failed || now - it.Date > VerificationTimeout =>
                (VerificationState.Failed, $"The verification of {Moment.Format(it.Date)} did not complete. "
                    + "Run 'paxosctl backup verify' to see why."),
            { Verified: { } it } when now - it.Date > VerificationAgeMax =>
                (VerificationState.Overdue, $"The last verification was at {Moment.Format(it.Date)}. Run 'paxosctl backup verify'."),
            { Verified: { IsGood: true } it } => (VerificationState.Good, $"The archive was verified at {Moment.Format(it.Date)}."),
            { Verified: { } it } => (VerificationState.Good, $"The verification of {Moment.Format(it.Date)} found damage, but only in "
                + "objects that are not needed to restore the newest state. "
                + "'paxosctl backup list' shows which times can be restored."),
            _ when timelineAge > VerificationAgeMax =>
                (VerificationState.Overdue, "The archive is over a month old, and was never verified. Run 'paxosctl backup verify'."),
            _ => (VerificationState.None, "The archive has not been verified yet."),
        };
}
