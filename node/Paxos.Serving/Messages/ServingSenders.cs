using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Serving.Messages;

/// <summary>Adds the messages among learners and client nodes to <see cref="MessageSenders"/>.</summary>
internal static class ServingSenders
{
    /// <inheritdoc cref="MessageSenders.MaySend"/>
    public static bool MaySend(Role sender, Message message) => MessageSenders.MaySend(sender, message) || sender switch
    {
        Role.Learner => message is CommandResponses or QueryResponse or SubscribeResponse or SessionOpened or StateReport or OfferRequest
            or OfferResponse or ChunkRequest or ChunkResponse or ValuesRequest or ValuesResponse,
        Role.Client => message is Query or SubscribeRequest,
        _ => false,
    };
}
