using Paxos.Api.Files;
using Paxos.Backup.Format;
using Paxos.Backup.Secrets;
using Paxos.Backup.Storage;

namespace Paxos.Backup.Origins;

/// <summary>
/// Decides whether a restore source is really empty, as on a first deployment. In doubt it is treated as not empty, because starting with
/// an empty store would hide the loss of the data.
/// </summary>
internal static class EmptyArchive
{
    /// <summary>The file that a user creates to confirm that an empty folder is the archive, not an unmounted mount point.</summary>
    public const string Marker = ".allow-empty";

    /// <param name="clusterId">The calling cluster, whose own folders are ignored.</param>
    /// <exception cref="BackupException">The archive cannot be listed, or may be an unmounted mount point.</exception>
    public static bool IsEmpty(Archive archive, ArchiveLocation location, ulong clusterId)
    {
        if (archive.List("").Any(name =>
            IsContent(name, clusterId) && !HasOnlyCredentials(archive, name) && (archive.IsFolder || HasObject(archive, name))))
        {
            return false;
        }

        var folder = location.Path;
        if (location.Bucket is not null && folder.Split('/').Any(part => part != part.Trim()))
        {
            throw new BackupException(
                $"The prefix '{folder}' is empty, but it may be mistyped: a name in it begins or ends with white space. Remove that.");
        }

        if (location.Bucket is null && !File.Exists($"{folder}/{Marker}") && !MountTable.HasVolume(MountTable.Read(), folder))
        {
            throw new BackupException(
                $"{folder} is empty, but no volume is mounted there, so the archive may be missing. Mount it. "
                + $"If this folder itself is the archive, confirm that with: touch {folder}/{Marker}");
        }

        return true;
    }

    // Unknown names count as content, because the URL may point one level above or below a real archive. Dot files are ignored: file
    // systems and file servers create them.
    private static bool IsContent(string name, ulong clusterId) =>
        name is not (['.', ..] or "lost+found/") && !name.StartsWith($"cluster-{clusterId:x16}", StringComparison.Ordinal);

    // That cluster was lost before its first write.
    private static bool HasOnlyCredentials(Archive archive, string name) =>
        HistoryId.ParseFolder(name) is not null && archive.List(name).ToList() is [CredentialObjects.FolderName];

    // A versioned bucket of MinIO keeps listing a folder after all of its objects were deleted.
    private static bool HasObject(Archive archive, string name) =>
        !name.EndsWith('/') || archive.List(name).Any(inner => HasObject(archive, name + inner));
}
