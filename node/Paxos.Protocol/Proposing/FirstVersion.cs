using Paxos.Protocol.Encoding;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Log;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Proposing;

/// <summary>
/// Starts a new cluster at the newest cluster version, unless it has an older member. If the first leader is lost before that, the cluster
/// is raised later, as an upgraded one is.
/// </summary>
/// <param name="isNewCluster">Whether this leader has found the log empty.</param>
internal sealed class FirstVersion(BaseNode node, bool isNewCluster)
{
    private bool isPending = isNewCluster;

    public void Tick(CommandQueue queue)
    {
        if (!isPending)
        {
            return;
        }

        var blockers = VersionBlocker.FindAll(node.Membership.Members, node.Configuration!);
        isPending = blockers.Count == 0
            ? !queue.TryAdd(node.Id, new RaiseClusterVersion(ClusterVersion.Newest))
            : !blockers.Any(blocker => blocker.IsRunning);
    }
}
