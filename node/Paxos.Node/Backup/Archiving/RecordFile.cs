using System.IO.Hashing;
using Paxos.Node.Disk;

namespace Paxos.Node.Backup.Archiving;

/// <summary>
/// Persists the archiver's state in the learner's data folder. If the file is lost, the state is recovered from another learner or from
/// the archive.
/// </summary>
internal static class RecordFile
{
    private const string Name = "archive-record";
    private const string Draft = "archive-record.new";
    private const int HashBytes = 16;
    private const int BytesMax = 64 << 10;

    /// <returns>Empty if it is missing or damaged.</returns>
    public static ReadOnlyMemory<byte> Read(IDisk disk)
    {
        try
        {
            using var file = disk.Open(Name);
            var bytes = new byte[Math.Clamp(file.Length, HashBytes, BytesMax)];
            var record = bytes.AsMemory(HashBytes);
            return file.TryRead(0, bytes) && bytes.AsSpan().StartsWith(XxHash128.Hash(record.Span)) ? record : default;
        }
        catch (DiskException)
        {
            return default;
        }
    }

    public static bool TryWrite(IDisk disk, ReadOnlySpan<byte> record)
    {
        try
        {
            disk.DeleteIfPossible(Draft);
            using (var file = disk.Create(Draft))
            {
                file.Write(0, [.. XxHash128.Hash(record), .. record]);
                file.Sync();
            }

            disk.Rename(Draft, Name);
            disk.SyncFolder();
            return true;
        }
        catch (DiskException)
        {
            // The journal's own thread decides what a failing disk means for the node.
            return false;
        }
    }
}
