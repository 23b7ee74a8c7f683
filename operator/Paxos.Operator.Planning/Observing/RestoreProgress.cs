using k8s.Models;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>Tracks the outcome of <c>spec.bootstrap</c>. It is recorded in the status, because nodes forget it when they restart.</summary>
internal static class RestoreProgress
{
    /// <summary>A restore raises the revision by so much: the node's default for <c>bump-revision</c>.</summary>
    public const long RevisionBump = 1_000_000_000;

    private const long BlankRevision = 1;

    public static RestoreStatus? Follow(PaxosCluster cluster, ObservedState observed, bool isFormed, DateTimeOffset now)
    {
        var known = cluster.Status.Restore;
        if (cluster.Spec.Bootstrap?.FromBackup is not { } from)
        {
            return known?.Phase == RestoreStatus.Restored ? known : null;
        }

        if (known?.FinishedAt is not null)
        {
            return known;
        }

        var source = NodeArchive.SourceOf(from);
        var templates = observed.Objects.OfType<V1StatefulSet>().Select(workload => workload.Spec.Template)
            .Where(template => template.Spec.Containers.Any(container => container.Env?.Any(one => one.Value == source) == true))
            .Select(template => template.GetAnnotation(ObjectMetadata.TemplateHash))
            .ToList();

        // Templates with a restore source but no status.restore are from an operator before 0.6.0.
        var wasBlank = !isFormed || known?.Phase == RestoreStatus.Restoring
            || (known is null && cluster.Status.Initialized == true && templates.Count > 0);
        var open = new RestoreStatus { Phase = wasBlank ? RestoreStatus.Restoring : RestoreStatus.Pending, Source = source };
        if (observed.Reports.Where(report => report.Ready).Max(report => report.Learner?.Revision) is not { } revision)
        {
            return open;
        }

        var restored = observed.Reports.Select(report => report.Learner?.RestoredFrom).FirstOrDefault(state => state is not null);
        if ((restored is not null && templates.Count > 0) || (wasBlank && revision >= RevisionBump))
        {
            return open with
            {
                Phase = RestoreStatus.Restored,
                ClusterId = restored?.ClusterId,
                Revision = restored?.Revision,
                FinishedAt = now,
            };
        }

        // A learner with a restore source becomes ready only after the restore. One without it is also ready with an empty store.
        var allHaveSource = observed.PodsOf(cluster, NodeNames.Learner)
            .All(pod => templates.Contains(pod.GetAnnotation(ObjectMetadata.TemplateHash)));
        if (revision <= BlankRevision && !allHaveSource)
        {
            return open with { Phase = RestoreStatus.Restoring };
        }

        return open with { Phase = wasBlank && from.AllowEmpty == true ? RestoreStatus.Empty : RestoreStatus.Ignored, FinishedAt = now };
    }
}
