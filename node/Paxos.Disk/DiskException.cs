namespace Paxos.Disk;

/// <summary>
/// A call to the disk failed. After a failed write, fdatasync, rename or folder sync the kernel may have dropped what it could not write
/// and marked it as clean, so that a retry can "succeed" with data lost: the process must exit. Only a call that
/// <see cref="IsRetryable"/> has changed nothing.
/// </summary>
/// <param name="operation">The system call, for example <c>fdatasync</c>.</param>
/// <param name="text">The error in words, as <c>strerror(3)</c> gives it.</param>
public sealed class DiskException(string operation, string path, Errno errno, string text)
    : Exception($"{operation} of {path} failed: {NameOf(errno)} ({text}).")
{
    public string Operation { get; } = operation;

    public Errno Errno { get; } = errno;

    /// <summary>What is at fault.</summary>
    public DiskErrorCause Cause => Errno switch
    {
        Errno.ENOSPC or Errno.EDQUOT => DiskErrorCause.Space,
        Errno.EMFILE or Errno.ENFILE or Errno.ENOMEM or Errno.EAGAIN => DiskErrorCause.Resources,
        Errno.EPERM or Errno.EACCES or Errno.ENOENT or Errno.EEXIST or Errno.EXDEV or Errno.ENOTDIR or Errno.EISDIR or Errno.EINVAL
            or Errno.EBUSY or Errno.ETXTBSY or Errno.EFBIG or Errno.EMLINK or Errno.ENAMETOOLONG or Errno.ENOSYS or Errno.ENOTEMPTY
            or Errno.ELOOP or Errno.EOPNOTSUPP => DiskErrorCause.Folder,
        _ => DiskErrorCause.Disk,
    };

    /// <summary>Whether nothing is broken, and space, descriptors or memory may become available later.</summary>
    public bool IsTransient => Cause is DiskErrorCause.Space or DiskErrorCause.Resources;

    /// <summary>
    /// Whether the call may be retried. A sync never may: unwritten pages can be marked clean, so a retry would "succeed".
    /// </summary>
    public bool IsRetryable => IsTransient && Operation is not ("fdatasync" or "fsync");

    private static string NameOf(Errno errno) => Enum.GetName(errno) ?? $"errno {(int)errno}";
}

/// <summary>Why a call to the disk has failed. It decides whether the node can continue, and which advice it gives when it exits.</summary>
public enum DiskErrorCause
{
    /// <summary>The device or its file system is broken. What the disk holds is not known any more.</summary>
    Disk = 0,

    /// <summary>The disk is out of blocks or inodes, or the user's quota is reached.</summary>
    Space = 1,

    /// <summary>The process or the machine has no descriptor or no memory left.</summary>
    Resources = 2,

    /// <summary>An administrator has to correct something: a path, permissions, files, or a file system that lacks an operation.</summary>
    Folder = 3,
}

/// <summary>The Linux error numbers that a disk call can end with, by the names of <c>errno(3)</c>.</summary>
public enum Errno
{
    EPERM = 1,
    ENOENT = 2,
    EINTR = 4,
    EIO = 5,
    ENXIO = 6,
    EBADF = 9,
    EAGAIN = 11,
    ENOMEM = 12,
    EACCES = 13,
    EBUSY = 16,
    EEXIST = 17,
    EXDEV = 18,
    ENOTDIR = 20,
    EISDIR = 21,
    EINVAL = 22,
    ENFILE = 23,
    EMFILE = 24,
    ETXTBSY = 26,
    EFBIG = 27,
    ENOSPC = 28,
    EROFS = 30,
    EMLINK = 31,
    ENAMETOOLONG = 36,
    ENOSYS = 38,
    ENOTEMPTY = 39,
    ELOOP = 40,
    EOPNOTSUPP = 95,
    EUCLEAN = 117,
    EDQUOT = 122,
}
