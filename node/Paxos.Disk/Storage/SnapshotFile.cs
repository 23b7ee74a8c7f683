using System.Buffers.Binary;
using System.Globalization;
using System.IO.Hashing;
using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Snapshots;

namespace Paxos.Disk.Storage;

/// <summary>
/// A finished snapshot on disk: its chunks, the addresses of its separated values, its manifest, and a trailer. Separated values are stored
/// in value files, outside the snapshot (key-value separation).
/// </summary>
public sealed class SnapshotFile : IDisposable
{
    /// <summary>Bytes of the trailer: magic 8, length of the manifest 8, length of the file 8.</summary>
    public const int TrailerBytes = 24;

    private const string Prefix = "snapshot-";
    private const ulong Magic = 0x4650_414E_5358_4150; // "PAXSNAPF"
    private const long ManifestBytesMax = 8L << 20;

    private const int HashBytes = 16;
    private const int AddressesPerPart = 8_192;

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

    /// <summary>
    /// Encodes the section between the chunks and the manifest, in parts: the next value file's number, the addresses of the separated
    /// values, and a hash of both.
    /// </summary>
    public static IEnumerable<byte[]> Encode(SnapshotAddresses addresses)
    {
        var hash = new XxHash128();
        foreach (var numbers in addresses.Addresses.Prepend(addresses.NextFile).Chunk(AddressesPerPart))
        {
            var part = new byte[numbers.Length * sizeof(long)];
            for (var index = 0; index < numbers.Length; index++)
            {
                BinaryPrimitives.WriteInt64LittleEndian(part.AsSpan(index * sizeof(long)), numbers[index]);
            }

            hash.Append(part);
            yield return part;
        }

        yield return hash.GetCurrentHash();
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
            var isComplete = length >= TrailerBytes && file.TryRead(length - TrailerBytes, trailer)
                && BinaryPrimitives.ReadUInt64LittleEndian(trailer) == Magic
                && BinaryPrimitives.ReadInt64LittleEndian(trailer.AsSpan(16)) == length;
            var manifestBytes = isComplete ? BinaryPrimitives.ReadInt64LittleEndian(trailer.AsSpan(8)) : 0;
            if (manifestBytes is <= 0 or > ManifestBytesMax || manifestBytes > length - TrailerBytes)
            {
                throw new EncodingException($"{name} has {length} bytes and no valid snapshot trailer: it is truncated or damaged.");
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

    /// <summary>The addresses of the snapshot's separated values; null if it has none.</summary>
    /// <exception cref="EncodingException">They are damaged.</exception>
    public SnapshotAddresses? ReadAddresses()
    {
        if (!Manifest.HasSeparatedValues)
        {
            return null;
        }

        var hashOffset = file.Length - TrailerBytes - Manifest.Bytes.Length - HashBytes;
        var hash = new XxHash128();
        var storedHash = new byte[HashBytes];
        var numbers = new long[Math.Max(0, hashOffset - Manifest.Length) / sizeof(long)];
        var isRead = numbers.Length > 0 && file.TryRead(hashOffset, storedHash);
        for (var first = 0; isRead && first < numbers.Length; first += AddressesPerPart)
        {
            var part = new byte[Math.Min(AddressesPerPart, numbers.Length - first) * sizeof(long)];
            isRead = file.TryRead(Manifest.Length + ((long)first * sizeof(long)), part);
            hash.Append(part);
            for (var index = 0; index < part.Length / sizeof(long); index++)
            {
                numbers[first + index] = BinaryPrimitives.ReadInt64LittleEndian(part.AsSpan(index * sizeof(long)));
            }
        }

        return isRead && hash.GetCurrentHash().AsSpan().SequenceEqual(storedHash)
            ? new SnapshotAddresses(new ArraySegment<long>(numbers)[1..], NextFile: numbers[0])
            : throw new EncodingException($"The value file references of the snapshot {Manifest.Id} in {file.Path} are damaged.");
    }

    public void Dispose() => file.Dispose();
}
