using System.Globalization;
using Paxos.Backup.Storage;
using Paxos.Protocol.Encoding;
using Paxos.Protocol.Log;
using Paxos.Protocol.Snapshots;

namespace Paxos.Backup.Format;

/// <summary>A batch of the log, and when a learner applied it.</summary>
public readonly record struct DatedBatch(Slot Slot, DateTimeOffset Date, Batch Batch);

/// <summary>One cluster's folder in an archive: its bases, the segments of its log, and the results of checks.</summary>
public sealed class ClusterArchive(Archive archive, ulong clusterId, string folder)
{
    /// <summary>The content of a segment or of a part of a base, not counting its last batch.</summary>
    public const int ObjectBytes = 8 << 20;

    private const string Manifests = "backups/";
    private const string Parts = "bases/";
    private const string Log = "log/";
    private const string Checks = "checks/";

    public ulong ClusterId => clusterId;

    public static int CountParts(SnapshotManifest manifest) => ((manifest.Chunks.Count - 1) / ChunksPerPart(manifest)) + 1;

    /// <summary>The indexes of the chunks in a part.</summary>
    public static IEnumerable<int> ChunksOf(SnapshotManifest manifest, int part) => Enumerable.Range(
        part * ChunksPerPart(manifest), Math.Min(ChunksPerPart(manifest), manifest.Chunks.Count - (part * ChunksPerPart(manifest))));

    /// <summary>The finished bases, oldest first.</summary>
    public List<BaseName> ListBases() => [.. archive.List(folder + Manifests).Select(BaseName.Parse).OfType<BaseName>()];

    /// <summary>The segments that end with a slot or later, by their first slots. Those of two learners may overlap.</summary>
    public List<SegmentName> ListSegments(Slot from) =>
        [.. archive.List(folder + Log, NameFields.Format(from)).Select(SegmentName.Parse).OfType<SegmentName>().OrderBy(it => it.First)];

    /// <summary>The checks, oldest first.</summary>
    public List<CheckName> ListChecks() =>
        [.. archive.List(folder + Checks).Select(CheckName.Parse).OfType<CheckName>().OrderBy(check => check.Date)];

    public string PathOf(BaseName name) => folder + Manifests + name;

    public string PathOf(SegmentName name) => folder + Log + name;

    public bool[] FindParts(SnapshotManifest manifest)
    {
        var names = archive.List(PartsOf(manifest)).ToHashSet(StringComparer.Ordinal);
        return [.. Enumerable.Range(0, CountParts(manifest)).Select(part => names.Contains(NameOf(part)))];
    }

    // The methods that write return the bytes that were stored.
    public int WritePart(SnapshotManifest manifest, int part, ReadOnlySpan<byte> chunks) =>
        archive.Write(PartsOf(manifest) + NameOf(part), chunks);

    /// <summary>Finishes a base, whose parts must be there.</summary>
    public int WriteManifest(BaseName name, SnapshotManifest manifest) => archive.Write(PathOf(name), manifest.Bytes.Span);

    public int WriteSegment(SegmentName name, IEnumerable<DatedBatch> batches, ByteWriter scratch)
    {
        scratch.Clear();
        foreach (var (_, date, batch) in batches)
        {
            scratch.Varint(NameFields.Of(name.Date) - NameFields.Of(date)).Bytes(batch.Bytes.Span);
        }

        return archive.Write(PathOf(name), scratch.Written);
    }

    public void WriteCheck(CheckName name) => archive.Write(folder + Checks + name, "backup verify"u8);

    public SnapshotManifest ReadManifest(BaseName name) => Decode(PathOf(name), content =>
    {
        var manifest = SnapshotManifest.Decode(content);
        manifest.CheckCluster(clusterId);
        return manifest;
    });

    /// <summary>The chunks of a part, each checked with the manifest.</summary>
    public IReadOnlyList<SnapshotChunk> ReadPart(SnapshotManifest manifest, int part) => Decode(PartsOf(manifest) + NameOf(part), content =>
    {
        // Each is a copy, because the store keeps slices of it.
        var size = manifest.ChunkBytes;
        var chunks = Enumerable.Range(0, (content.Length + size - 1) / size)
            .Select(place => new SnapshotChunk(content.AsSpan(place * size, Math.Min(size, content.Length - (place * size))).ToArray()))
            .ToList();
        foreach (var (place, index) in ChunksOf(manifest, part).Index())
        {
            manifest.Check(index, chunks.ElementAtOrDefault(place) ?? new SnapshotChunk(default));
        }

        return chunks;
    });

    public IReadOnlyList<DatedBatch> ReadSegment(SegmentName name) => Decode(PathOf(name), content =>
    {
        var reader = new ByteReader(content);
        var batches = new List<DatedBatch>();
        for (var slot = name.First; slot <= name.Last; slot = slot.Next)
        {
            var earlier = TimeSpan.FromMilliseconds((long)Math.Min(reader.Varint(), NameFields.Of(name.Date)));
            batches.Add(new DatedBatch(slot, name.Date - earlier, Batch.Decode(reader.Bytes().ToArray())));

            // A batch keeps its digest, so the thread that applies it need not compute that.
            _ = batches[^1].Batch.Digest;
        }

        reader.ExpectEnd();
        return batches;
    });

    /// <summary>Deletes what no restore from <paramref name="oldest"/> on needs, one object for each step of the enumeration.</summary>
    /// <param name="bases">The finished bases.</param>
    public IEnumerable<string> DeleteBefore(BaseName oldest, IReadOnlyList<BaseName> bases)
    {
        // Manifests go first, so that no base is ever listed without its parts. Parts beyond the newest base may be on their way.
        var kept = bases.Where(name => name.Slot >= oldest.Slot).Select(name => name.Slot.Number).ToHashSet();
        var unused = archive.List(folder + Parts).Where(name =>
            NameFields.Parse(name.Split('-')[0]) is [var slot] && slot < bases[^1].Slot.Number && !kept.Contains(slot));
        var names = bases.Where(name => name.Slot < oldest.Slot).Select(PathOf)
            .Concat(unused.SelectMany(parts => archive.List(folder + Parts + parts), (parts, part) => folder + Parts + parts + part))
            .Concat(ListSegments(Slot.None).Where(name => name.Last <= oldest.Slot).Select(PathOf))
            .Concat(ListChecks().SkipLast(1).Where(name => name.To < oldest.Slot).Select(name => folder + Checks + name));
        foreach (var name in names)
        {
            archive.Delete(name);
            yield return name;
        }
    }

    private static int ChunksPerPart(SnapshotManifest manifest) => ObjectBytes / manifest.ChunkBytes;

    private static string NameOf(int part) => part.ToString("D6", CultureInfo.InvariantCulture);

    private string PartsOf(SnapshotManifest manifest) => $"{folder}{Parts}{NameFields.Format(manifest.Slot)}-{manifest.Id.Hash}/";

    private TResult Decode<TResult>(string name, Func<byte[], TResult> decode)
    {
        try
        {
            return decode(archive.Read(name));
        }
        catch (EncodingException failure)
        {
            throw failure is UnsupportedFormatException
                ? new BackupException($"{name} cannot be read: {failure.Message}", failure)
                : new DamagedArchiveException($"{name} is damaged: {failure.Message}");
        }
    }
}
