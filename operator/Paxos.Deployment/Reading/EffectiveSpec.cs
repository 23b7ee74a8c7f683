using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Reading;

/// <summary>Fills in all that a resource leaves out, by what its cluster has recorded.</summary>
public static class EffectiveSpec
{
    /// <param name="recorded">The <see cref="ClusterDefaults"/>. Null to keep what the status has, or else for a new cluster.</param>
    /// <param name="security">Likewise, for <see cref="ClusterSecurity"/>, which decides only once for a resource.</param>
    public static PaxosCluster Apply(PaxosCluster cluster, string? recorded = null, SecurityRecord? security = null)
    {
        var filled = ClusterDefaults.Apply(cluster, recorded);
        if (filled.Security is not null)
        {
            return filled;
        }

        security ??= SecurityRecordText.Parse(cluster.Status.Security?.Record)
            ?? (cluster.Status.Initialized == true ? SecurityRecord.Of(hasTls: false, hasUsers: false) : null);
        return ClusterSecurity.Apply(filled, security, closesNew: filled.Status.Defaults != ClusterDefaults.Fixed);
    }
}
