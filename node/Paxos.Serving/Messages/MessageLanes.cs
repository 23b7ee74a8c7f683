using Paxos.Consensus.Gossip;
using Paxos.Consensus.Links;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Serving.Messages;

/// <summary>All that a link knows about the kinds of messages.</summary>
public static class MessageLanes
{
    public static Lane Of(Message message, int bytes) => message switch
    {
        Accept or Learn { Batches.Count: > 0 } => Lane.Log,

        // Whatever their size, so that the last response to a request arrives last.
        FetchResponse or VotesResponse or ChunkResponse or ValuesResponse => Lane.CatchUp,

        // It must not overtake the commands that it asks about.
        CommandsInquiry => Lane.Bulk,
        not GossipMessage when bytes >= Lanes.LongBytes => Lane.Bulk,
        Submit or Query or QueryResponse or CommandResponses => Lane.Short,
        _ => Lane.Control,
    };

    /// <summary>A value that is equal for a message and its repetition; null if repetitions of it are not recognised.</summary>
    public static object? KeyOf(Envelope envelope)
    {
        object? subject = envelope.Message switch
        {
            Accept it => (it.Ballot, it.First, it.Batches.Count),
            Submit { Commands: [Execute first, ..] and [.., Execute last] } it =>
                (first.Session, first.Sequence, last.Session, last.Sequence, it.Commands.Count),
            Promise it => (it.Ballot, it.Covers),
            FetchResponse it => (it.First, it.Batches.Count),
            VotesResponse it => (it.Nonce, it.Covers),
            ChunkResponse it => (it.Snapshot, it.Index),
            OfferResponse it => it.Manifest.Length,
            Query it => it.RequestId,
            QueryResponse it => it.RequestId,
            _ => null,
        };
        return subject is null ? null : (envelope.Message.GetType(), envelope.To.Role, subject);
    }
}
