using Paxos.Protocol.Gossip;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Proposing;

/// <summary>
/// Forwards the durable votes of the acceptor in the leader's process to the learners that share a process with another acceptor. Among
/// three acceptors those two votes are a quorum, so such a learner applies a write one round trip sooner (rule L6 in protocol.md).
/// </summary>
internal sealed class VoteForwarding(BaseNode node, Ballot ballot, Configuration own, Phase2 phase2, AcceptorContacts acceptors)
{
    private readonly ConfiguredAcceptor? local = own is { Acceptors.Count: 3, Phase2Quorum: 2 } ? own.Find(node.Id.Name) : null;
    private NodeId[] learners = [];
    private Slot forwardedTo;

    /// <summary>No learner has applied a later slot of this ballot, so this is the read index (rule R3).</summary>
    public Slot ReadIndex => Slot.Max(phase2.ChosenTo, forwardedTo);

    /// <summary>Decides who gets votes from now on.</summary>
    /// <param name="isLatencyBound">
    /// Whether network and disk latency dominate commits. If not, the extra messages cost more than they save.
    /// </param>
    public void Tick(bool isLatencyBound)
    {
        var isUseful = local is not null && node.Options.ForwardsVotes && isLatencyBound;
        learners = isUseful && own.Epoch == node.Configuration!.Epoch ? FindLearners() : [];
    }

    public void Flush()
    {
        if (learners.Length == 0 || !acceptors.HaveAllSpace)
        {
            return;
        }

        if (phase2.FindVotes(own.IndexOf(local!.Disk), after: ReadIndex) is { } hashes)
        {
            var votes = new ForwardedVotes(ballot, local.Disk, ReadIndex.Next, hashes);
            forwardedTo = ReadIndex.Plus((ulong)hashes.Count);
            foreach (var learner in learners)
            {
                node.SendAtOnce(learner, votes);
            }
        }
    }

    // Reads wait until every forwarded slot is chosen, and must keep working when disks fill up. So forward only while all acceptors can
    // vote.
    private NodeId[] FindLearners()
    {
        var members = own.Acceptors.Select(acceptor => node.Membership.Find(acceptor.Name)).OfType<Member>().ToList();
        if (!acceptors.AreAllInContact || members.Exists(member => DiskShortage.IsNearlyFull(member.Hints.Condition)))
        {
            return [];
        }

        var current = members.Where(member => !member.IsOlderThan(FeatureVersions.VoteForwarding)).Select(member => member.Name);
        return [.. node.Context.OthersWith(Role.Learner).IntersectBy(current, learner => learner.Name)];
    }
}
