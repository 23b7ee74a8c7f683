using Paxos.Consensus.Roles;
using Paxos.Node.EventLoop;
using Paxos.Primitives;

namespace Paxos.Node.Network.Peers;

/// <summary>Passes the cluster id from the roles to the peer port, which rejects the nodes of other clusters.</summary>
internal sealed class ClusterIdObserver(ClusterIdFilter filter, FormerCluster former) : ITickObserver
{
    private const int IntervalMilliseconds = 100;

    private Instant updatedAt;

    public void AfterTick(HostedRoles roles, Instant now)
    {
        if (roles.Find<Acceptor>() is { } acceptor)
        {
            // FormerCluster detects members of a previous cluster by comparing their cluster id with the id on this acceptor's disk.
            former.SetRecorded(acceptor.Disk.Identity?.Configuration?.ClusterId ?? 0);
        }

        if (now.Since(updatedAt) >= IntervalMilliseconds)
        {
            updatedAt = now;

            // Nothing is filtered until all roles know the same cluster.
            var clusterIds = roles.All.Select(hosted => hosted.Role.Configuration?.ClusterId ?? 0).Distinct().ToList();
            filter.SetClusterId(clusterIds.Count == 1 ? clusterIds[0] : 0);
        }
    }
}
