using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Serving.Snapshots;

namespace Paxos.Serving.Messages;

/// <summary>A learner's state, to be compared by other learners with their own (rule T4).</summary>
/// <param name="Learner">The learner's disk.</param>
/// <param name="AppliedTo">The last slot applied.</param>
/// <param name="Hash">The hash of all batches up to there.</param>
/// <param name="Format">The format version of its snapshots. Hashes of different formats are not compared.</param>
/// <param name="Snapshot">The newest snapshot that the learner made itself; of slot 0 if it made none.</param>
internal sealed record StateReport(DiskId Learner, Slot AppliedTo, ChainHash Hash, uint Format, SnapshotId Snapshot) : Message;

/// <summary>A learner that needs slots already trimmed from the log asks other learners for a newer snapshot.</summary>
/// <param name="Above">The last slot that it has applied.</param>
internal sealed record OfferRequest(Slot Above) : Message;

/// <summary>Offers a durable snapshot, whose chunks can be requested.</summary>
/// <param name="Manifest">The encoded <see cref="SnapshotManifest"/>.</param>
internal sealed record OfferResponse(ReadOnlyMemory<byte> Manifest) : Message;

/// <summary>Requests one chunk of a snapshot.</summary>
/// <param name="Index">The chunk's index, from 0.</param>
internal sealed record ChunkRequest(SnapshotId Snapshot, int Index) : Message;

/// <summary>One chunk of a snapshot.</summary>
/// <param name="Snapshot">Copied from the request.</param>
/// <param name="Index">Copied from the request.</param>
/// <param name="Chunk">The chunk; empty if the snapshot was deleted or cannot be read.</param>
internal sealed record ChunkResponse(SnapshotId Snapshot, int Index, ReadOnlyMemory<byte> Chunk) : Message;
