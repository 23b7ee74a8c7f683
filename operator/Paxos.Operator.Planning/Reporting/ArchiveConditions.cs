using Paxos.Operator.Api.Resource;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Reporting;

/// <summary>The conditions of a cluster with an archive, from what its learners report.</summary>
public static class ArchiveConditions
{
    /// <summary>The newest state could be restored now.</summary>
    public const string Healthy = "BackupHealthy";

    /// <summary>The last verification found no damage. Unknown before the first.</summary>
    public const string Verified = "BackupVerified";

    /// <summary>The cluster began empty although its archive has another's data. Present only while it is true.</summary>
    public const string NotRestored = "BackupNotRestored";

    private static readonly TimeSpan WeeklyAgeMax = TimeSpan.FromDays(8);

    /// <summary>Only the uploader changes it, because the others may lag.</summary>
    internal static string? FindTimeline(ClusterView view) => view.Cluster.Spec.Backup is null ? null
        : ReportsOf(view).Find(report => report is { Uploads: true, Timeline.Length: > 0 })?.Timeline ?? view.Cluster.Status.Timeline;

    internal static void AddTo(ConditionList found, ClusterView view)
    {
        if (view.Cluster.Spec.Backup is not { } spec)
        {
            return;
        }

        var reports = ReportsOf(view);
        var best = reports.FirstOrDefault();
        if (best is null)
        {
            found.Add(Healthy, "Unknown", "ArchiveNotReported", "No learner with the archive's settings responds yet.");
        }
        else
        {
            // The healthy sentence has a time, which would change the status at every look.
            found.Add(Healthy, best.Healthy, best.Healthy ? "ArchiveCurrent" : "ArchiveBehind", best.Healthy
                ? $"The learners archive every {spec.IntervalSeconds} s."
                : best.Sentence);
        }

        AddVerified(found, best?.Verification is null ? reports.MaxBy(report => report.VerifiedAt) : best, spec, view);
        if (best?.OtherClusters is { Length: > 0 } others)
        {
            found.Add(NotRestored, true, "ArchiveHasOtherClusters", $"{others} In Kubernetes a restore needs spec.bootstrap.fromBackup "
                + "and new claims.");
        }
    }

    // The uploader that the log names comes first. Learners of 0.5.0 each look for themselves, and one that succeeds is enough.
    private static List<NodeReport.ArchiveReport> ReportsOf(ClusterView view) =>
    [
        .. view.Nodes.Select(node => node.Report?.Archive).OfType<NodeReport.ArchiveReport>()
            .OrderByDescending(report => (report is { Uploads: true, Verification: not null }, report.Healthy, report.Uploads)),
    ];

    private static void AddVerified(ConditionList found, NodeReport.ArchiveReport? report, BackupSpec spec, ClusterView view)
    {
        var drill = ArchiveDrill.NameOf(view.Cluster);
        var told = report?.VerificationSentence + (spec.VerifySchedule == BackupSpec.Never ? "" : $" See the Jobs of the CronJob {drill}.");
        var (status, reason, message) = report switch
        {
            { Verification: "Damaged" } => ("False", "ArchiveDamaged", told),
            { Verification: "Failed" } => ("False", "VerificationFailed", told),
            { Verification: "Overdue" } => ("False", "VerificationOverdue", told),
            { Verification: null, VerifiedAt: { } at, Damaged: true } => ("False", "ArchiveDamaged", $"The verification of {at:u} found "
                + $"damage, which the log of the last Job of {drill} names. Create a PaxosBackup, which needs nothing older."),

            // Only the operator knows the schedule.
            { Verification: null or "Good", VerifiedAt: { } at } when spec.VerifySchedule == "@weekly" && view.Now - at > WeeklyAgeMax =>
                ("False", "VerificationOverdue", $"The last verification was at {at:u}. Look at the Jobs of the CronJob {drill}."),
            { Verification: null or "Good", VerifiedAt: { } at } =>
                ("True", "ArchiveGood", report.VerificationSentence ?? $"The archive was verified at {at:u}."),
            _ => ("Unknown", "NotVerifiedYet", $"To verify the archive now: kubectl create job verify-now --from=cronjob/{drill}"),
        };
        found.Add(Verified, status, reason, message);
    }
}
