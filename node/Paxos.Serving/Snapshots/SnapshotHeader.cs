using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Serving.Snapshots;

/// <summary>
/// The first record (item) of a snapshot: the acceptors, the last slot applied, the hash of the log up to it, and the store's metadata.
/// </summary>
/// <param name="Growth">The cumulative bytes written up to its slot, which determine when the next snapshot is due.</param>
/// <param name="Metadata">Without users, roles and quotas, which are items of their own.</param>
public sealed record SnapshotHeader(
    Configuration Configuration, Slot Slot, ChainHash Hash, long Growth, StoreMetadata Metadata, ReconfigurationState Reconfiguration)
{
    /// <summary>Reads the header from the beginning of a snapshot.</summary>
    /// <exception cref="EncodingException">The header is truncated.</exception>
    public static SnapshotHeader Read(ReadOnlyMemory<byte> start)
    {
        var length = new ByteReader(start).Fixed32();
        var reader = new ByteReader(start[sizeof(uint)..(int)Math.Min(start.Length, sizeof(uint) + (long)length)]);
        // Skip the item's kind.
        reader.Byte();
        return Read(ref reader);
    }

    internal static SnapshotHeader Read(ref ByteReader reader) => new(
        Configuration.Decode(reader.Bytes().ToArray()),
        reader.Slot(),
        reader.Hash(),
        (long)reader.Varint(),
        reader.Metadata(),
        reader.TrailingState());
}
