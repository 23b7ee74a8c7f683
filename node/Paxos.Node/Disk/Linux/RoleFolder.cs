using Paxos.Node.Disk.Segments;
using Paxos.Node.Disk.Storage;
using Paxos.Node.Settings;
using Paxos.Protocol;

namespace Paxos.Node.Disk.Linux;

/// <summary>
/// Finds a role's folder: the data folder itself when the process holds one role, otherwise one below it that has the role's name, so that
/// no journal lies in the folder of another. A node whose roles have changed finds its disk in the other place.
/// </summary>
internal static class RoleFolder
{
    /// <summary>The folder of one role's disk.</summary>
    /// <param name="data">The node's data folder.</param>
    /// <param name="role">A role that keeps a disk.</param>
    /// <param name="isAlone">Whether the process holds no other role.</param>
    /// <exception cref="DataFolderException">
    /// The acceptor's disk is in the other place: an empty one beside it would not know what that one has promised.
    /// </exception>
    public static string Find(string data, Role role, bool isAlone)
    {
        var folder = Path.GetFullPath(data);
        var below = Path.Combine(folder, NodeOptions.NameOf(role));
        var (usual, other) = isAlone ? (folder, below) : (below, folder);
        if (HoldsDisk(usual) || !HoldsDiskOf(other, role))
        {
            return usual;
        }

        // A learner's disk may stay where it is: nothing else reads it, and in a new folder the learner would have to fetch everything
        // again.
        return role == Role.Learner ? other : throw MisplacedDisk(folder, below, isAlone);
    }

    private static DataFolderException MisplacedDisk(string folder, string below, bool isAlone) => new(isAlone
        ? $"The data folder {folder} belongs to a node with several roles, whose acceptor keeps its data in {below}; "
            + $"starting with empty data would lose its votes. Give {below} as the data folder, or restore the node's former roles."
        : $"The data folder {folder} belongs to an acceptor-only node; a node with several roles keeps the acceptor's data in {below}, "
            + $"and starting with empty data there would lose its votes. Move the files of {folder} into {below}, "
            + "or start the node as an acceptor only.");

    private static bool HoldsDisk(string folder) =>
        Directory.Exists(folder) && new LinuxDisk(folder).List().Any(name => name == SuperblockFile.Name || SegmentFile.IsSegment(name));

    // A disk without a readable superblock may be the acceptor's.
    private static bool HoldsDiskOf(string folder, Role role) =>
        HoldsDisk(folder) && (new SuperblockFile(new LinuxDisk(folder)).Read() is SuperblockReadResult.Found found
            ? found.Superblock.RoleName == NodeOptions.NameOf(role)
            : role == Role.Acceptor);
}
