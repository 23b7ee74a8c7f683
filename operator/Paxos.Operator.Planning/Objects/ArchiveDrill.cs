using k8s.Models;
using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>The CronJob that verifies a cluster's archive. It notes its result there, and the learners report that.</summary>
public static class ArchiveDrill
{
    public static string NameOf(PaxosCluster cluster) => $"{cluster.Metadata.Name}-verify";

    /// <returns>Null if there is to be none.</returns>
    public static V1CronJob? Build(PaxosCluster cluster, string clusterId) =>
        cluster.Spec.Backup is not { VerifySchedule: not BackupSpec.Never and var schedule } ? null : ObjectJson.WithHash(new V1CronJob
        {
            ApiVersion = "batch/v1",
            Kind = "CronJob",
            Metadata = ObjectMetadata.Owned(cluster, NameOf(cluster)),
            Spec = new V1CronJobSpec
            {
                Schedule = schedule,
                ConcurrencyPolicy = "Forbid",
                SuccessfulJobsHistoryLimit = 1,

                // The pods lack the cluster's labels, or they would count as its nodes.
                JobTemplate = new() { Spec = new() { BackoffLimit = 1, Template = new() { Spec = NodePod.Drill(cluster, clusterId) } } },
            },
        });
}
