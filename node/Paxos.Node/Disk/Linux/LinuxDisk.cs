using Microsoft.Win32.SafeHandles;
using Paxos.Api.Files;
using Paxos.Disk;

namespace Paxos.Node.Disk.Linux;

/// <summary>
/// A folder of a Linux file system. Every return value is checked, and an interrupted call is repeated, except for a sync.
/// </summary>
/// <param name="path">The folder's absolute path; it exists.</param>
/// <param name="folder">A descriptor of the folder, so that a sync after a rename cannot fail for lack of descriptors.</param>
/// <param name="releaser">Frees deleted files in steps. If null, <see cref="DeleteGradually"/> frees them at once.</param>
internal sealed class LinuxDisk(string path, SafeFileHandle? folder = null, SpaceReleaser? releaser = null) : IDisk
{
    private const uint FileMode = 0b110_000_000; // rw for the owner alone: values that users store are in here

    public string Path => path;

    public IReadOnlyList<string> List()
    {
        try
        {
            var names = Directory.GetFiles(path).Select(file => System.IO.Path.GetFileName(file)).ToList();
            names.Sort(string.CompareOrdinal);
            return names;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DiskException("readdir", path, ErrnoOf(failure), failure.Message);
        }
    }

    public IDiskFile Open(string name) => OpenFile(FullPath(name), LibC.ReadWrite);

    public IDiskFile Create(string name) =>
        OpenFile(FullPath(name), LibC.ReadWrite | LibC.CreateIfMissing | LibC.Truncate);

    public void Rename(string from, string to)
    {
        while (LibC.Rename(FullPath(from), FullPath(to)) != 0)
        {
            LibC.ThrowUnlessInterrupted("rename", FullPath(from));
        }
    }

    public void Delete(string name)
    {
        while (LibC.Unlink(FullPath(name)) != 0)
        {
            LibC.ThrowUnlessInterrupted("unlink", FullPath(name));
        }
    }

    public void DeleteGradually(string name)
    {
        // An open descriptor keeps the blocks allocated. If opening fails, the file is deleted at once.
        var descriptor = releaser is null ? -1 : LibC.Open(FullPath(name), LibC.ReadWrite | LibC.CloseOnExec, FileMode);
        var file = descriptor < 0 ? null : new SafeFileHandle(descriptor, ownsHandle: true);
        try
        {
            Delete(name);
        }
        catch
        {
            file?.Dispose();
            throw;
        }

        if (file is not null)
        {
            releaser!.Release(file);
        }
    }

    public void SyncFolder()
    {
        if (folder is null)
        {
            SyncFolder(path);
        }
        else
        {
            Sync(folder, path);
        }
    }

    public long? MeasureFreeBytes()
    {
        try
        {
            return new DriveInfo(path).AvailableFreeSpace;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Makes the entries of the folder <paramref name="folder"/> durable.</summary>
    /// <exception cref="DiskException">The folder cannot be opened or synced.</exception>
    internal static void SyncFolder(string folder)
    {
        using var handle = OpenFolder(folder);
        Sync(handle, folder);
    }

    /// <summary>Opens a folder.</summary>
    /// <exception cref="DiskException">It cannot be opened.</exception>
    internal static SafeFileHandle OpenFolder(string folder) => OpenHandle(folder, LibC.ReadOnly);

    /// <summary>Opens <paramref name="file"/> with the flags of <see cref="LibC"/>, closed on exec.</summary>
    /// <exception cref="DiskException">It cannot be opened.</exception>
    internal static LinuxDiskFile OpenFile(string file, int flags) => new(OpenHandle(file, flags), file);

    private static void Sync(SafeFileHandle handle, string folder)
    {
        if (DiskSync.TrySync(handle, isDataOnly: false) is not 0 and var error)
        {
            throw LibC.Failure("fsync", folder, error);
        }
    }

    private static SafeFileHandle OpenHandle(string file, int flags)
    {
        while (true)
        {
            var descriptor = LibC.Open(file, flags | LibC.CloseOnExec, FileMode);
            if (descriptor >= 0)
            {
                return new SafeFileHandle(descriptor, ownsHandle: true);
            }

            LibC.ThrowUnlessInterrupted("open", file);
        }
    }

    private static Errno ErrnoOf(Exception failure) => failure switch
    {
        UnauthorizedAccessException => Errno.EACCES,
        DirectoryNotFoundException or DriveNotFoundException => Errno.ENOENT,
        _ => (Errno)(failure.HResult & 0xFFFF), // .NET keeps errno there if it has no specific exception type
    };

    private string FullPath(string name) => System.IO.Path.Combine(path, name);
}
