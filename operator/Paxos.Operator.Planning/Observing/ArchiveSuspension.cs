using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Decides whether to suspend continuous archiving and run the learners without the backup volume. Kubernetes does not start a pod whose
/// volume cannot be mounted, so an unreachable NFS server or a deleted claim (PVC) would otherwise keep the store down.
/// </summary>
internal static class ArchiveSuspension
{
    /// <summary>A kubelet gives up its first attempt to mount after two minutes.</summary>
    private static readonly TimeSpan MountTimeout = TimeSpan.FromMinutes(3);

    /// <summary>Returns since when the archive is suspended; null if it is not.</summary>
    public static DateTimeOffset? Decide(PaxosCluster cluster, ObservedState observed, DateTimeOffset now)
    {
        // HasServed: the cluster has been available at least once.
        if (cluster.Spec.Backup?.Destination.Volume is not { } volume || !cluster.Status.HasServed())
        {
            return null;
        }

        var readyLearners = observed.Reports.Count(report => report is { Ready: true, Learner: not null });
        if (cluster.Status.Backup?.SuspendedSince is { } since)
        {
            // Resuming stops a serving learner for a volume that has already failed, so a user must request it.
            var isRestartRequested = RestartRequests.TimesOf(cluster, [NodeNames.Learner]).Any(time => time > since && time <= now);
            return isRestartRequested ? null : since;
        }

        var pods = observed.PodsOf(cluster, NodeNames.Learner).ToList();
        var isDown = readyLearners == 0
            && !pods.Any(pod => pod.Status?.Conditions?.Any(it => it is { Type: "Ready", Status: "True" }) == true);
        return isDown && pods.Any(pod => now >= NodeView.ToUtc(pod.CreationTimestamp()) + MountTimeout && MayBeWaitingFor(volume, pod))
            ? now
            : null;
    }

    private static bool MayBeWaitingFor(VolumeSpec volume, V1Pod pod) =>
        pod.Status?.ContainerStatuses?.Any(container => container.State?.Waiting?.Reason == "ContainerCreating") == true
        || pod.Status?.Conditions?.Any(it => it.Message?.Contains($"\"{volume.ClaimName}\"", StringComparison.Ordinal) == true) == true;
}
