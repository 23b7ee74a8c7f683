using Paxos.Disk;
using Paxos.Disk.Segments;
using Paxos.Disk.Storage;
using Paxos.Node.Settings;
using Paxos.Primitives;

namespace Paxos.Node.Disk.Linux;

/// <summary>
/// Finds the folder with a role's durable state (its "disk"): the data folder itself if the process has one role, otherwise a subfolder
/// named after the role. If the node's roles have changed, the existing state may be in the other of these two locations.
/// </summary>
internal static class RoleFolder
{
    /// <summary>The folder of one role's disk.</summary>
    /// <param name="data">The node's data folder.</param>
    /// <param name="role">A role that keeps a disk.</param>
    /// <param name="isAlone">Whether the process holds no other role.</param>
    /// <exception cref="DataFolderException">
    /// The acceptor's state is in the other location. Starting with an empty folder would forget its promises.
    /// </exception>
    public static string Find(string data, Role role, bool isAlone)
    {
        var folder = Path.GetFullPath(data);
        var subfolder = Path.Combine(folder, NodeOptions.NameOf(role));
        var (expected, alternative) = isAlone ? (folder, subfolder) : (subfolder, folder);
        if (HasState(expected) || !HasStateOf(alternative, role))
        {
            return expected;
        }

        // A learner's disk may stay where it is: nothing else reads it, and in a new folder the learner would have to fetch everything
        // again.
        return role == Role.Learner ? alternative : throw MisplacedStateError(folder, subfolder, isAlone);
    }

    private static DataFolderException MisplacedStateError(string folder, string subfolder, bool isAlone) => new(isAlone
        ? $"The data folder {folder} belongs to a node with several roles, whose acceptor keeps its data in {subfolder}; "
            + $"starting with empty data would lose its votes. Give {subfolder} as the data folder, or restore the node's former roles."
        : $"The data folder {folder} belongs to an acceptor-only node; a node with several roles keeps the acceptor's data in {subfolder}, "
            + $"and starting with empty data there would lose its votes. Move the files of {folder} into {subfolder}, "
            + "or start the node as an acceptor only.");

    private static bool HasState(string folder) =>
        Directory.Exists(folder) && new LinuxDisk(folder).List().Any(name => name == SuperblockFile.Name || SegmentFile.IsSegment(name));

    // If the superblock (the metadata file that names the role) is unreadable, assume that the state is the acceptor's, to be safe.
    private static bool HasStateOf(string folder, Role role) =>
        HasState(folder) && (new SuperblockFile(new LinuxDisk(folder)).Read() is SuperblockReadResult.Found found
            ? found.Superblock.RoleName == NodeOptions.NameOf(role)
            : role == Role.Acceptor);
}
