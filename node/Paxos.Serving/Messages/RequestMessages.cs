using Paxos.Primitives;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Serving.Messages;

// Messages between the client role and its host (NodeId.Host). They never leave the process.

/// <summary>An application's request, from the host to the client role.</summary>
/// <param name="RequestId">Chosen by the host, and unique until the process restarts.</param>
/// <param name="Operation">The store's encoded operation.</param>
/// <param name="Kind">Whether it changes something, and how fresh a read must be.</param>
/// <param name="DeadlineMilliseconds">How long to try, from now.</param>
public sealed record ClientRequest(
    ulong RequestId, ReadOnlyMemory<byte> Operation, RequestKind Kind, long DeadlineMilliseconds) : Message
{
    /// <summary>
    /// Whether it renews a lease, frees memory or checks health. Such requests have reserved capacity and their own session.
    /// </summary>
    public bool IsUrgent { get; init; }

    /// <summary>How much longer a write is awaited if it may have been proposed.</summary>
    public long OvertimeMilliseconds { get; init; }

    /// <summary>The decoded write, if it may be heavy. It is then weighed before it is submitted.</summary>
    public Operation? Weighable { get; init; }

    /// <summary>The work of a write that was found heavy; 0 for any other request.</summary>
    public long Visits { get; init; }
}

/// <summary>How a <see cref="ClientRequest"/> is served.</summary>
public enum RequestKind
{
    /// <summary>It changes the store.</summary>
    Write = 1,

    /// <summary>It sees every write that was acknowledged before it.</summary>
    LinearizableRead = 2,

    /// <summary>It sees the state of one learner.</summary>
    SerializableRead = 3,

    /// <summary>
    /// It waits for changes: the learner responds when a <see cref="ChangesOperation"/> finds some, or at the deadline without any.
    /// If the learner is lost, the client node asks another one.
    /// </summary>
    Watch = 4,
}

/// <summary>How a <see cref="ClientRequest"/> ended.</summary>
public enum ClientResponseKind
{
    /// <summary>The store returned a result.</summary>
    Done = 1,

    /// <summary>Too many requests are waiting. Nothing was stored.</summary>
    Overloaded = 2,

    /// <summary>Too few acceptors have disk space. Nothing was stored.</summary>
    NoSpace = 3,

    /// <summary>The deadline passed before the request could be sent to a leader or a learner. Nothing was stored.</summary>
    Unavailable = 4,

    /// <summary>The deadline passed after a write was sent. It may have happened, or may yet happen.</summary>
    ResultUnknown = 5,

    /// <summary>The session expired after a write was sent. It may have happened.</summary>
    SessionExpired = 6,

    /// <summary>The write takes more work than it was queued with. Nothing was stored, and the host queues it again.</summary>
    Heavy = 7,
}

/// <summary>The response to a <see cref="ClientRequest"/>, from the client role to the host.</summary>
/// <param name="RequestId">Copied from the request.</param>
/// <param name="Reason">For users: why the request failed; empty if it did not.</param>
public sealed record ClientResponse(ulong RequestId, ClientResponseKind Kind, ReadOnlyMemory<byte> Result, string Reason) : Message
{
    /// <summary>The store's encoded result; empty unless done.</summary>
    public ReadOnlyMemory<byte> Result { get => Changes?.Encoded ?? field; init; } = Result;

    /// <summary>Takes the place of the encoded result within a process.</summary>
    internal StoredChanges? Changes { get; init; }

    /// <summary>The work of a heavy write.</summary>
    public long Visits { get; init; }

    public OperationResult ReadResult() => Changes?.Detached ?? OperationResultCodec.Decode(Result);
}
