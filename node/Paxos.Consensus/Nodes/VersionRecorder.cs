using Paxos.Consensus.Messages;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Nodes;

/// <summary>Keeps the cluster version that the process knows on a role's disk.</summary>
public sealed class VersionRecorder(BaseNode node)
{
    private ClusterVersion recorded = ClusterVersion.Initial;

    public void Recover(ClusterVersionRecord record)
    {
        recorded = record.Version;
        node.Membership.LearnClusterVersion(recorded);
    }

    /// <summary>Takes the version of a learner's store.</summary>
    /// <param name="isCurrent">Whether the learner has caught up. Before that, the initial version proves nothing.</param>
    public void Follow(ClusterVersion applied, bool isCurrent)
    {
        if (isCurrent || applied > ClusterVersion.Initial)
        {
            node.Membership.LearnClusterVersion(applied);
        }

        Update();
    }

    public void Update()
    {
        if (node.Membership.ClusterVersion is { } known && known > recorded)
        {
            recorded = known;
            node.Persist(new ClusterVersionRecord(known));
        }
    }
}
