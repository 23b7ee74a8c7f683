using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Finds the defaults that a stack was founded with: in its services' labels, or in its record after they were removed.</summary>
internal static class StackDefaults
{
    /// <param name="known">Null if no store is known.</param>
    public static PaxosCluster Apply(PaxosCluster cluster, StackObservation observed, StackRecord? known)
    {
        var marked = observed.Services.Select(service => service.LabelOf(ClusterDefaults.Mark)).OfType<string>().FirstOrDefault();
        var prefix = $"{cluster.Metadata.Name}_{NodeNames.Acceptor}";
        var isNew = known is null && !observed.LocalVolumes.Any(volume => volume.StartsWith(prefix, StringComparison.Ordinal));
        var unmarked = isNew ? ClusterDefaults.ForNew(cluster.Spec) : ClusterDefaults.Fixed;
        return ClusterDefaults.Apply(cluster, known?.Defaults ?? marked ?? unmarked);
    }
}
