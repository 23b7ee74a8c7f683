using k8s.Models;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// Builds the CronJob that verifies a cluster's backup archive by replaying it (a restore drill). The Job records its result in the
/// archive, and the learners report it.
/// </summary>
public static class ArchiveDrill
{
    /// <summary>Runs do not overlap, so one that hangs, or whose sidecar never exits, would block all later ones.</summary>
    private const int DeadlineSeconds = 6 * 3_600;

    public static string NameOf(PaxosCluster cluster) => $"{cluster.Metadata.Name}-verify";

    /// <returns>Returns the CronJob; null if verification is disabled.</returns>
    public static V1CronJob? Build(PaxosCluster cluster, string clusterId) =>
        cluster.Spec.Backup is not { VerifySchedule: not BackupSpec.Never and var schedule } ? null : ObjectJson.WithHash(new V1CronJob
        {
            ApiVersion = "batch/v1",
            Kind = "CronJob",
            Metadata = ObjectMetadata.Owned(cluster, NameOf(cluster)),
            Spec = new V1CronJobSpec
            {
                Schedule = WithSundayAsZero(schedule),
                ConcurrencyPolicy = "Forbid",
                SuccessfulJobsHistoryLimit = 1,
                JobTemplate = new()
                {
                    Metadata = new() { Labels = new Dictionary<string, string> { [ObjectMetadata.VerifiesLabel] = cluster.Metadata.Name } },
                    Spec = new()
                    {
                        BackoffLimit = 1,
                        ActiveDeadlineSeconds = DeadlineSeconds,
                        Template = NodePod.Verification(cluster, clusterId),
                    },
                },
            },
        });

    // crontab also accepts 7 for Sunday, and Kubernetes does not.
    private static string WithSundayAsZero(string schedule) => schedule is [.., ' ' or ',', '7'] ? $"{schedule[..^1]}0" : schedule;
}
