using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Log;

/// <summary>A restore source: identifies one state of an earlier store exactly, so that every learner loads the same bytes.</summary>
/// <param name="ClusterId">The cluster whose archive contains the state; 0 if the source is a snapshot file.</param>
/// <param name="Slot">The last slot of that cluster that the state includes completely.</param>
/// <param name="Revision">The state's revision. If it lies within the next slot, that slot's later commands are left out.</param>
/// <param name="Hash">The chain hash (the log's running hash) at <paramref name="Slot"/>, or the hash of the file's content.</param>
/// <param name="NextRevision">
/// The revision to which the restored store is bumped and compacted. If it equals <paramref name="Revision"/>, the history is kept.
/// </param>
public sealed record Origin(ulong ClusterId, Slot Slot, long Revision, ulong Hash, long NextRevision)
{
    /// <summary>An empty store. Choosing it as the source decides permanently, for all learners, that nothing is restored.</summary>
    public static Origin Empty { get; } = new(ClusterId: 0, Slot.None, Revision: 0, Hash: 0, NextRevision: 0);

    /// <summary>A description for logs and messages.</summary>
    public override string ToString() => this == Empty
        ? "an empty store"
        : $"revision {Revision} of " + (ClusterId == 0 ? $"the snapshot {Hash:x16}" : $"cluster {ClusterId:x16}");
}

/// <summary>Restores a blank store from a restore source. It has no effect on any other store (rule O1 in protocol.md).</summary>
/// <param name="TokenKey">A new token signing key, which invalidates the earlier store's tokens.</param>
public sealed record BeginFrom(Origin Origin, ReadOnlyMemory<byte> TokenKey) : Command
{
    /// <summary>The length of <see cref="TokenKey"/>.</summary>
    public const int TokenKeyBytes = 32;

    internal static BeginFrom Read(ref ByteReader reader)
    {
        var origin = new Origin(reader.Fixed64(), reader.Slot(), reader.SignedVarint(), reader.Fixed64(), reader.SignedVarint());
        var key = reader.Bytes();
        return key.Length == TokenKeyBytes
            ? new BeginFrom(origin, key.ToArray())
            : throw new EncodingException($"The token signing key must have {TokenKeyBytes} bytes. It has {key.Length}.");
    }

    internal ByteWriter Write(ByteWriter writer) => writer.Fixed64(Origin.ClusterId).Slot(Origin.Slot).SignedVarint(Origin.Revision)
        .Fixed64(Origin.Hash).SignedVarint(Origin.NextRevision).Bytes(TokenKey.Span);
}
