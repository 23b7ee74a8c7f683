using Paxos.Backup.Format;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Snapshots;

namespace Paxos.Backup.Writing;

/// <summary>
/// Uploads a learner's snapshot to the backup archive as a base backup (a full copy of the store). The snapshot's chunks are grouped into
/// objects called parts, and each call uploads one that the archive lacks. The manifest, which lists the chunks, is written last.
/// </summary>
/// <param name="date">The date of the snapshot's slot.</param>
internal sealed class BaseUpload(IOpenSnapshot snapshot, DateTimeOffset date, LearnerPosition learner) : IDisposable
{
    private bool[]? isPartUploaded;
    private ulong? taggedKey;

    public SnapshotManifest Manifest => snapshot.Manifest;

    public bool HasAllParts => isPartUploaded?.Contains(false) == false;

    public int Percent => isPartUploaded is null ? 0 : 100 * isPartUploaded.Count(done => done) / isPartUploaded.Length;

    /// <returns>The bytes that were stored.</returns>
    /// <exception cref="EncodingException">The snapshot is damaged.</exception>
    public int WriteNextPart(ClusterArchive archive, ByteWriter scratch)
    {
        // The snapshot's manifest is computed incrementally, and is needed before the first part.
        if (!snapshot.Prepare())
        {
            return 0;
        }

        isPartUploaded ??= archive.FindParts(Manifest);
        if (Array.IndexOf(isPartUploaded, false) is not (>= 0 and var part))
        {
            return 0;
        }

        scratch.Clear();
        foreach (var index in ClusterArchive.ChunksOf(Manifest, part))
        {
            scratch.Raw(snapshot.ReadChunk(index).Bytes.Span);
        }

        if (taggedKey != archive.Keys.FirstId)
        {
            archive.WriteTag(Manifest.Slot, TagKind.BaseKey);
            taggedKey = archive.Keys.FirstId;
        }

        var bytes = archive.WritePart(Manifest, part, scratch.Written);
        isPartUploaded[part] = true;
        return bytes;
    }

    /// <summary>Writes the manifest, which commits the backup; null if parts have disappeared, which are then sent again.</summary>
    public BaseName? Finish(ClusterArchive archive)
    {
        isPartUploaded = archive.FindParts(Manifest);
        if (!HasAllParts)
        {
            return null;
        }

        var metadata = SnapshotHeader.Read(snapshot.ReadChunk(0).Bytes).Metadata;
        var name = new BaseName(Manifest.Slot, metadata.Revision, date, Manifest.Length, Manifest.ChainHash);

        // The label holds metadata for retention and listings.
        archive.WriteLabel(new BackupLabel(name.Slot, metadata.ClusterTime, learner.Keys, learner.Name));
        archive.WriteManifest(name, Manifest);
        return name;
    }

    public void Dispose() => snapshot.Dispose();
}
