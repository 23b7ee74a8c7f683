using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Snapshots;

namespace Paxos.Serving.Messages;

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

/// <summary>Only recovered: a durable snapshot. Its chunks follow in order, and then the log.</summary>
public sealed record SnapshotRecord(SnapshotManifest Manifest) : DurableRecord
{
    /// <inheritdoc cref="SealSnapshotFile.Addresses"/>
    public SnapshotAddresses? Addresses { get; init; }
}

/// <summary>Only recovered: the next chunk of the preceding <see cref="SnapshotRecord"/>.</summary>
public sealed record SnapshotChunkRecord(SnapshotChunk Chunk) : DurableRecord;

/// <summary>Only recovered: a snapshot that was found, but could not be used.</summary>
/// <param name="Reason">The error text for users.</param>
public sealed record UnusableSnapshotRecord(string Reason) : DurableRecord;
