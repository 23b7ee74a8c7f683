using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// Forwards the durable votes of the acceptor in the leader's process to the learners that share a process with another acceptor. Among
/// three acceptors, the forwarded vote and that of the learner's local acceptor are a quorum. So such a learner knows that a write is
/// chosen (committed) without waiting for the leader's commit index, and applies it one round trip sooner (rule L6 in protocol.md).
/// </summary>
/// <remarks>
/// A learner can therefore be ahead of the leader's commit index. The read index for linearizable reads must include the forwarded slots,
/// or a read at another learner could miss an acknowledged write.
/// </remarks>
internal sealed class VoteForwarding(BaseNode node, Ballot ballot, Configuration configuration, Phase2 phase2, AcceptorContacts acceptors)
{
    private readonly ConfiguredAcceptor? localAcceptor =
        configuration is { Acceptors.Count: 3, Phase2Quorum: 2 } ? configuration.Find(node.Id.Name) : null;
    private NodeId[] recipients = [];
    private Slot forwardedTo;

    /// <summary>No learner has applied a later slot of this ballot, so this is the read index (rule R3).</summary>
    public Slot ReadIndex => Slot.Max(phase2.ChosenTo, forwardedTo);

    /// <summary>Updates the list of learners that receive forwarded votes.</summary>
    /// <param name="isLatencyBound">
    /// Whether network and disk latency dominate commits. If not, the extra messages cost more than they save.
    /// </param>
    public void Tick(bool isLatencyBound)
    {
        var isUseful = localAcceptor is not null && node.Options.ForwardsVotes && isLatencyBound;
        recipients = isUseful && configuration.Epoch == node.Configuration!.Epoch ? FindRecipients() : [];
    }

    public void Flush()
    {
        if (recipients.Length == 0 || !acceptors.AllHaveSpace || acceptors.HasStalledDisk)
        {
            return;
        }

        if (phase2.FindVotedHashes(configuration.IndexOf(localAcceptor!.Disk), after: ReadIndex) is { } hashes)
        {
            var votes = new ForwardedVotes(ballot, localAcceptor.Disk, ReadIndex.Next, hashes);
            forwardedTo = ReadIndex.Plus((ulong)hashes.Count);
            foreach (var learner in recipients)
            {
                node.SendAtOnce(learner, votes);
            }
        }
    }

    // Reads wait until every forwarded slot is chosen. If full or stalled disks kept such a slot from being chosen, reads would block too.
    // So forward only while all acceptors can vote (rule Q7).
    private NodeId[] FindRecipients()
    {
        var members = configuration.Acceptors.Select(acceptor => node.Membership.Find(acceptor.Name)).OfType<Member>().ToList();
        if (!acceptors.AreAllInContact || members.Exists(member => member.Health.IsDiskNearlyFull))
        {
            return [];
        }

        return [.. node.Context.OthersWith(Role.Learner).IntersectBy(members.Select(member => member.Name), learner => learner.Name)];
    }
}
