using System.IO.Hashing;
using Paxos.Disk;

namespace Paxos.Node.Backup.Archiving;

/// <summary>
/// Persists the archiver's state in the learner's data folder. If the file is lost, the state is recovered from another learner or from
/// the archive.
/// </summary>
internal static class RecordFile
{
    private const string Name = "archive-record";
    private const string TemporaryName = "archive-record.new";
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
            disk.DeleteIfPossible(TemporaryName);
            using (var file = disk.Create(TemporaryName))
            {
                file.Write(0, [.. XxHash128.Hash(record), .. record]);
                file.Sync();
            }

            disk.Rename(TemporaryName, Name);
            disk.SyncFolder();
            return true;
        }
        catch (DiskException)
        {
            // Disk failures are handled by the journal's thread. The archiver only retries.
            return false;
        }
    }
}
