using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Serving.Sessions;
using Paxos.Store.Codecs;

namespace Paxos.Serving.Messages;

// Messages between a client node and its learner. NodeMessages.cs shows them in their sequences.

/// <summary>
/// Subscribes a client node to the responses to its sessions' commands. It is repeated to show that the client node still runs.
/// </summary>
/// <param name="Generation">Grows with each new subscription, upon which the learner sends every cached response again.</param>
/// <param name="IncarnationId">
/// The 48-bit id of the client node's process run, by which its <see cref="OpenSession"/> commands are recognised.
/// </param>
internal sealed record SubscribeRequest(ulong Generation, ulong IncarnationId, IReadOnlyList<SubscribedSession> Sessions) : Message;

/// <summary>A session of a <see cref="SubscribeRequest"/>.</summary>
/// <param name="AckedBelow">The client node has the responses of all sequences below this one.</param>
internal readonly record struct SubscribedSession(SessionId Session, ulong AckedBelow);

/// <summary>The learner's response to a <see cref="SubscribeRequest"/>.</summary>
/// <param name="Generation">Copied from the request.</param>
/// <param name="AppliedTo">How far the learner has applied.</param>
/// <param name="Leader">The name of the leader that it follows; empty if there is none.</param>
internal sealed record SubscribeResponse(ulong Generation, Slot AppliedTo, string Leader) : Message
{
    /// <summary>What the learner's log says about the acceptors, for the client node's list of members.</summary>
    public ReconfigurationState Reconfiguration { get; init; } = ReconfigurationState.Initial;
}

/// <summary>Responses from the learner that applied the commands, to the client node that subscribed with their session.</summary>
/// <param name="Responses">At least one.</param>
internal sealed record CommandResponses(IReadOnlyList<CommandResponse> Responses) : Message;

/// <summary>A session was opened.</summary>
/// <param name="Nonce">That of the <see cref="OpenSession"/> command.</param>
internal sealed record SessionOpened(ulong Nonce, SessionId Session) : Message;

/// <summary>A read from a client node.</summary>
/// <param name="RequestId">Chosen by the client node; the response carries it.</param>
/// <param name="Kind">How fresh the read must be, or that it waits for changes; never a write.</param>
/// <param name="Operation">The store's encoded operation, which changes nothing.</param>
internal sealed record Query(ulong RequestId, RequestKind Kind, ReadOnlyMemory<byte> Operation) : Message
{
    /// <summary>How long a <see cref="RequestKind.Watch"/> may wait after its arrival.</summary>
    public long WaitMilliseconds { get; init; }
}

/// <summary>The response to a <see cref="Query"/>.</summary>
/// <param name="RequestId">That of the query.</param>
internal sealed record QueryResponse(ulong RequestId, ReadOnlyMemory<byte> Result) : Message
{
    /// <summary>The store's encoded result.</summary>
    public ReadOnlyMemory<byte> Result { get => Changes?.Encoded ?? field; init; } = Result;

    /// <summary>Takes the place of the encoded result within a process.</summary>
    internal StoredChanges? Changes { get; init; }
}
