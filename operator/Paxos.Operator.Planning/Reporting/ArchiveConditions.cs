using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Reporting;

/// <summary>The conditions of a cluster with an archive, from what its learners report.</summary>
public static class ArchiveConditions
{
    /// <summary>The archive has a backup, and the log behind it up to twice the interval ago.</summary>
    public const string Healthy = "BackupHealthy";

    /// <summary>The last verification found no damage. Unknown before the first.</summary>
    public const string Verified = "BackupVerified";

    internal static void AddTo(ConditionList found, ClusterView view)
    {
        if (view.Cluster.Spec.Backup is not { } spec)
        {
            return;
        }

        var reports = view.Nodes.Select(node => node.Report?.Archive).OfType<NodeReport.ArchiveReport>().ToList();
        if (reports.OrderByDescending(report => (report.Healthy, report.Uploads)).FirstOrDefault() is not { } best)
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

        var drill = ArchiveDrill.NameOf(view.Cluster);
        var (status, reason, message) = reports.MaxBy(report => report.VerifiedAt) switch
        {
            { VerifiedAt: { } at, Damaged: true } => ("False", "ArchiveDamaged", $"The verification of {at:u} found damage, which the log "
                + $"of the last Job of {drill} names. Create a PaxosBackup, which needs nothing older."),
            { VerifiedAt: { } at } when spec.VerifySchedule == "@weekly" && view.Now - at > TimeSpan.FromDays(8) =>
                ("False", "VerificationOverdue", $"The last verification was at {at:u}. Look at the Jobs of the CronJob {drill}."),
            { VerifiedAt: { } at } => ("True", "ArchiveGood", $"The archive was verified at {at:u}."),
            _ => ("Unknown", "NotVerifiedYet", $"To verify the archive now: kubectl create job verify-now --from=cronjob/{drill}"),
        };
        found.Add(Verified, status, reason, message);
    }
}
