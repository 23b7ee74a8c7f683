using Paxos.Api.Status;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Reporting;

/// <summary>
/// Builds the backup status and conditions of a cluster from its learners' reports. The uploader is the learner that is elected to write to
/// the backup archive.
/// </summary>
/// <remarks>
/// The archive is the bucket or volume that continuously receives snapshots and the log, like a PostgreSQL WAL archive. The recovery window
/// is the period to which it can restore the store, and a verification is a trial restore by a CronJob.
/// </remarks>
public static class ArchiveConditions
{
    /// <summary>The archive is up to date, so the latest data can be restored.</summary>
    public const string Healthy = "BackupHealthy";

    /// <summary>The last verification found no damage. Unknown before the first.</summary>
    public const string Verified = "BackupVerified";

    /// <summary>The cluster started empty although its archive has another cluster's data. Present only while it is true.</summary>
    public const string NotRestored = "BackupNotRestored";

    /// <summary>The store was not restored as <c>spec.bootstrap</c> says. Present only while it is true.</summary>
    public const string BootstrapIgnored = "BootstrapIgnored";

    private static readonly TimeSpan WeeklyOverdueAge = TimeSpan.FromDays(8);

    /// <summary>Longer than an uploader needs to start, or to take over from another.</summary>
    private static readonly TimeSpan FailureGrace = TimeSpan.FromMinutes(2);

    /// <summary>
    /// The end of the recovery window is updated in steps of this size. Otherwise every upload would cause a status write.
    /// </summary>
    private static readonly TimeSpan WindowStep = TimeSpan.FromMinutes(1);

    internal static BackupStatus? BuildStatus(ClusterView view)
    {
        if (view.Cluster.Spec.Backup is null)
        {
            return null;
        }

        var previous = (view.Cluster.Status.Backup ?? new()) with { SuspendedSince = view.ArchiveSuspendedSince };
        if (ReportsOf(view).Find(report => report.Uploads) is not { } uploader)
        {
            return previous;
        }

        // Round the start up: the status stores whole seconds, and both times must lie inside the recovery window.
        var from = uploader.Damaged ? null : uploader.RestorableFrom?.AddMilliseconds(999);
        var isFresh = previous.RestorableTo >= uploader.BackupAt && view.Now < previous.RestorableTo + WindowStep;
        var to = isFresh ? previous.RestorableTo : new[] { from, uploader.RestorableTo }.Max();
        return previous with
        {
            RestorableFrom = from,
            RestorableTo = from is null ? null : to,
            LastBackup = uploader.BackupAt,
            LastVerification = uploader.VerifiedAt,
        };
    }

    /// <summary>Returns why new writes are not backed up; null if they are, or the archive has only just stopped.</summary>
    internal static PlannedAdvice? FindFailure(ClusterView view)
    {
        if (view.ArchiveSuspendedSince is not null)
        {
            return new(Reasons.ArchiveSuspended, "Archiving is suspended: no learner could start with the archive's claim "
                + $"{view.Cluster.Spec.Backup!.Destination.Volume!.ClaimName}, so they run without it.");
        }

        return view.Cluster.Status.Find(Healthy) is { Status: "False" } previous && view.Now >= previous.LastTransitionTime + FailureGrace
            && ReportsOf(view) is [{ Healthy: false } preferred, ..]
                ? new(Reasons.ArchiveFailing, preferred.Sentence)
                : null;
    }

    /// <summary>
    /// Returns the archive's timeline (history branch) ID. Only the uploader's report counts, because other learners may lag.
    /// </summary>
    internal static string? FindTimeline(ClusterView view) => view.Cluster.Spec.Backup is null ? null
        : ReportsOf(view).Find(report => report is { Uploads: true, Timeline.Length: > 0 })?.Timeline ?? view.Cluster.Status.Timeline;

    internal static void AddTo(ConditionList conditions, ClusterView view)
    {
        AddBootstrapIgnored(conditions, view);
        if (view.Cluster.Spec.Backup is not { } spec)
        {
            return;
        }

        var reports = ReportsOf(view);
        var preferred = reports.FirstOrDefault();
        if (FindFailure(view) is { Reason: Reasons.ArchiveSuspended } suspended)
        {
            conditions.Add(Healthy, false, suspended.Reason, suspended.Message);
        }
        else if (preferred is null)
        {
            conditions.Add(Healthy, "Unknown", "ArchiveNotReported", "No learner that is configured for archiving has responded yet.");
        }
        else if (preferred is { Healthy: false, Verdict: "IncompleteCopy" })
        {
            conditions.Add(Healthy, "Unknown", "ReplicaCopying", preferred.Sentence);
        }
        else if (preferred is { Healthy: false, Verdict: not ("" or "Restorable" or "NoBackup" or "Gap" or "Damaged") })
        {
            conditions.Add(Healthy, false, "ArchiveNotRestorable", preferred.Sentence);
        }
        else if (!preferred.Healthy)
        {
            conditions.Add(Healthy, false, "ArchiveBehind", preferred.Sentence);
        }
        else if (NodeArchive.SavesCredentials(view.Cluster.Spec) && FindLackOfCredentials(view) is var (status, lack))
        {
            conditions.Add(Healthy, status, Reasons.CredentialsNotArchived, $"The archive has the data, but {lack}");
        }
        else
        {
            // The node's first sentence has the time of the last upload, which would change the status in every pass. Warnings follow it.
            var warnings = preferred.Sentence.Split(". ", 2).ElementAtOrDefault(1);
            conditions.Add(Healthy, true, "ArchiveCurrent", $"The learners archive every {spec.IntervalSeconds} s. {warnings}".TrimEnd());
        }

        AddVerified(conditions, preferred, spec, view);
        if (preferred?.OtherClusters is { Length: > 0 } others)
        {
            conditions.Add(NotRestored, true, "ArchiveHasOtherClusters",
                $"{others} In Kubernetes a restore needs spec.bootstrap.fromBackup in a PaxosCluster with another name.");
        }
    }

    private static (string Status, string Text)? FindLackOfCredentials(ClusterView view) => view.Observed.Credentials switch
    {
        _ when view.HasProvisionalCredentials => ("Unknown", "not yet this cluster's CA and passwords."),
        { Failure: { } failure } => ("False", $"not the present CA and passwords. {failure}"),

        // Nobody was asked in this pass, as during a rolling update, so the last outcome holds.
        null when view.Cluster.Status.Find(Healthy) is not { Status: "True" } => ("Unknown", "perhaps not the present CA and passwords."),
        _ => null,
    };

    // With allowEmpty and no recovery target, spec.bootstrap is meant to stay in the manifest of a cluster that has data.
    private static void AddBootstrapIgnored(ConditionList conditions, ClusterView view)
    {
        if (view.Cluster.Spec.Bootstrap?.FromBackup is { } from and not { AllowEmpty: true, At: null, Revision: null, Name: null }
            && view.Restore is { FinishedAt: not null } restore
            && (restore.Phase != RestoreStatus.Restored || restore.Source != NodeArchive.SourceOf(from)))
        {
            var cause = NodeStart.SkipsRestore(view.Cluster.Spec) ? "spec.replicaOf takes precedence" : "the store was in use already";
            conditions.Add(BootstrapIgnored, true, Reasons.StoreNotEmpty,
                $"spec.bootstrap is ignored, because {cause}: {NodeArchive.SourceOf(from)} is not restored.");
        }
    }

    // Prefer the elected uploader's report.
    private static List<ArchiveStatus> ReportsOf(ClusterView view) =>
    [
        .. view.Nodes.Select(node => node.Report?.Archive).OfType<ArchiveStatus>()
            .OrderByDescending(report => (report.Uploads, report.Healthy)),
    ];

    private static void AddVerified(ConditionList conditions, ArchiveStatus? report, BackupSpec spec, ClusterView view)
    {
        // ArchiveDrill is the CronJob that verifies the archive.
        var job = ArchiveDrill.NameOf(view.Cluster);
        var detail = report?.VerificationSentence + (spec.VerifySchedule == BackupSpec.Never ? "" : $" See the Jobs of the CronJob {job}.");
        var (status, reason, message) = report switch
        {
            { Verification: "Damaged" } => ("False", "ArchiveDamaged", detail),
            { Verification: "Failed" } => ("False", "VerificationFailed", detail),
            { Verification: "Overdue" } => ("False", "VerificationOverdue", detail),

            // Only the operator knows the schedule.
            { Verification: "Good", VerifiedAt: { } at }
                when spec.VerifySchedule == "@weekly" && view.Now - at > WeeklyOverdueAge =>
                ("False", "VerificationOverdue", $"The weekly verification of the backup archive is overdue: the last was at {at:u}. "
                    + $"Look at the Jobs of the CronJob {job}."),
            { Verification: "Good" } => ("True", "ArchiveGood", report.VerificationSentence),
            _ when spec.VerifySchedule == BackupSpec.Never =>
                ("Unknown", "NotVerifiedYet", "To have the archive verified, set spec.backup.verifySchedule."),
            _ => ("Unknown", "NotVerifiedYet", $"To verify the archive now: kubectl create job verify-now --from=cronjob/{job}"),
        };
        conditions.Add(Verified, status, reason, message);
    }
}
