using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Proposing;

/// <summary>Whether a leader reaches a phase-2 quorum of acceptors, and whether a quorum has disk space.</summary>
internal sealed class AcceptorContacts(BaseNode node, Configuration configuration, SilenceTimeout timeout)
{
    private readonly Instant[] lastContacts = [.. configuration.Acceptors.Select(_ => node.Now)];
    private readonly Slot[] votedTo = new Slot[configuration.Acceptors.Count];

    // A slot in which some acceptors have voted and others have not, and since when; null while they are level.
    private (Slot Slot, Instant Since)? awaitedVote;
    private AcceptorSet responded;
    private AcceptorSet fullDisks;

    public bool HasQuorumSpace => lastContacts.Length - fullDisks.Count >= configuration.Phase2Quorum;

    public bool AllHaveSpace => fullDisks.Count == 0;

    public bool AreAllInContact => responded.Count == lastContacts.Length && Enumerable.Range(0, lastContacts.Length).All(IsInContact);

    /// <summary>Whether an acceptor's votes are far behind another's. Heartbeats do not show that, because they wait for no disk.</summary>
    public bool HasStalledDisk => awaitedVote is { } vote && node.Now.Since(vote.Since) > 2 * node.Options.OverdueMilliseconds;

    /// <summary>Whether a quorum has disk space only by counting acceptors that do not respond.</summary>
    public bool NeedsSilentAcceptor => !AllHaveSpace && HasQuorumSpace
        && Enumerable.Range(0, lastContacts.Length).Count(CanVote) < configuration.Phase2Quorum;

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

    public void RecordVote(int index, Slot slot)
    {
        votedTo[index] = Slot.Max(votedTo[index], slot);
        var lowest = votedTo[index];
        var highest = lowest;
        foreach (var each in votedTo)
        {
            lowest = Slot.Min(lowest, each);
            highest = Slot.Max(highest, each);
        }

        if (awaitedVote is not { } vote || lowest >= vote.Slot)
        {
            awaitedVote = lowest < highest ? (highest, node.Now) : null;
        }
    }

    private bool CanVote(int index) => IsInContact(index) && !fullDisks.Contains(index);

    private bool IsInContact(int index) => node.Now.Since(lastContacts[index]) < timeout.Milliseconds + (2 * RoundTripTo(index));

    private long RoundTripTo(int index) => node.Membership.RoundTripTo(configuration.Acceptors[index].Name);
}
