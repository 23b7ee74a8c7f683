using Paxos.Consensus.Log;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// How many learners must hold a slot before acceptors trim it (rule T1 in protocol.md). 2f+1 acceptors survive the loss of f disks, and
/// so does what f+1 learners hold. A cluster with fewer learners must trim too, or its disks fill.
/// </summary>
/// <remarks>
/// Only gossip knows the learners, and it may miss one. So a learner that is dead or has left counts for as long as it is remembered, and
/// fewer than <see cref="ConsensusOptions.TrimCopies"/> are enough only if the settings confirm that there is one learner.
/// </remarks>
internal static class TrimCopyRule
{
    /// <summary>For how long a process that has just started assumes that there are learners which it has not heard of.</summary>
    public const int SettleMilliseconds = 5_000;

    /// <summary>The number for the cluster as this process knows it.</summary>
    public static int Count(BaseNode node, Configuration acceptors)
    {
        var options = node.Options;
        if (!options.TrimCopiesFollowCluster || options.LimitsTrimCopiesToAcceptors)
        {
            return CountAtMost(options, acceptors);
        }

        var membership = node.Membership;
        var learners = membership.Members.Where(member => member.Roles.Has(Role.Learner)).Select(member => member.Name).ToList();
        var named = membership.Seeds.Concat(acceptors.Acceptors.Select(acceptor => acceptor.Name)).Append(node.Id.Name).ToList();
        return learners is [var only] && named.Contains(only) && named.TrueForAll(name => membership.Find(name) is not null)
            ? 1
            : Math.Clamp(learners.Count, options.TrimCopies, CountAtMost(options, acceptors));
    }

    /// <summary>The number if there are enough learners.</summary>
    public static int CountAtMost(ConsensusOptions options, Configuration acceptors)
    {
        var copies = Math.Max(options.TrimCopies, options.TrimCopiesFollowCluster ? acceptors.DisksToLose + 1 : 1);
        return options.LimitsTrimCopiesToAcceptors ? Math.Min(copies, acceptors.Acceptors.Count) : copies;
    }
}
