using System.Globalization;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Snapshots;

namespace Paxos.Backup.Format;

/// <summary>The batch of commands chosen for a log slot, and its wall-clock time.</summary>
internal readonly record struct DatedBatch(Slot Slot, DateTimeOffset Date, Batch Batch);

/// <summary>
/// Reads and writes one history's folder in an archive: base backups, log segments and their metadata. A history is one timeline of a
/// cluster.
/// </summary>
public sealed class ClusterArchive(Archive archive, HistoryId id)
{
    /// <summary>The target size of a log segment or a part of a base backup. A segment's last batch may exceed it.</summary>
    public const int ObjectBytes = 8 << 20;

    private const string Manifests = "backups/";
    private const string Parts = "bases/";
    private const string Log = "log/";
    private const string Checks = "checks/";
    private const string Markers = "marker/";
    private const string Labels = "labels/";
    private const string ClockJumps = "clock/";
    private const string Roles = "roles/";

    // Listings are sorted by last slot. Only segments of different uploaders overlap, so a short lookahead sorts them by first slot.
    private const int SegmentsAheadMax = 500;

    private readonly string folder = id.Folder;

    public HistoryId Id => id;

    public ulong ClusterId => id.ClusterId;

    internal bool IsThreadSafe => archive.IsThreadSafe;

    internal ArchiveKeys Keys => archive.Keys;

    /// <summary>What an uploader knows of the objects' sizes; null for a reader.</summary>
    internal ObjectSizes? Sizes { get; init; }

    public static int CountParts(SnapshotManifest manifest) => ((manifest.Chunks.Count - 1) / ChunksPerPart(manifest)) + 1;

    /// <summary>The indexes of the snapshot chunks in a part. A base backup is stored as parts: objects of several chunks each.</summary>
    public static IEnumerable<int> ChunksOf(SnapshotManifest manifest, int part) => Enumerable.Range(
        part * ChunksPerPart(manifest), Math.Min(ChunksPerPart(manifest), manifest.Chunks.Count - (part * ChunksPerPart(manifest))));

    /// <summary>The finished base backups, oldest first.</summary>
    public List<BaseName> ListBases() => [.. List(Manifests, BaseName.Parse)];

    /// <summary>The segments that end at or after a slot, ordered by first slot. Segments of different learners may overlap.</summary>
    public IEnumerable<SegmentName> ListSegments(Slot from) =>
        SortByFirstSlot(List(Log, SegmentName.Parse, after: NameFields.Format(from)), name => name);

    /// <summary>The verification records, ordered by last slot because the verifier's clock may be wrong.</summary>
    public List<CheckName> ListChecks() =>
        [.. List(Checks, CheckName.Parse).OrderBy(check => (check.To, check.Date, check.Kind != CheckKind.Started))];

    /// <summary>
    /// The marker, the object that records the history's start and parent; null if it is lost, or a version before 0.6.0 wrote the history.
    /// </summary>
    public HistoryMarker? FindMarker() => ReadMarkerAndTags().Marker;

    /// <summary>The labels: each base backup's metadata, such as its key count and the learner that uploaded it.</summary>
    internal List<BackupLabel> ListLabels() => [.. List(Labels, BackupLabel.Parse)];

    /// <summary>The recorded jumps of the cluster's wall clock.</summary>
    public IEnumerable<ClockStep> ListSteps() => List(ClockJumps, ClockStep.Parse);

    public string PathOf(CheckName name) => folder + Checks + name;

    internal string PathOf(BackupLabel label) => folder + Labels + label;

    public string PathOf(ClockStep step) => folder + ClockJumps + step;

    public string PathOf(BaseName name) => folder + Manifests + name;

    public string PathOf(SegmentName name) => folder + Log + name;

    /// <summary>For each part of a base backup, whether it exists in the archive.</summary>
    public bool[] FindParts(SnapshotManifest manifest) => Array.ConvertAll(ListParts(manifest), part => part is not null);

    // Writes one part of a base backup. Like the other write methods, it returns the bytes stored.
    public int WritePart(SnapshotManifest manifest, int part, ReadOnlySpan<byte> chunks) =>
        WriteSized(PartsOf(manifest) + NameOf(part), manifest.Slot, chunks);

    /// <summary>Completes a base backup. All its parts must already be written.</summary>
    public int WriteManifest(BaseName name, SnapshotManifest manifest) => archive.Write(PathOf(name), manifest.Bytes.Span);

    internal int WriteSegment(SegmentName name, IEnumerable<DatedBatch> batches, ByteWriter scratch)
    {
        scratch.Clear();
        foreach (var (_, date, batch) in batches)
        {
            scratch.Varint(NameFields.Of(name.Date) - NameFields.Of(date)).Bytes(batch.Bytes.Span);
        }

        return WriteSized(PathOf(name), name.Last, scratch.Written);
    }

    // These metadata objects carry their data in their names, so their content is a placeholder.
    public void WriteCheck(CheckName name) => archive.Write(PathOf(name), "backup verify"u8);

    public void DeleteCheck(CheckName name) => archive.Delete(PathOf(name));

    public void WriteMarker(HistoryMarker marker) => archive.Write(folder + Markers + marker, "marker"u8);

    internal void WriteLabel(BackupLabel label) => archive.Write(PathOf(label), "label"u8);

    public void WriteStep(ClockStep step) => archive.Write(PathOf(step), "clock step"u8);

    internal IEnumerable<RoleMark> ListRoles() => List(Roles, RoleMark.Parse);

    internal string PathOf(RoleMark mark) => folder + Roles + mark;

    internal void WriteRole(RoleMark mark) => archive.Write(PathOf(mark), "role"u8);

    public SnapshotManifest ReadManifest(BaseName name) => Decode(PathOf(name), content =>
    {
        var manifest = SnapshotManifest.Decode(content);
        manifest.CheckCluster(ClusterId);
        return manifest;
    });

    /// <summary>The chunks of a part, each checked against the manifest.</summary>
    public IReadOnlyList<SnapshotChunk> ReadPart(SnapshotManifest manifest, int part) => Decode(PartsOf(manifest) + NameOf(part), content =>
    {
        // Each chunk is a copy, because the store keeps slices of it.
        var size = manifest.ChunkBytes;
        var chunks = Enumerable.Range(0, (content.Length + size - 1) / size)
            .Select(inPart => new SnapshotChunk(content.AsSpan(inPart * size, Math.Min(size, content.Length - (inPart * size))).ToArray()))
            .ToList();
        foreach (var (inPart, index) in ChunksOf(manifest, part).Index())
        {
            manifest.Check(index, chunks.ElementAtOrDefault(inPart) ?? new SnapshotChunk(default));
        }

        return chunks;
    });

    internal IReadOnlyList<DatedBatch> ReadSegment(SegmentName name) => Decode(PathOf(name), content =>
    {
        var reader = new ByteReader(content);
        var batches = new List<DatedBatch>();
        for (var slot = name.First; slot <= name.Last; slot = slot.Next)
        {
            var beforeSegmentEnd = TimeSpan.FromMilliseconds((long)Math.Min(reader.Varint(), NameFields.Of(name.Date)));
            batches.Add(new DatedBatch(slot, name.Date - beforeSegmentEnd, Batch.Decode(reader.Bytes().ToArray())));

            // The batch caches its digest. Computing it here takes that work off the thread that applies it.
            _ = batches[^1].Batch.Digest;
        }

        reader.ExpectEnd();
        return batches;
    });

    /// <summary>The running hash of the log (chain hash) at a slot of a segment, or at the one before it.</summary>
    public ChainHash ReadHash(SegmentName name, Slot slot) => slot == name.Last ? name.Hash : name.Hash.Without(
        ReadSegment(name).Where(it => it.Slot > slot).Aggregate(ChainHash.Empty, (hash, it) => hash.With(it.Slot, it.Batch)));

    /// <summary>Whether two segments have different logs where they overlap, as those of a cluster and its clone do.</summary>
    public bool Contradict(SegmentName earlier, SegmentName later)
    {
        var overlapEnd = Slot.Min(earlier.Last, later.Last);
        return Slot.Max(earlier.First, later.First) <= overlapEnd && ReadHash(earlier, overlapEnd) != ReadHash(later, overlapEnd);
    }

    /// <summary>Like <see cref="ListSegments"/>, with the size of each.</summary>
    internal IEnumerable<(SegmentName Name, ListedObject Listed)> ListSizedSegments(Slot start) => SortByFirstSlot(
        from entry in archive.ListWithSizes(folder + Log, NameFields.Format(start))
        let name = SegmentName.Parse(entry.Name)
        where name is not null
        select (Name: name, new ListedObject(PathOf(name), new(name.First, name.Last), entry.Bytes)),
        entry => entry.Name);

    /// <summary>The parts of a base backup, with null for each that is missing.</summary>
    internal ListedObject?[] ListParts(SnapshotManifest manifest)
    {
        var path = PartsOf(manifest);
        var sizes = archive.ListWithSizes(path).ToLookup(entry => entry.Name, entry => entry.Bytes, StringComparer.Ordinal);
        return [.. Enumerable.Range(0, CountParts(manifest)).Select(NameOf).Select(name =>
            sizes.Contains(name) ? new ListedObject(path + name, new(manifest.Slot, manifest.Slot), sizes[name].First()) : null)];
    }

    /// <summary>One of these objects that is cut off; null if none is found. A reader looks only for empty ones.</summary>
    internal ListedObject? FindCutOff(IEnumerable<ListedObject> objects) =>
        (Sizes ?? new()).FindCutOff(objects.Where(it => Sizes is not null || it.IsTooSmall), archive.IsDamaged);

    internal List<HistoryTag> ListTags() => ReadMarkerAndTags().Tags;

    /// <summary>They share a folder, so that an audit needs one request for both.</summary>
    internal (HistoryMarker? Marker, List<HistoryTag> Tags) ReadMarkerAndTags()
    {
        var names = archive.List(folder + Markers).ToList();
        var marker = names.Select(HistoryMarker.Parse).OfType<HistoryMarker>().LastOrDefault();
        return (marker, [.. names.Select(HistoryTag.Parse).OfType<HistoryTag>()]);
    }

    internal string PathOf(HistoryTag tag) => folder + Markers + tag;

    internal void WriteTag(HistoryTag tag) => archive.Write(PathOf(tag), "tag"u8);

    internal void WriteTag(Slot slot, TagKind kind) => WriteTag(new HistoryTag(slot, kind, Keys.FirstId));

    /// <summary>The tag that says which key a log segment or a part of a base backup needs; null for any other object.</summary>
    internal HistoryTag? CreateKeyTag(string path, ulong keyId) => path[folder.Length..].Split('/') switch
    {
        [_, var name] when SegmentName.Parse(name) is { } segment => new(segment.Last, TagKind.LogKey, keyId),
        [_, var backup, _] when NameFields.Parse(backup.Split('-')[0]) is [var slot] => new(new Slot(slot), TagKind.BaseKey, keyId),
        _ => null,
    };

    /// <summary>The paths of the parts of the base backups at the selected slots, complete or not.</summary>
    internal IEnumerable<string> ListPartPaths(Func<Slot, bool> isWanted) =>
        from backupFolder in archive.List(folder + Parts)
        where NameFields.Parse(backupFolder.Split('-')[0]) is [var slot] && isWanted(new Slot(slot))
        from part in archive.List(folder + Parts + backupFolder)
        select folder + Parts + backupFolder + part;

    private static int ChunksPerPart(SnapshotManifest manifest) => ObjectBytes / manifest.ChunkBytes;

    private static string NameOf(int part) => part.ToString("D6", CultureInfo.InvariantCulture);

    private static IEnumerable<TEntry> SortByFirstSlot<TEntry>(IEnumerable<TEntry> entries, Func<TEntry, SegmentName> nameOf)
    {
        var lookahead = new PriorityQueue<TEntry, (Slot First, Slot Last)>();
        foreach (var entry in entries)
        {
            lookahead.Enqueue(entry, (nameOf(entry).First, nameOf(entry).Last));
            if (lookahead.Count > SegmentsAheadMax)
            {
                yield return lookahead.Dequeue();
            }
        }

        while (lookahead.Count > 0)
        {
            yield return lookahead.Dequeue();
        }
    }

    private int WriteSized(string path, Slot slot, ReadOnlySpan<byte> content)
    {
        var bytes = archive.Write(path, content);
        Sizes?.Record(path, slot, bytes);
        return bytes;
    }

    private IEnumerable<TName> List<TName>(string kind, Func<string, TName?> parse, string after = "")
        where TName : class => archive.List(folder + kind, after).Select(parse).OfType<TName>();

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
