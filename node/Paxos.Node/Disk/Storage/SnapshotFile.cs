using System.Buffers.Binary;
using System.Globalization;
using Paxos.Protocol.Encoding;
using Paxos.Protocol.Log;
using Paxos.Protocol.Snapshots;

namespace Paxos.Node.Disk.Storage;

/// <summary>A finished snapshot on disk: its chunks, its manifest, and a trailer that gives the manifest's length.</summary>
internal sealed class SnapshotFile : IDisposable
{
    /// <summary>Bytes of the trailer: magic 8, length of the manifest 8, length of the file 8.</summary>
    public const int TrailerBytes = 24;

    private const string Prefix = "snapshot-";
    private const ulong Magic = 0x4650_414E_5358_4150; // "PAXSNAPF"
    private const long ManifestBytesMax = 8L << 20;

    private readonly IDiskFile file;

    private SnapshotFile(IDiskFile file, SnapshotManifest manifest)
    {
        this.file = file;
        Manifest = manifest;
    }

    /// <summary>What the snapshot is of, and the hash of each chunk.</summary>
    public SnapshotManifest Manifest { get; }

    /// <summary>The name of the snapshot of <paramref name="slot"/>.</summary>
    public static string NameOf(Slot slot) => $"{Prefix}{slot.Number.ToString("D20", CultureInfo.InvariantCulture)}";

    /// <summary>Whether a file of the folder is a snapshot by its name.</summary>
    public static bool IsSnapshot(string name) => name.StartsWith(Prefix, StringComparison.Ordinal);

    public static byte[] Trailer(int manifestBytes, long fileBytes)
    {
        var trailer = new byte[TrailerBytes];
        BinaryPrimitives.WriteUInt64LittleEndian(trailer, Magic);
        BinaryPrimitives.WriteInt64LittleEndian(trailer.AsSpan(8), manifestBytes);
        BinaryPrimitives.WriteInt64LittleEndian(trailer.AsSpan(16), fileBytes);
        return trailer;
    }

    /// <summary>Opens a file and reads its manifest; chunks are checked when they are read.</summary>
    /// <exception cref="EncodingException">It is cut short, damaged, or of a newer format; the message says which.</exception>
    public static SnapshotFile Open(IDisk disk, string name)
    {
        var file = disk.Open(name);
        try
        {
            var trailer = new byte[TrailerBytes];
            var length = file.Length;
            var isWhole = length >= TrailerBytes && file.TryRead(length - TrailerBytes, trailer)
                && BinaryPrimitives.ReadUInt64LittleEndian(trailer) == Magic
                && BinaryPrimitives.ReadInt64LittleEndian(trailer.AsSpan(16)) == length;
            var manifestBytes = isWhole ? BinaryPrimitives.ReadInt64LittleEndian(trailer.AsSpan(8)) : 0;
            if (manifestBytes is <= 0 or > ManifestBytesMax || manifestBytes > length - TrailerBytes)
            {
                throw new EncodingException($"{name} has {length} bytes and does not end as a snapshot: it is cut short or damaged.");
            }

            var manifest = new byte[manifestBytes];
            if (!file.TryRead(length - TrailerBytes - manifestBytes, manifest))
            {
                throw new EncodingException($"The manifest of {name} cannot be read.");
            }

            return new SnapshotFile(file, SnapshotManifest.Decode(manifest));
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>One chunk, checked with the manifest.</summary>
    /// <exception cref="EncodingException">It is damaged, or there is no such chunk.</exception>
    /// <exception cref="DiskException">The disk fails, other than by single blocks that cannot be read.</exception>
    public SnapshotChunk ReadChunk(int index)
    {
        var bytes = new byte[index >= 0 && index < Manifest.Chunks.Count ? Manifest.ChunkLength(index) : 0];
        if (bytes.Length > 0 && !file.TryRead((long)index * Manifest.ChunkBytes, bytes))
        {
            throw new EncodingException($"Chunk {index} of the snapshot {Manifest.Id} cannot be read from {file.Path}.");
        }

        var chunk = new SnapshotChunk(bytes);
        Manifest.Check(index, chunk);
        return chunk;
    }

    public void Dispose() => file.Dispose();
}
