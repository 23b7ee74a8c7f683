using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// Raises the cluster version to this program's once all members run it, and to the previous one at once, because no older program works
/// beside this leader. Safety does not depend on finding all members: an older learner stops at the command (rule U3 in protocol.md).
/// </summary>
/// <param name="isNewCluster">Whether this leader has found the log empty.</param>
internal sealed class VersionRaiser(BaseNode node, bool isNewCluster)
{
    // An upgrade must stay revertible if its last node fails to start. A node reports that only after its first gossip.
    private const long ProbationMilliseconds = 5_000;

    // The queue drops its commands when the acceptors' disks are full.
    private const long RetryMilliseconds = 5_000;

    // A cluster that no older program has joined has nothing to go back to, and so needs no probation.
    private bool isFounding = isNewCluster;
    private ClusterVersion queued = ClusterVersion.Initial;
    private Instant queuedAt;

    public void Tick(CommandQueue queue)
    {
        if (FindTarget() is { } target && (target > queued || node.Now.Since(queuedAt) >= RetryMilliseconds)
            && queue.TryAdd(node.Id, new RaiseClusterVersion(target)))
        {
            (queued, queuedAt) = (target, node.Now);
        }
    }

    private static bool IsUpgraded(Member member) => ClusterVersion.OfProgram(member.Version) >= ClusterVersion.Newest;

    private ClusterVersion? FindTarget()
    {
        var known = node.Membership.ClusterVersion;
        if ((known is null ? isFounding : known < ClusterVersion.Newest) && AreAllUpgraded())
        {
            return ClusterVersion.Newest;
        }

        return known < ClusterVersion.Previous ? ClusterVersion.Previous : null;
    }

    // After all nodes were down, gossip lacks those that have not started yet. The settings and the configuration still name them.
    private bool AreAllUpgraded()
    {
        var members = node.Membership.Members;
        isFounding = isFounding && members.All(IsUpgraded);
        var named = node.Membership.Seeds.Concat(node.Configuration!.Acceptors.Select(acceptor => acceptor.Name));
        return members.All(AllowsRaise) && !named.Except(members.Select(member => member.Name)).Any();
    }

    private bool AllowsRaise(Member member)
    {
        if (member.Roles.Has(Role.Acceptor) && node.Configuration!.Find(member.Name) is null)
        {
            // It is no member, and so need not return.
            return IsUpgraded(member) || !member.IsRunning;
        }

        var works = member is { AgeMilliseconds: >= ProbationMilliseconds, Health.Conditions.Count: 0 };
        return IsUpgraded(member) && member.State == MemberState.Alive && (works || isFounding);
    }
}
