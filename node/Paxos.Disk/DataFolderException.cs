namespace Paxos.Disk;

/// <summary>This node cannot use the data folder. The folder or the settings must be corrected; the disk is not at fault.</summary>
/// <param name="message">Names the folder and the rule.</param>
public sealed class DataFolderException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Whether a failure at startup can be fixed without a new disk: space is low, or the folder is misconfigured.</summary>
    public static bool AppliesTo(DiskException failure) => failure.Cause is DiskErrorCause.Space or DiskErrorCause.Folder;

    /// <summary>With a message that says what is wrong with the folder, and what to do.</summary>
    public static DataFolderException FromDiskException(string folder, DiskException failure) => new(
        failure.Errno switch
        {
            Errno.ENOSPC => $"The data folder {folder} has no space left: {failure.Message} "
                + "Free some, inodes included, or enlarge the volume.",
            Errno.EDQUOT => $"The data folder {folder} has no space left: {failure.Message} "
                + "Raise the quota of the user that the node runs as.",
            Errno.ENOTDIR => $"The data folder {folder} is not a folder.",
            Errno.EACCES or Errno.EPERM => $"The data folder {folder} is not writable: {failure.Message} "
                + "Change its owner to the user that the node runs as (chown), or use another folder.",
            Errno.EROFS => $"The data folder {folder} is not writable: {failure.Message} Mount it for writing, or give another one.",
            Errno.ENOENT => $"Cannot initialize the data folder {folder}: {failure.Message} Use a writable folder on a local disk.",
            _ => $"The data folder {folder} cannot be used: {failure.Message} Use a folder on a local disk.",
        },
        failure);
}
