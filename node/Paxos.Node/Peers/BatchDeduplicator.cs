using Paxos.Protocol;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;

namespace Paxos.Node.Peers;

/// <summary>
/// A leader sends each batch to the acceptor of a process and then to its learner, and both keep it. This gives the learner the acceptor's
/// copy, so that vote, log and store hold the bytes once. For one stream.
/// </summary>
internal sealed class BatchDeduplicator
{
    private IReadOnlyList<Batch> proposed = [];

    public Envelope Pass(Envelope envelope)
    {
        if (envelope.Message is Accept accept)
        {
            proposed = accept.Batches;
        }

        return envelope.Message is Learn { Batches.Count: > 0 } learn && learn.Batches.SequenceEqual(proposed)
            ? envelope with { Message = learn with { Batches = proposed } }
            : envelope;
    }
}
