using System.Text.Json;
using Paxos.Backup.Etcd;

namespace Paxos.Node.Settings.Etcd;

/// <summary>
/// Recognizes a data folder that <c>etcdutl snapshot restore</c> wrote, by its subfolder <c>member</c>. A node that starts on such a
/// folder takes its initial members from there.
/// </summary>
internal static class EtcdFolder
{
    public const string Name = "member";

    /// <summary>The path of the term-1 Raft snapshot, which only etcd's snapshot restore writes; null if there is none.</summary>
    public static string? FindRestoreMark(string data) =>
        Directory.Exists($"{data}/{Name}/snap") && Directory.GetFiles($"{data}/{Name}/snap", $"{1:x16}-*.snap") is [var path] ? path : null;

    /// <summary>The members of a restored folder, each with its first peer URL; null if the folder was not restored.</summary>
    /// <remarks>A restore has at least one member, so an empty list means that they cannot be read.</remarks>
    public static List<(string Name, string Url)>? ReadMembers(string data)
    {
        try
        {
            if (RestoreManifest.Read($"{data}/{Name}") is { } manifest)
            {
                return [.. manifest.Members];
            }

            return FindRestoreMark(data) is null ? null : RestoreWal.ReadMembers($"{data}/{Name}/wal/{0:x16}-{0:x16}.wal");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or JsonException or KeyNotFoundException
            or InvalidOperationException or IndexOutOfRangeException or InvalidDataException)
        {
            return [];
        }
    }
}
