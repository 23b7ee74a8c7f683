using System.Buffers.Binary;
using System.Security.Cryptography;
using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;

namespace Paxos.Serving.Snapshots;

/// <summary>The first 128 bits of the SHA-256 hash of a chunk or a manifest.</summary>
public readonly record struct SnapshotHash(ulong High, ulong Low) : IComparable<SnapshotHash>
{
    /// <summary>The encoded size in bytes.</summary>
    public const int Size = 16;

    /// <summary>The hash of <paramref name="bytes"/>.</summary>
    public static SnapshotHash Compute(ReadOnlySpan<byte> bytes)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(bytes, hash);
        return new SnapshotHash(BinaryPrimitives.ReadUInt64BigEndian(hash), BinaryPrimitives.ReadUInt64BigEndian(hash[8..]));
    }

    /// <inheritdoc/>
    public int CompareTo(SnapshotHash other) => (High, Low).CompareTo((other.High, other.Low));

    /// <summary>32 hexadecimal digits.</summary>
    public override string ToString() => $"{High:x16}{Low:x16}";
}

/// <summary>
/// Identifies a snapshot by its content. Learners with equal states make equal snapshots, so any learner with this id can provide any
/// chunk.
/// </summary>
/// <param name="Slot">The last slot whose batch it includes.</param>
/// <param name="Hash">The hash of its manifest, which contains the hash of every chunk.</param>
public readonly record struct SnapshotId(Slot Slot, SnapshotHash Hash)
{
    /// <summary><c>slot#hash</c>.</summary>
    public override string ToString() => $"{Slot}#{Hash}";
}

/// <summary>Encodes and decodes the hashes and ids of snapshots.</summary>
internal static class SnapshotFields
{
    public static ByteWriter Hash(this ByteWriter writer, SnapshotHash hash) => writer.Fixed64(hash.High).Fixed64(hash.Low);

    public static SnapshotHash SnapshotHash(this ref ByteReader reader) => new(reader.Fixed64(), reader.Fixed64());

    public static ByteWriter Snapshot(this ByteWriter writer, SnapshotId snapshot) => writer.Slot(snapshot.Slot).Hash(snapshot.Hash);

    public static SnapshotId Snapshot(this ref ByteReader reader) => new(reader.Slot(), reader.SnapshotHash());
}
