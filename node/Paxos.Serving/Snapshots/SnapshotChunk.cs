namespace Paxos.Serving.Snapshots;

/// <summary>A chunk of a snapshot with its hash, so that it is hashed once, on any thread, however often it is checked.</summary>
/// <param name="bytes">Must not change afterwards.</param>
public sealed class SnapshotChunk(ReadOnlyMemory<byte> bytes)
{
    /// <summary>Its content.</summary>
    public ReadOnlyMemory<byte> Bytes => bytes;

    /// <summary>The hash of its content.</summary>
    public SnapshotHash Hash { get; } = SnapshotHash.Compute(bytes.Span);
}
