using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Proposing;

/// <summary>Whether a leader reaches a phase-2 quorum of acceptors, and whether a quorum has disk space.</summary>
internal sealed class AcceptorContacts(BaseNode node, Configuration configuration, SilenceTimeout timeout)
{
    private readonly Instant[] lastContacts = [.. configuration.Acceptors.Select(_ => node.Now)];
    private AcceptorSet responded;
    private AcceptorSet fullDisks;

    public bool HasQuorumSpace => lastContacts.Length - fullDisks.Count >= configuration.Phase2Quorum;

    public bool AllHaveSpace => fullDisks.Count == 0;

    public bool AreAllInContact => responded.Count == lastContacts.Length && Enumerable.Range(0, lastContacts.Length).All(IsInContact);

    /// <summary>Whether fewer than a quorum have responded within the timeout.</summary>
    public bool HaveTimedOut => Enumerable.Range(0, lastContacts.Length).Count(IsInContact) < configuration.Phase2Quorum;

    /// <summary>The acceptor at <paramref name="index"/> of the configuration has responded.</summary>
    /// <returns>Whether the quorum has just lost its disk space.</returns>
    public bool Record(int index, bool hasSpace)
    {
        // The adaptive timeout learns from the gaps between responses. The wait for the first response is not such a gap.
        if (responded.Contains(index))
        {
            timeout.Observe(node.Now.Since(lastContacts[index]));
        }

        responded = responded.With(index);
        lastContacts[index] = node.Now;
        var hadQuorumSpace = HasQuorumSpace;
        fullDisks = hasSpace ? fullDisks.Without(index) : fullDisks.With(index);
        if (hadQuorumSpace != HasQuorumSpace)
        {
            node.Report(new QuorumSpaceChanged(HasQuorumSpace));
        }

        return hadQuorumSpace && !HasQuorumSpace;
    }

    private bool IsInContact(int index) => node.Now.Since(lastContacts[index]) < timeout.Milliseconds + (2 * RoundTripTo(index));

    private long RoundTripTo(int index) => node.Membership.RoundTripTo(configuration.Acceptors[index].Name);
}
