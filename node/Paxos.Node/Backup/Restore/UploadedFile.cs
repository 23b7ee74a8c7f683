using Paxos.Api.Backups;
using Paxos.Node.Settings;

namespace Paxos.Node.Backup.Restore;

/// <summary>The snapshot file that a learner gets over the network, if its <c>restore-from</c> has an <see cref="UploadName"/>.</summary>
internal static class UploadedFile
{
    /// <returns>Null if the learner waits for no such file.</returns>
    public static string? FindPath(NodeOptions options) =>
        options.RestoreFrom?.Access.Location is { Bucket: null, Path: var path } && UploadName.FromPath(path) is not null ? path : null;

    public static string PartOf(string path) => $"{path}.part";

    /// <summary>Frees its space, once the restored store is durable. A file of the owner stays.</summary>
    public static void Delete(NodeOptions options)
    {
        if (FindPath(options) is { } path)
        {
            TryDelete(path);
            TryDelete(PartOf(path));
        }
    }

    public static void TryDelete(string path)
    {
        try
        {
            File.Delete(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // It only takes space, and the next upload or start tries again.
        }
    }
}
