using Paxos.Consensus.Log;

namespace Paxos.Consensus.Nodes;

/// <summary>
/// Lets the host show people what a leader and an acceptor do with each slot. Unlike an event, a call allocates nothing. It must not call
/// back into a role, so that no decision depends on it.
/// </summary>
public interface ISlotObserver
{
    /// <summary>The leader proposes a batch. At one ballot, slots come in order.</summary>
    public void OnProposed(Ballot ballot, Slot slot, Batch batch);

    /// <summary>The leader knows that its proposal is chosen. At one ballot, slots come in order.</summary>
    /// <param name="voters">The acceptors of the configuration whose votes it has by now.</param>
    public void OnChosen(Ballot ballot, Slot slot, Configuration configuration, AcceptorSet voters);

    /// <summary>The acceptor votes, which it tells the leader when the vote is durable.</summary>
    public void OnVoted(Ballot ballot, Slot slot, Batch batch);
}
