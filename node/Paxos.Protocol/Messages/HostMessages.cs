using Paxos.Protocol.Log;
using Paxos.Protocol.Snapshots;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;

namespace Paxos.Protocol.Messages;

// Messages between a role and its host (NodeId.Host), the process that runs it. They never leave the process.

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
    internal long OvertimeMilliseconds { get; init; }

    /// <summary>The decoded write, if it may be heavy. It is then weighed before it is submitted.</summary>
    internal Operation? Weighable { get; init; }

    /// <summary>The work of a write that was found heavy; 0 for any other request.</summary>
    internal long Visits { get; init; }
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
    /// It waits for changes: the learner responds when a <see cref="Store.ChangesOperation"/> finds some, or at the deadline without any.
    /// If the learner is lost, the client node asks another one.
    /// </summary>
    Watch = 4,

    /// <summary>It goes to all learners that gossip believes to be alive, and ends with the first rejection or the last response.</summary>
    EveryLearner = 5,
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
    internal long Visits { get; init; }

    internal OperationResult ReadResult() => Changes?.Detached ?? OperationResultCodec.Decode(Result);
}

/// <summary>The connection to a process was closed or reset. Mere silence is not reported.</summary>
public sealed record LinkLost(string Name) : Message;

/// <summary>Notifies an acceptor when its disk becomes full, or has free space again.</summary>
/// <param name="HasSpace">False if the next journal segment could not be prepared.</param>
public sealed record DiskSpaceChanged(bool HasSpace) : Message;

/// <summary>Tells an acceptor how far its journal is durable; sent regularly while it grows.</summary>
/// <param name="NewestGroup">The sequence number of the newest durable group commit; it never decreases.</param>
public sealed record GroupsDurable(ulong NewestGroup) : Message;

/// <summary>Asks a proposer to transfer its leadership. A proposer that does not lead ignores it.</summary>
/// <param name="Target">The next leader; empty if the current one is to choose.</param>
public sealed record TransferLeadership(string Target) : Message
{
    /// <summary>
    /// Whether a user chose the target. It then keeps the leadership even if another proposer has lower latency to the acceptors.
    /// </summary>
    public bool IsPinned { get; init; }
}

/// <summary>The process is about to stop: transfer the leadership, and accept no new commands.</summary>
public sealed record Stopping : Message;

// The host owns a learner's snapshot files. An attempt writes one file, for a local or a fetched snapshot. At most one attempt is in
// progress, and its snapshot exists once SnapshotWritten has arrived.

/// <summary>Starts a snapshot file, and abandons any unfinished one.</summary>
/// <param name="Attempt">The attempt's number, unique until the process restarts.</param>
/// <param name="Slot">The last slot in the snapshot.</param>
/// <param name="ChunkBytes">The size of every chunk but the last.</param>
public sealed record BeginSnapshotFile(ulong Attempt, Slot Slot, int ChunkBytes) : Message;

/// <summary>Writes one chunk at its position; the response is <see cref="SnapshotChunkWritten"/>.</summary>
/// <param name="Chunk">The chunk. Its memory may be reused after the response.</param>
public sealed record WriteSnapshotChunk(ulong Attempt, int Index, ReadOnlyMemory<byte> Chunk) : Message;

/// <summary>
/// Syncs the complete file, renames it to its final name, and makes the rename durable. Then all but the last
/// <see cref="ProtocolOptions.SnapshotsKept"/> snapshots may be deleted. The response is <see cref="SnapshotWritten"/>.
/// </summary>
/// <param name="Manifest">The manifest, which is written after the chunks.</param>
public sealed record SealSnapshotFile(ulong Attempt, SnapshotManifest Manifest) : Message
{
    /// <summary>
    /// Where the snapshot's large values are in the value files, if it has any. They must be durable before the snapshot is.
    /// </summary>
    public SnapshotAddresses? Addresses { get; init; }
}

/// <summary>Abandons an attempt.</summary>
public sealed record DropSnapshotFile(ulong Attempt) : Message;

/// <summary>Durably deletes the snapshots before a slot; the response is <see cref="OlderSnapshotsDeleted"/>.</summary>
public sealed record DeleteOlderSnapshots(Slot Kept) : Message;

/// <summary>The response to <see cref="DeleteOlderSnapshots"/>.</summary>
/// <param name="IsDone">False if the disk cannot delete them now.</param>
public sealed record OlderSnapshotsDeleted(bool IsDone) : Message;

/// <summary>Reads one chunk for another learner; the response is <see cref="SnapshotChunkRead"/>.</summary>
/// <param name="Requester">The other learner.</param>
public sealed record ReadSnapshotChunk(NodeId Requester, SnapshotId Snapshot, int Index) : Message;

/// <summary>A chunk was written, but is not durable yet.</summary>
public sealed record SnapshotChunkWritten(ulong Attempt, int Index) : Message;

/// <summary>The snapshot is durable under its name.</summary>
public sealed record SnapshotWritten(ulong Attempt) : Message;

/// <summary>The disk is full. The incomplete file was deleted, and earlier snapshots are kept.</summary>
/// <param name="Reason">The error text for users.</param>
public sealed record SnapshotWriteFailed(ulong Attempt, string Reason) : Message;

/// <summary>The response to <see cref="ReadSnapshotChunk"/>.</summary>
/// <param name="Requester">Copied from the request.</param>
/// <param name="Snapshot">Copied from the request.</param>
/// <param name="Index">Copied from the request.</param>
/// <param name="Chunk">The chunk; empty if it does not exist or cannot be read.</param>
public sealed record SnapshotChunkRead(NodeId Requester, SnapshotId Snapshot, int Index, ReadOnlyMemory<byte> Chunk) : Message;
