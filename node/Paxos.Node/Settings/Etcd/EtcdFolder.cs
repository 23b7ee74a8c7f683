using System.Text.Json;
using Paxos.Backup.Etcd;

namespace Paxos.Node.Settings.Etcd;

/// <summary>
/// Recognizes a folder <c>member</c> that <c>etcdutl snapshot restore</c> wrote. A node that starts on such a folder takes its initial
/// members from there.
/// </summary>
internal static class EtcdFolder
{
    /// <summary>The path of the term-1 Raft snapshot, which only etcd's snapshot restore writes; null if there is none.</summary>
    public static string? FindRestoreMark(string member) =>
        Directory.Exists($"{member}/snap") && Directory.GetFiles($"{member}/snap", $"{1:x16}-*.snap") is [var path] ? path : null;

    /// <summary>The members of a restored folder, each with its first peer URL; null if the folder was not restored.</summary>
    /// <remarks>A restore has at least one member, so an empty list means that they cannot be read.</remarks>
    public static List<(string Name, string Url)>? ReadMembers(string member)
    {
        try
        {
            // The restore was imported, and a part of its files may have been moved.
            if (Directory.Exists($"{member}/{MemberLayout.Imported}"))
            {
                return null;
            }

            if (RestoreManifest.Read(member) is { } manifest)
            {
                return [.. manifest.Members];
            }

            return FindRestoreMark(member) is null ? null : RestoreWal.ReadMembers($"{member}/wal/{0:x16}-{0:x16}.wal");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or JsonException or KeyNotFoundException
            or InvalidOperationException or IndexOutOfRangeException or InvalidDataException)
        {
            return [];
        }
    }
}
