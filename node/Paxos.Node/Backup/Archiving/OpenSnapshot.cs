using Paxos.Backup.Writing;
using Paxos.Consensus.Log;
using Paxos.Disk;
using Paxos.Disk.Storage;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Snapshots;

namespace Paxos.Node.Backup.Archiving;

/// <summary>
/// Reads a learner's snapshot for a base backup, with the large values from separate value files inlined. The files stay open, so the
/// learner may delete them meanwhile.
/// </summary>
internal sealed class OpenSnapshot : IOpenSnapshot
{
    // Keeps each Prepare call under a second, because the same thread uploads the log.
    private const int ChunksPerStep = 64;

    private readonly SnapshotFile file;
    private ValueFolder? valueFiles;
    private SnapshotExpander? valueInliner;

    private OpenSnapshot(SnapshotFile file) => this.file = file;

    public SnapshotManifest Manifest => valueInliner?.Manifest ?? file.Manifest;

    /// <returns>Null if it is gone or damaged.</returns>
    public static OpenSnapshot? Open(IDisk disk, Slot slot)
    {
        OpenSnapshot? opened = null;
        try
        {
            opened = new OpenSnapshot(SnapshotFile.Open(disk, SnapshotFile.NameOf(slot)));

            // The addresses locate the snapshot's large values in the value files.
            if (opened.file.ReadAddresses() is { } addresses)
            {
                opened.valueFiles = new ValueFolder(disk, addresses.FindFiles());
                opened.valueInliner = new SnapshotExpander(opened.file.Manifest, opened.ReadRawChunk, addresses, opened.valueFiles);
            }

            return opened;
        }
        catch (Exception failure) when (failure is EncodingException or DiskException)
        {
            opened?.Dispose();
            return null;
        }
    }

    /// <summary>Hashes some more chunks for the inlined snapshot's manifest. Returns whether the manifest is complete.</summary>
    public bool Prepare()
    {
        for (var count = 0; count < ChunksPerStep && valueInliner is { Manifest: null }; count++)
        {
            valueInliner.HashNext();
        }

        return valueInliner is not { Manifest: null };
    }

    public SnapshotChunk ReadChunk(int index) => valueInliner?.ReadChunk(index) ?? ReadRawChunk(index);

    public void Dispose()
    {
        file.Dispose();
        valueFiles?.Dispose();
    }

    private SnapshotChunk ReadRawChunk(int index)
    {
        try
        {
            return file.ReadChunk(index);
        }
        catch (DiskException failure)
        {
            throw new EncodingException(failure.Message);
        }
    }
}
