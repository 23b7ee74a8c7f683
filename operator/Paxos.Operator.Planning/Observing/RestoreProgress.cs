using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Tracks the restore from backup that <c>spec.bootstrap</c> requests. The outcome is recorded in the status, because nodes lose it when
/// they restart.
/// </summary>
/// <remarks>
/// Only an empty store is restored. The phase is Restoring if the store is known to have been empty, and Pending while that is unknown. It
/// ends as Restored when a learner (a node that holds the store) reports the restore, or its revision shows the increase that a restore
/// makes. If the learners become ready without a restore, it ends as Empty for an empty store with <c>allowEmpty</c>, and otherwise as
/// Ignored.
/// </remarks>
internal static class RestoreProgress
{
    private const long EmptyStoreRevision = 1;

    /// <summary>Returns the next value of <c>status.restore</c>; null if there is no restore to report.</summary>
    public static RestoreStatus? Follow(PaxosCluster cluster, ObservedState observed, bool isFormed, DateTimeOffset now)
    {
        var previous = cluster.Status.Restore;
        if (cluster.Spec.Bootstrap?.FromBackup is not { } from)
        {
            return previous?.Phase == RestoreStatus.Restored ? previous : null;
        }

        if (previous?.FinishedAt is not null)
        {
            return previous;
        }

        var source = NodeArchive.SourceOf(from);
        var newest = observed.Reports.Where(report => report.Ready).Max(report => report.Learner?.Revision);
        if (NodeStart.SkipsRestore(cluster.Spec))
        {
            // While the store is empty, removing spec.replicaOf must still lead to the restore.
            return newest > EmptyStoreRevision
                ? new RestoreStatus { Phase = RestoreStatus.Ignored, Source = source, FinishedAt = now }
                : new RestoreStatus { Phase = RestoreStatus.Pending, Source = source };
        }

        // The hashes of the pod templates that restore from this source.
        var hashesWithSource = observed.Objects.OfType<V1StatefulSet>().Select(workload => workload.Spec.Template)
            .Where(template => HasVariable(template, one => one.Value == source))
            .Where(template => cluster.Spec.ReplicaOf is not null || !HasVariable(template, one => one.Name == NodeStart.SourceVariable))
            .Select(template => template.GetAnnotation(ObjectMetadata.TemplateHash))
            .ToList();

        // Templates with a restore source but no status.restore are from an operator before 0.6.0.
        var wasEmpty = !isFormed || previous?.Phase == RestoreStatus.Restoring || observed.Reports.Any(report => report.WaitsForOwner)
            || (previous is null && cluster.Status.Initialized == true && hashesWithSource.Count > 0);
        var unfinished = new RestoreStatus { Phase = wasEmpty ? RestoreStatus.Restoring : RestoreStatus.Pending, Source = source };
        if (newest is not { } revision)
        {
            return unfinished;
        }

        var restoredFrom = observed.Reports.Select(report => report.Learner?.RestoredFrom).FirstOrDefault(state => state is not null);
        if ((restoredFrom is not null && hashesWithSource.Count > 0) || (wasEmpty && revision >= NodeStart.RevisionBump))
        {
            return unfinished with
            {
                Phase = RestoreStatus.Restored,
                ClusterId = restoredFrom?.ClusterId,
                Revision = restoredFrom?.Revision,
                FinishedAt = now,
            };
        }

        // A learner with a restore source is ready only after the restore, but a pod of an older template is ready with an empty store.
        var allHaveSource = observed.PodsOf(cluster, NodeNames.Learner)
            .All(pod => hashesWithSource.Contains(pod.GetAnnotation(ObjectMetadata.TemplateHash)));
        if (revision <= EmptyStoreRevision && !allHaveSource)
        {
            return unfinished with { Phase = RestoreStatus.Restoring };
        }

        var phase = wasEmpty && from.AllowEmpty == true ? RestoreStatus.Empty : RestoreStatus.Ignored;
        return unfinished with { Phase = phase, FinishedAt = now };
    }

    private static bool HasVariable(V1PodTemplateSpec template, Func<V1EnvVar, bool> matches) =>
        template.Spec.Containers.Any(container => container.Env?.Any(matches) == true);
}
