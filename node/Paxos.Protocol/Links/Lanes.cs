using Paxos.Protocol.Gossip;
using Paxos.Protocol.Messages;

namespace Paxos.Protocol.Links;

/// <summary>The queues of a link. Each keeps its order. All but the first take turns in the <see cref="SendWindow"/>.</summary>
internal enum Lane
{
    /// <summary>Heartbeats, votes, probes and other short messages without users' data. They never wait for the window.</summary>
    Control = 0,

    /// <summary>Short requests and responses, such as the renewal of a lease.</summary>
    Short = 1,

    /// <summary>The leader's batches.</summary>
    Log = 2,

    /// <summary>Long requests, responses and promises.</summary>
    Bulk = 3,

    /// <summary>What a learner fetches.</summary>
    CatchUp = 4,
}

/// <summary>All that a link knows about the kinds of messages.</summary>
internal static class Lanes
{
    public const int Count = (int)Lane.CatchUp + 1;

    /// <summary>The size from which a message counts as long.</summary>
    public const int LongBytes = 4 << 10;

    public static Lane Of(Message message, int bytes) => message switch
    {
        Accept or Learn { Batches.Count: > 0 } => Lane.Log,

        // Whatever their size, so that the last response to a request arrives last.
        FetchResponse or VotesResponse or ChunkResponse or ValuesResponse => Lane.CatchUp,

        // It must not overtake the commands that it asks about.
        CommandsInquiry => Lane.Bulk,
        not GossipMessage when bytes >= LongBytes => Lane.Bulk,
        Submit or Query or QueryResponse or CommandResponses => Lane.Short,
        _ => Lane.Control,
    };

    /// <summary>A value that is equal for a message and its repetition; null if repetitions of it are not recognised.</summary>
    public static object? KeyOf(Envelope envelope)
    {
        object? subject = envelope.Message switch
        {
            Accept it => (it.Ballot, it.First, it.Batches.Count),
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
