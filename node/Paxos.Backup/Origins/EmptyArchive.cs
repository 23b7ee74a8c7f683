using Paxos.Backup.Format;
using Paxos.Backup.Storage;

namespace Paxos.Backup.Origins;

/// <summary>Tells the first day from a disaster. Whatever leaves a doubt is not empty, because an empty start hides the data.</summary>
public static class EmptyArchive
{
    /// <summary>The file by which a person says that a folder is the archive, and not the place where that should be mounted.</summary>
    public const string Marker = ".allow-empty";

    private const string MountTable = "/proc/self/mountinfo";

    /// <param name="clusterId">The cluster that asks.</param>
    /// <exception cref="BackupException">It cannot be listed, or is an empty folder that may lack its volume.</exception>
    public static bool IsEmpty(Archive archive, ArchiveLocation location, ulong clusterId)
    {
        if (archive.List("").Any(name => IsContent(name, clusterId)))
        {
            return false;
        }

        var folder = location.Path;
        if (location.Bucket is null && !File.Exists($"{folder}/{Marker}") && !MountPoints.HasVolume(ReadMounts(), folder))
        {
            throw new BackupException(
                $"{folder} is empty, but no volume is mounted there, so the archive may be missing. Mount it. If this folder itself is to "
                + $"be the archive, say so: touch {folder}/{Marker}");
        }

        return true;
    }

    // Any other name may be of an archive whose URL is a level too high or too low. File systems and file servers add hidden ones.
    private static bool IsContent(string name, ulong clusterId) =>
        name is not (['.', ..] or "lost+found/") && !name.StartsWith($"cluster-{clusterId:x16}", StringComparison.Ordinal);

    private static string[] ReadMounts()
    {
        try
        {
            return File.ReadAllLines(MountTable);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}
