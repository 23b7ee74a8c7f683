using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;

namespace Paxos.Serving.Snapshots;

/// <summary>
/// Describes a snapshot, with the hash of each of its chunks. With the manifest, a learner can fetch chunks from any source in any order,
/// and verify each of them.
/// </summary>
public sealed class SnapshotManifest
{
    /// <summary>The format until a feature needs a later one.</summary>
    public const uint OldestFormat = 2;

    /// <summary>
    /// The format once the acceptors have changed, which adds a <see cref="ReconfigurationState"/>. The choice depends only on the log.
    /// </summary>
    public const uint ReconfiguredFormat = 3;

    /// <summary>The format once a user or role has been created.</summary>
    public const uint AccessFormat = 4;

    /// <summary>The format while a prefix has a quota.</summary>
    public const uint QuotaFormat = 5;

    /// <summary>The format once key-value separation is enabled, whatever earlier features it has.</summary>
    public const uint SeparatedFormat = 6;

    /// <summary>The format once the cluster has been a replica, or was fenced by one.</summary>
    public const uint ReplicaFormat = 7;

    /// <summary>The same with key-value separation.</summary>
    public const uint SeparatedReplicaFormat = 8;

    /// <summary>The format once the cluster version has risen. The manifest has that version, which decides over the rest.</summary>
    internal const uint VersionedFormat = 9;

    /// <summary>The maximum size of a chunk: 1 MiB, so that none blocks a stream between nodes for long.</summary>
    public const int ChunkBytesMax = 1 << 20;

    /// <summary>The maximum number of chunks, for 256 GiB of state and a manifest of 4 MiB, which fits into a frame.</summary>
    public const int ChunksMax = 1 << 18;

    // "PAXSNAP1" as a little-endian number. Every format has it, the format version after it, and the hash at the end, so that an old
    // program can distinguish a newer format from damage.
    private const ulong Magic = 0x3150_414E_5358_4150;

    private readonly byte[] bytes;

    /// <summary>Creates the manifest of encoded chunks.</summary>
    /// <param name="chunkBytes">The size of every chunk but the last, 1 to <see cref="ChunkBytesMax"/>.</param>
    public SnapshotManifest(
        ulong clusterId,
        uint epoch,
        Slot slot,
        ChainHash chainHash,
        long length,
        int chunkBytes,
        IReadOnlyList<SnapshotHash> chunks,
        uint format = OldestFormat)
        : this(clusterId, epoch, slot, chainHash, length, chunkBytes, chunks, new SnapshotFormat(format))
    {
    }

    internal SnapshotManifest(
        ulong clusterId,
        uint epoch,
        Slot slot,
        ChainHash chainHash,
        long length,
        int chunkBytes,
        IReadOnlyList<SnapshotHash> chunks,
        SnapshotFormat format)
    {
        ClusterId = clusterId;
        Epoch = epoch;
        ChainHash = chainHash;
        Length = length;
        ChunkBytes = chunkBytes;
        Chunks = chunks;
        Format = format;
        bytes = Encode(slot);
        Id = new SnapshotId(slot, SnapshotHash.Compute(bytes));
    }

    /// <summary>Its id.</summary>
    public SnapshotId Id { get; }

    /// <summary>The last slot included.</summary>
    public Slot Slot => Id.Slot;

    /// <summary>The cluster that it belongs to.</summary>
    public ulong ClusterId { get; }

    /// <summary>The epoch of the configuration after <see cref="Slot"/>.</summary>
    public uint Epoch { get; }

    /// <summary>The hash of all batches up to <see cref="Slot"/>.</summary>
    public ChainHash ChainHash { get; }

    /// <summary>The size of all chunks together.</summary>
    public long Length { get; }

    /// <summary>The size of every chunk but the last.</summary>
    public int ChunkBytes { get; }

    /// <summary>The hash of each chunk, in order.</summary>
    public IReadOnlyList<SnapshotHash> Chunks { get; }

    /// <summary>Whether the chunks have only the lengths and checksums of large values.</summary>
    public bool HasSeparatedValues => Format.HasSeparatedValues;

    /// <summary>The encoding.</summary>
    public ReadOnlyMemory<byte> Bytes => bytes;

    internal SnapshotFormat Format { get; }

    /// <summary>Reads an encoded manifest, which comes from a disk or another node.</summary>
    /// <exception cref="EncodingException">It is damaged, truncated, or has another format; the message says which.</exception>
    public static SnapshotManifest Decode(ReadOnlyMemory<byte> source)
    {
        var reader = new ByteReader(source);
        var magic = source.Length < sizeof(ulong) ? 0 : reader.Fixed64();
        if (magic != Magic)
        {
            throw new EncodingException($"A snapshot's manifest must begin with {Magic:x16}. It begins with {magic:x16}.");
        }

        var bodyLength = source.Length - SnapshotHash.Size;
        var format = reader.Fixed32();
        var trailer = new ByteReader(source[Math.Max(0, bodyLength)..]);
        var stated = bodyLength < sizeof(ulong) + sizeof(uint) ? default : trailer.SnapshotHash();
        var actual = SnapshotHash.Compute(source.Span[..Math.Max(0, bodyLength)]);
        if (stated != actual)
        {
            throw new EncodingException(
                $"A snapshot's manifest of {source.Length} bytes is damaged or truncated: it states the hash {stated} and has {actual}.");
        }

        if (format > VersionedFormat)
        {
            throw new UnsupportedFormatException(
                $"A snapshot has format version {format}. This program knows versions up to {VersionedFormat}. "
                + "Use the version that wrote it.");
        }

        if (format < OldestFormat)
        {
            throw new UnsupportedFormatException(
                $"A snapshot has format version {format}, which is too old. This program reads versions from {OldestFormat} on.");
        }

        return DecodeBody(source[..bodyLength]);
    }

    /// <summary>The size of the chunk at <paramref name="index"/>.</summary>
    public int ChunkLength(int index) => (int)Math.Min(ChunkBytes, Length - ((long)index * ChunkBytes));

    /// <summary>Verifies a chunk.</summary>
    /// <exception cref="EncodingException">There is no such chunk, or its size or hash is wrong.</exception>
    public void Check(int index, SnapshotChunk chunk)
    {
        ArgumentNullException.ThrowIfNull(chunk);
        if (index < 0 || index >= Chunks.Count)
        {
            throw new EncodingException($"The snapshot {Id} has {Chunks.Count} chunks. Chunk {index} does not exist.");
        }

        if (chunk.Bytes.Length != ChunkLength(index))
        {
            throw new EncodingException(
                $"Chunk {index} of the snapshot {Id} must have {ChunkLength(index)} bytes. It has {chunk.Bytes.Length}: it is truncated.");
        }

        if (chunk.Hash != Chunks[index])
        {
            throw new EncodingException(
                $"Chunk {index} of the snapshot {Id} must have the hash {Chunks[index]}. It has {chunk.Hash}: it is damaged.");
        }
    }

    /// <summary>Checks that it belongs to this node's cluster.</summary>
    /// <exception cref="EncodingException">It belongs to another cluster.</exception>
    public void CheckCluster(ulong clusterId)
    {
        if (ClusterId != clusterId)
        {
            throw new EncodingException($"The snapshot {Id} belongs to cluster {ClusterId:x16}. This node belongs to {clusterId:x16}.");
        }
    }

    /// <summary>Its id.</summary>
    public override string ToString() => Id.ToString();

    private static SnapshotManifest DecodeBody(ReadOnlyMemory<byte> body)
    {
        var reader = new ByteReader(body);
        reader.Fixed64();
        var format = SnapshotFormat.Read(ref reader);
        var clusterId = reader.Fixed64();
        var epoch = reader.Fixed32();
        var slot = reader.Slot();
        var chainHash = reader.Hash();
        var length = reader.Varint();
        var chunkBytes = reader.Varint();
        var count = reader.Count();
        if (chunkBytes is 0 or > ChunkBytesMax || count is 0 or > ChunksMax
            || length > (ulong)count * chunkBytes || length <= (ulong)(count - 1) * chunkBytes)
        {
            throw new EncodingException(
                $"A snapshot of {length} bytes cannot have {count} chunks of {chunkBytes} bytes; "
                + $"its manifest is invalid. It must list 1 to {ChunksMax} chunks of at most {ChunkBytesMax} bytes that total its size.");
        }

        var chunks = new SnapshotHash[count];
        for (var index = 0; index < count; index++)
        {
            chunks[index] = reader.SnapshotHash();
        }

        reader.ExpectEnd();
        return new SnapshotManifest(clusterId, epoch, slot, chainHash, (long)length, (int)chunkBytes, chunks, format);
    }

    private byte[] Encode(Slot slot)
    {
        var writer = Format.Write(new ByteWriter(64 + (Chunks.Count * SnapshotHash.Size)).Fixed64(Magic))
            .Fixed64(ClusterId).Fixed32(Epoch).Slot(slot).Hash(ChainHash)
            .Varint((ulong)Length).Varint((ulong)ChunkBytes).List(Chunks, static (writer, chunk) => writer.Hash(chunk));
        return writer.Hash(SnapshotHash.Compute(writer.Written)).Finish();
    }
}
