using Paxos.Protocol;
using Paxos.Protocol.Messages;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// Restores the batches that a leader omits from a <see cref="Learn"/> to a process that just received them in an <see cref="Accept"/>.
/// Vote, log and store then share the same bytes. This is safe because a ballot proposes only one batch per slot (rule P1 in protocol.md).
/// If the <see cref="Accept"/> was lost, the learner fetches the missing slots as usual. One instance per stream.
/// </summary>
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
