using Paxos.Backup.Writing;
using Paxos.Node.Disk;
using Paxos.Node.Disk.Storage;
using Paxos.Protocol.Encoding;
using Paxos.Protocol.Log;
using Paxos.Protocol.Snapshots;

namespace Paxos.Node.Backup.Archiving;

/// <summary>
/// Reads a learner's snapshot for a base backup, with the large values from separate value files inlined. The files stay open, so the
/// learner may delete them meanwhile.
/// </summary>
internal sealed class OpenSnapshot : IOpenSnapshot
{
    // Keeps a step under a second, because the log is not uploaded during it.
    private const int ChunksPerStep = 64;

    private readonly SnapshotFile file;
    private ValueFolder? values;
    private SnapshotExpander? expander;

    private OpenSnapshot(SnapshotFile file) => this.file = file;

    public SnapshotManifest Manifest => expander?.Manifest ?? file.Manifest;

    /// <returns>Null if it is gone or damaged.</returns>
    public static OpenSnapshot? Open(IDisk disk, Slot slot)
    {
        OpenSnapshot? opened = null;
        try
        {
            opened = new OpenSnapshot(SnapshotFile.Open(disk, SnapshotFile.NameOf(slot)));
            if (opened.file.ReadAddresses() is { } addresses)
            {
                opened.values = new ValueFolder(disk, addresses.FindFiles());
                opened.expander = new SnapshotExpander(opened.file.Manifest, opened.ReadOwnChunk, addresses, opened.values);
            }

            return opened;
        }
        catch (Exception failure) when (failure is EncodingException or DiskException)
        {
            opened?.Dispose();
            return null;
        }
    }

    public bool Prepare()
    {
        for (var count = 0; count < ChunksPerStep && expander is { Manifest: null }; count++)
        {
            expander.HashNext();
        }

        return expander is not { Manifest: null };
    }

    public SnapshotChunk ReadChunk(int index) => expander?.ReadChunk(index) ?? ReadOwnChunk(index);

    public void Dispose()
    {
        file.Dispose();
        values?.Dispose();
    }

    private SnapshotChunk ReadOwnChunk(int index)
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
