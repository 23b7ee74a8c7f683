using System.Text.Json;
using Paxos.Node.Disk;

namespace Paxos.Node.Restoration;

/// <summary>The entry <c>member</c> of a data folder, where etcd keeps its files.</summary>
internal static class EtcdFolder
{
    public const string Name = "member";

    /// <summary>The name of the snapshot of Raft that only a restore writes, in term 1; null if there is none.</summary>
    public static string? FindRestoreMark(string data) =>
        Directory.Exists($"{data}/{Name}/snap") && Directory.GetFiles($"{data}/{Name}/snap", $"{1:x16}-*.snap") is [var raft] ? raft : null;

    /// <summary>The members that were named to a restore, each with its first peer URL; null if the folder is not from one.</summary>
    /// <remarks>A restore has at least one member, so none means that they cannot be read.</remarks>
    public static List<(string Name, string Url)>? ReadMembers(string data)
    {
        try
        {
            return FindRestoreMark(data) is null ? null : RestoreWal.ReadMembers($"{data}/{Name}/wal/{0:x16}-{0:x16}.wal");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or JsonException or KeyNotFoundException
            or InvalidOperationException or IndexOutOfRangeException)
        {
            return [];
        }
    }

    /// <summary>Puts a file where etcd wants its folder. Otherwise an etcd that is started here by mistake serves an empty store.</summary>
    /// <exception cref="DataFolderException">It cannot be written.</exception>
    public static void Block(string data)
    {
        if (!Path.Exists($"{data}/{Name}"))
        {
            Note(data, Name, "This folder has the data of paxos-node, which etcd cannot read. This file keeps etcd from starting here.");
        }
    }

    /// <summary>Writes a file whose existence is what counts, with a sentence for whoever finds it.</summary>
    /// <exception cref="DataFolderException">It cannot be written.</exception>
    public static void Note(string data, string name, string sentence)
    {
        try
        {
            File.WriteAllText($"{data}/{name}", $"{sentence}\n");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // On a full disk the file is there, though empty.
            if (!File.Exists($"{data}/{name}"))
            {
                throw new DataFolderException(
                    $"{data}/{name} cannot be written: {failure.Message} Let the node's user write there.", failure);
            }
        }
    }
}
