using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;

namespace Paxos.Disk.Storage;

/// <summary>
/// The snapshots in a learner's data folder. A new one is written under another name, synced and renamed, and the folder is synced, so that
/// the last good one is never touched. Only then are the oldest deleted. The layout is in docs/internals/disk-format.md. For one thread at
/// a time.
/// </summary>
/// <param name="kept">How many finished snapshots to keep, at least 1.</param>
public sealed class SnapshotFolder(IDisk disk, int kept) : IDisposable
{
    private const string TemporaryName = "snapshot.new";

    private IDiskFile? unfinished;
    private int chunkBytes;
    private SnapshotFile? cachedReader;

    /// <summary>
    /// Passes the newest intact snapshot to <paramref name="recover"/>, and the next older one if the learner does not use it. A damaged
    /// snapshot is reported and deleted, so that its space can be used.
    /// </summary>
    /// <param name="recover">Takes the records of a snapshot.</param>
    /// <param name="isUsed">Whether the learner accepted the snapshot that was just replayed.</param>
    /// <exception cref="DataFolderException">The newest snapshot is of a later version of this program.</exception>
    public void Recover(Action<DurableRecord> recover, Func<bool> isUsed)
    {
        disk.DeleteIfPossible(TemporaryName);
        foreach (var name in ListSnapshots().AsEnumerable().Reverse())
        {
            if (Replay(name, recover) is { } reason)
            {
                recover(new UnusableSnapshotRecord(reason));
                disk.DeleteIfPossible(name);
            }
            else if (isUsed())
            {
                return;
            }
        }
    }

    /// <summary>Starts a new snapshot file, discarding any unfinished one.</summary>
    /// <exception cref="DiskException">The disk fails, or is full.</exception>
    public void Begin(int bytesOfChunk)
    {
        Abort();
        chunkBytes = bytesOfChunk;
        unfinished = disk.Create(TemporaryName);
    }

    /// <summary>Writes a chunk of the file that was started.</summary>
    /// <exception cref="DiskException">The disk fails, or is full.</exception>
    public void Write(int index, ReadOnlySpan<byte> chunk) => unfinished?.Write((long)index * chunkBytes, chunk);

    /// <summary>Finalizes the unfinished snapshot: appends its manifest, syncs it and renames it.</summary>
    /// <returns>False if no snapshot was being written.</returns>
    /// <exception cref="DiskException">The disk fails, or is full.</exception>
    public bool Seal(SnapshotManifest manifest, SnapshotAddresses? addresses = null)
    {
        if (unfinished is null)
        {
            return false;
        }

        var end = manifest.Length;
        foreach (var part in (addresses is null ? [] : SnapshotFile.Encode(addresses)).Append(manifest.Bytes.ToArray()))
        {
            unfinished.Write(end, part);
            end += part.Length;
        }

        unfinished.Write(end, SnapshotFile.Trailer(manifest.Bytes.Length, end + SnapshotFile.TrailerBytes));
        unfinished.Sync();
        disk.SyncFolder();
        disk.Rename(TemporaryName, SnapshotFile.NameOf(manifest.Slot));
        unfinished.Dispose();
        unfinished = null;
        disk.SyncFolder();
        Delete(ListSnapshots().SkipLast(kept), isGradual: true);
        return true;
    }

    /// <summary>Deletes the file that was started.</summary>
    public void Abort()
    {
        if (unfinished is not null)
        {
            unfinished.Dispose();
            unfinished = null;
            disk.DeleteIfPossible(TemporaryName);
        }
    }

    /// <summary>Durably deletes the snapshots before that of a slot.</summary>
    /// <returns>False if they cannot be deleted now, or no snapshot of that slot exists.</returns>
    /// <exception cref="DiskException">The disk fails.</exception>
    public bool TryDeleteBefore(Slot slot)
    {
        try
        {
            var names = ListSnapshots();
            var name = SnapshotFile.NameOf(slot);
            Delete(names.Take(names.IndexOf(name)), isGradual: false);
            disk.SyncFolder();
            return ListSnapshots().IndexOf(name) == 0;
        }
        catch (DiskException failure) when (failure.IsRetryable)
        {
            return false;
        }
    }

    /// <summary>Reads a chunk for another learner; empty if the snapshot is missing or damaged.</summary>
    public ReadOnlyMemory<byte> ReadChunk(SnapshotId snapshot, int index)
    {
        try
        {
            if (cachedReader?.Manifest.Id != snapshot)
            {
                cachedReader?.Dispose();
                cachedReader = null;
                var name = SnapshotFile.NameOf(snapshot.Slot);
                cachedReader = ListSnapshots().Contains(name) ? SnapshotFile.Open(disk, name) : null;
            }

            return cachedReader?.Manifest.Id == snapshot ? cachedReader.ReadChunk(index).Bytes : default;
        }
        catch (Exception failure) when (failure is EncodingException or DiskException { IsTransient: true })
        {
            // The other learner gets no chunk and asks a third one. This learner finds the damage at its next start.
            return default;
        }
    }

    public void Dispose()
    {
        unfinished?.Dispose();
        cachedReader?.Dispose();
    }

    private List<string> ListSnapshots() => [.. disk.List().Where(SnapshotFile.IsSnapshot)];

    private void Delete(IEnumerable<string> names, bool isGradual)
    {
        foreach (var name in names)
        {
            if (cachedReader is not null && SnapshotFile.NameOf(cachedReader.Manifest.Slot) == name)
            {
                cachedReader.Dispose();
                cachedReader = null;
            }

            disk.DeleteIfPossible(name, isGradual);
        }
    }

    /// <summary>Replays a snapshot up to the first damage. Returns a description of the damage; null if the file is intact.</summary>
    private string? Replay(string name, Action<DurableRecord> recover)
    {
        try
        {
            using var file = SnapshotFile.Open(disk, name);
            recover(new SnapshotRecord(file.Manifest) { Addresses = file.ReadAddresses() });
            foreach (var chunk in Enumerable.Range(0, file.Manifest.Chunks.Count).SelectAhead(file.ReadChunk))
            {
                recover(new SnapshotChunkRecord(chunk));
            }

            return null;
        }
        catch (UnsupportedFormatException unsupported)
        {
            throw new DataFolderException($"{disk.Path}/{name} cannot be read: {unsupported.Message}", unsupported);
        }
        catch (EncodingException damage)
        {
            return $"{name}: {damage.Message}";
        }
    }
}
