using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// Undoes a bandwidth optimization on one incoming peer stream. The leader sends log entries (batches) to acceptors in an <see
/// cref="Accept"/> and to learners in a <see cref="Learn"/>. For a process with both roles it leaves them out of the <c>Learn</c>, and this
/// class puts them back from the preceding <c>Accept</c>.
/// </summary>
/// <remarks>
/// Matching by ballot and first slot is safe, because a leader proposes only one batch per slot in a ballot (rule P1 in protocol.md). If
/// the <c>Accept</c> was lost, the learner fetches the missing slots as usual.
/// </remarks>
internal sealed class OmittedBatches
{
    private (Accept Message, int Bytes)? lastAccept;

    /// <summary>Fills in omitted batches, if any. Returns the message and its size including those batches.</summary>
    public (Envelope Envelope, int Bytes) Restore(Envelope envelope, int bytes)
    {
        if (envelope.Message is Accept proposed)
        {
            lastAccept = (proposed, bytes);
        }

        return envelope.Message is Learn { Batches.Count: 0 } learn
            && lastAccept is ({ } accept, var acceptBytes) && accept.Ballot == learn.Ballot && accept.First == learn.First
            ? (envelope with { Message = learn with { Batches = accept.Batches } }, bytes + acceptBytes)
            : (envelope, bytes);
    }
}
