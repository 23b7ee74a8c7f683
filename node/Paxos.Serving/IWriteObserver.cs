using Paxos.Consensus.Log;
using Paxos.Consensus.Nodes;
using Paxos.Serving.Messages;

namespace Paxos.Serving;

/// <summary>The same as <see cref="ISlotObserver"/>, for what a client node and a learner do with each write.</summary>
public interface IWriteObserver
{
    /// <summary>The client node takes an encoded write.</summary>
    /// <returns>A number by which the next two calls name it.</returns>
    public long OnReceived(ReadOnlyMemory<byte> operation);

    /// <summary>The write has got the session and sequence by which all other roles know it.</summary>
    public void OnNumbered(long write, CommandKey key);

    /// <param name="result">Encoded; empty unless the write is done.</param>
    public void OnAnswered(long write, ClientResponseKind kind, ReadOnlyMemory<byte> result);

    /// <summary>The learner begins to apply a chosen batch.</summary>
    public void OnApplying(Slot slot, Batch batch);

    /// <summary>The learner has come to a command of that batch.</summary>
    /// <param name="result">Encoded; empty if the command was not executed.</param>
    public void OnApplied(CommandKey key, ReadOnlyMemory<byte> result);
}
