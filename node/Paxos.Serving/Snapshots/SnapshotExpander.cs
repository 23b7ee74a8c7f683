using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;
using Paxos.Store.Codecs;
using Paxos.Store.Values;

namespace Paxos.Serving.Snapshots;

/// <summary>
/// Converts a snapshot that only refers to its large values, which are in value files, into a self-contained one, as backups need. It holds
/// only a few chunks in memory. First call <c>HashNext</c> until <c>Manifest</c> (the list of the new chunks' hashes) is set. Then
/// <c>ReadChunk</c> generates the chunks again. That is fastest in ascending order, because any other order restarts the conversion. Every
/// call may throw <see cref="EncodingException"/>.
/// </summary>
/// <param name="index">The manifest of the snapshot without values.</param>
/// <param name="readChunk">Reads a chunk of the snapshot without values.</param>
public sealed class SnapshotExpander(
    SnapshotManifest index, Func<int, SnapshotChunk> readChunk, SnapshotAddresses addresses, IValueFiles files)
{
    private readonly List<SnapshotHash> hashes = [];
    private readonly HashSet<SnapshotItemKind> seenKinds = [];
    private ReconfigurationState reconfiguration = ReconfigurationState.Initial;
    private IEnumerator<SnapshotChunk>? chunks;
    private int nextChunk = -1;
    private long totalBytes;

    /// <summary>The manifest of the snapshot with values; null until the first pass is over.</summary>
    public SnapshotManifest? Manifest { get; private set; }

    /// <summary>Hashes one more chunk in the first pass.</summary>
    public void HashNext()
    {
        chunks ??= ListChunks(first: 0).GetEnumerator();
        if (chunks.MoveNext())
        {
            hashes.Add(chunks.Current.Hash);
            totalBytes += chunks.Current.Bytes.Length;
            return;
        }

        var format = SnapshotFormat.Choose(index.Format.Version, isSeparated: false, !reconfiguration.IsInitial, seenKinds.Contains);
        Manifest = new(index.ClusterId, index.Epoch, index.Slot, index.ChainHash, totalBytes, index.ChunkBytes, hashes, format);
    }

    /// <summary>A chunk of <see cref="Manifest"/>.</summary>
    public SnapshotChunk ReadChunk(int number)
    {
        chunks = number == nextChunk ? chunks! : ListChunks(number).GetEnumerator();
        nextChunk = -1;
        var chunk = chunks.MoveNext() ? chunks.Current : new SnapshotChunk(default);
        Manifest!.Check(number, chunk);
        nextChunk = number + 1;
        return chunk;
    }

    // Splits the source into its items (records), puts each large value into its item, and cuts the output into new chunks. The output
    // before the chunk numbered first is discarded.
    private IEnumerable<SnapshotChunk> ListChunks(int first)
    {
        var items = new SnapshotItems();
        var writer = new ByteWriter();
        var chunkBytes = index.ChunkBytes;
        var chunk = new byte[chunkBytes];
        var filled = 0;
        var valueIndex = 0;
        var bytesToSkip = (long)first * chunkBytes;
        foreach (var item in Enumerable.Range(0, index.Chunks.Count).SelectMany(number => items.Split(readChunk(number).Bytes)))
        {
            Expand(item, writer, ref valueIndex, bytesToSkip);
            var rest = writer.Memory[(int)Math.Min(bytesToSkip, writer.Length)..];
            bytesToSkip -= writer.Length - rest.Length;
            while (!rest.IsEmpty)
            {
                var count = Math.Min(rest.Length, chunkBytes - filled);
                rest[..count].CopyTo(chunk.AsMemory(filled));
                rest = rest[count..];
                filled += count;
                if (filled == chunkBytes)
                {
                    yield return new SnapshotChunk(chunk);
                    chunk = new byte[chunkBytes];
                    filled = 0;
                }
            }
        }

        if (filled > 0)
        {
            yield return new SnapshotChunk(chunk.AsMemory(0, filled));
        }
    }

    // A value that lies entirely within the skipped bytes is not read from disk; zeroes replace it.
    private void Expand(ReadOnlyMemory<byte> item, ByteWriter writer, ref int valueIndex, long bytesToSkip)
    {
        var reader = new ByteReader(item);
        var kind = (SnapshotItemKind)reader.Byte();
        seenKinds.Add(kind);
        reconfiguration = kind == SnapshotItemKind.Header ? SnapshotHeader.Read(ref reader).Reconfiguration : reconfiguration;
        writer.Clear();
        if (kind != SnapshotItemKind.LargeVersion)
        {
            writer.Fixed32((uint)item.Length).Raw(item.Span);
            return;
        }

        var version = reader.KeyValue();
        var subRevision = reader.SignedVarint();
        var location = new ValuePlace(addresses.Addresses.ElementAtOrDefault(valueIndex++), (int)reader.Fixed32(), reader.Fixed32());
        var value = bytesToSkip > item.Length + location.Length + sizeof(uint) ? new byte[location.Length]
            : location.ReadFrom(files)
                ?? throw new DamagedValueException(new ValueName(version.Key.ToArray(), version.ModRevision), location);
        var start = SnapshotItems.Begin(writer, SnapshotItemKind.KeyVersion);
        SnapshotItems.End(writer.KeyValue(version with { Value = value }).SignedVarint(subRevision), start);
    }
}

/// <summary>A separated value of a snapshot is damaged or missing in its value file.</summary>
public sealed class DamagedValueException(ValueName name, ValuePlace place)
    : EncodingException($"The value of revision {name.Revision} is damaged or missing in the learner's value files.")
{
    /// <summary>The value's key and revision.</summary>
    public ValueName Name => name;

    /// <summary>The value's expected location in the value files.</summary>
    public ValuePlace Place => place;
}
