using Paxos.Protocol;
using Paxos.Protocol.Messages;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// A leader sends a batch once to a process that both votes and learns: its <see cref="Learn"/> follows the <see cref="Accept"/> without
/// the batches. This puts them back, so that vote, log and store also share their bytes. A ballot proposes one batch in a slot (rule P1),
/// so they are the right ones. If the <see cref="Accept"/> was lost, the learner fetches the slots like any that it lacks. For one stream.
/// </summary>
internal sealed class OmittedBatches
{
    private (Accept Message, int Bytes)? last;

    /// <summary>The message with its batches, and the bytes that it holds then.</summary>
    public (Envelope Envelope, int Bytes) Restore(Envelope envelope, int bytes)
    {
        if (envelope.Message is Accept proposed)
        {
            last = (proposed, bytes);
        }

        return envelope.Message is Learn { Batches.Count: 0 } learn
            && last is ({ } accept, var acceptBytes) && accept.Ballot == learn.Ballot && accept.First == learn.First
            ? (envelope with { Message = learn with { Batches = accept.Batches } }, bytes + acceptBytes)
            : (envelope, bytes);
    }
}
