using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>Follows a recovery from a lost majority by the records on the cluster's objects.</summary>
internal static class RecoveryProgress
{
    /// <summary>Returns the newest record as it is to be written now; null if the cluster was never recovered.</summary>
    public static RecoveryRecord? Follow(PaxosCluster cluster, ObservedState observed)
    {
        var record = observed.Objects
            .Select(found => RecoveryRecord.Read(found is V1StatefulSet set ? set.Spec?.Template?.Metadata : found.Metadata))
            .OfType<RecoveryRecord>().MaxBy(found => (found.Generation, found.IsRestored));
        if (record is not { IsRestored: false })
        {
            return record;
        }

        // A learner with a restore source is ready only once the restored state is on its disk. A replica refuses calls by itself.
        var revisionMin = record.Source == RecoverySourceStatus.Primary ? 0 : NodeStart.RevisionBump;
        if (observed.Reports.Any(node => node.Ready && node.Learner?.Revision >= revisionMin && node.ClusterId != record.FormerCluster))
        {
            return record with { IsRestored = true };
        }

        return RecoveryRequest.Find(cluster, record.Outage)?.Source is { } source && record.ListSources(cluster).Contains(source)
            ? record with { Source = source }
            : record;
    }
}
