using System.Globalization;
using System.Text;
using Microsoft.Win32.SafeHandles;
using Paxos.Api.Files;
using Paxos.Disk;

namespace Paxos.Node.Disk.Linux;

/// <summary>The folder with one role's durable state, locked against other processes while it is open.</summary>
internal sealed class DataFolder : IDisposable
{
    private const string LockName = "lock";
    private const uint OwnerOnly = 0b111_000_000;
    private const int ProcessIdBytes = 20;

    private readonly LinuxDiskFile lockFile;
    private readonly SafeFileHandle handle;
    private readonly SpaceReleaser releaser;

    private DataFolder(string path, SafeFileHandle handle, LinuxDiskFile lockFile)
    {
        releaser = new SpaceReleaser(path);
        Disk = new LinuxDisk(path, handle, releaser);
        this.handle = handle;
        this.lockFile = lockFile;
    }

    public LinuxDisk Disk { get; }

    /// <summary>Creates the folder if it is missing, with owner-only permissions, and locks it.</summary>
    /// <exception cref="DataFolderException">
    /// It cannot be created, is not a folder, is full or not writable, or is open in another process.
    /// </exception>
    public static DataFolder Open(string path)
    {
        var folder = Path.GetFullPath(path);
        try
        {
            Create(folder);
            var file = Lock(folder);
            try
            {
                return new DataFolder(folder, LinuxDisk.OpenFolder(folder), file);
            }
            catch
            {
                file.Dispose();
                throw;
            }
        }
        catch (DiskException failure) when (DataFolderException.AppliesTo(failure) || IsReadOnlyOnPurpose(failure, folder))
        {
            throw DataFolderException.FromDiskException(folder, failure);
        }
    }

    /// <summary>Locks an existing folder until the result is disposed.</summary>
    /// <exception cref="DataFolderException">It is open in another process.</exception>
    public static LinuxDiskFile Lock(string folder)
    {
        var file = LinuxDisk.OpenFile(Path.Combine(folder, LockName), LibC.ReadWrite | LibC.CreateIfMissing);
        try
        {
            TakeLock(file, folder);
            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Durably creates a folder, given by its absolute path, and those above it.</summary>
    public static void Create(string folder)
    {
        if (File.Exists(folder))
        {
            throw new DataFolderException($"The data folder {folder} is not a folder.");
        }

        var missing = new Stack<string>();
        for (var path = folder; path is not null && !Directory.Exists(path); path = Path.GetDirectoryName(path))
        {
            missing.Push(path);
        }

        while (missing.TryPop(out var path))
        {
            if (LibC.MakeFolder(path, OwnerOnly) != 0
                && LibC.Failure("mkdir", path) is { Errno: not Errno.EEXIST } failure)
            {
                throw failure;
            }

            // Otherwise a power loss could remove the folder, and with it a promise that others rely on.
            LinuxDisk.SyncFolder(Path.GetDirectoryName(path)!);
        }
    }

    public void Dispose()
    {
        releaser.Dispose();
        handle.Dispose();
        lockFile.Unlock();
        lockFile.Dispose();
    }

    // EROFS is a configuration error if the folder was never used (no lock file) or is deliberately mounted read-only. Otherwise the kernel
    // remounted it after an I/O error, which means that the disk has failed.
    private static bool IsReadOnlyOnPurpose(DiskException failure, string folder) => failure.Errno is Errno.EROFS
        && (!File.Exists(Path.Combine(folder, LockName))
            || MountTable.IsMountedReadOnly(MountTable.Read(), folder));

    private static void TakeLock(LinuxDiskFile file, string folder)
    {
        var text = new byte[ProcessIdBytes];
        if (!file.TryLock())
        {
            var length = file.Read(0, text);
            var holder = Encoding.ASCII.GetString(text, 0, length).Trim();
            throw new DataFolderException(
                $"The data folder {folder} is open in another process{(holder.Length > 0 ? $" (pid {holder})" : "")}.");
        }

        // The width is fixed, so that no digit of an earlier process id remains.
        var line = Environment.ProcessId.ToString(CultureInfo.InvariantCulture).PadRight(ProcessIdBytes - 1) + "\n";
        try
        {
            file.Write(0, Encoding.ASCII.GetBytes(line));
        }
        catch (DiskException failure) when (failure.IsTransient)
        {
            // The lock works without the process id, which is only for the error message above.
        }
    }
}
