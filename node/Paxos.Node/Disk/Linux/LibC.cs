using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Paxos.Disk;

namespace Paxos.Node.Disk.Linux;

/// <summary>The C library's calls that the disk needs.</summary>
/// <remarks>Flag values are those that x86-64 and arm64 share.</remarks>
internal static partial class LibC
{
    public const int ReadOnly = 0;
    public const uint MemoryFileCloseOnExec = 1;

    public const int ReadWrite = 2;

    public const int CreateIfMissing = 0x40;

    public const int Truncate = 0x200;

    /// <summary>A child process does not inherit the descriptor, nor a lock on it.</summary>
    public const int CloseOnExec = 0x80000;

    public const int LockExclusive = 2;
    public const int Unlock = 8;

    /// <summary>Fail with EAGAIN instead of waiting for the lock.</summary>
    public const int LockWithoutWaiting = 4;

    public const int SeekEnd = 2;

    /// <summary>F_SETSIG: selects the signal that is sent when a file lease is broken.</summary>
    public const int SetSignal = 10;

    /// <summary>SIGURG, which a process ignores unless it asks for it.</summary>
    public const int IgnoredSignal = 23;

    /// <summary>F_SETLEASE, followed by its arguments F_WRLCK and F_UNLCK.</summary>
    public const int SetLease = 1024;

    public const int WriteLease = 1;

    public const int NoLease = 2;

    /// <summary>AT_EMPTY_PATH: the call applies to the descriptor itself.</summary>
    public const int EmptyPath = 0x1000;

    /// <summary>The size of <c>struct statx</c>.</summary>
    public const int StatusBytes = 256;

    /// <summary>STATX_NLINK: requests the number of hard links.</summary>
    public const uint StatusLinks = 4;

    public const int StatusLinksOffset = 16;

    /// <summary><c>open(2)</c>: a descriptor, or -1.</summary>
    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Open(string path, int flags, uint mode);

    /// <summary><c>memfd_create(2)</c>: a descriptor, or -1.</summary>
    [LibraryImport("libc", EntryPoint = "memfd_create", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int CreateMemoryFile(string name, uint flags);

    /// <summary><c>pread(2)</c>: bytes read, 0 at the end, or -1.</summary>
    [LibraryImport("libc", EntryPoint = "pread", SetLastError = true)]
    public static partial nint Read(SafeFileHandle file, ref byte buffer, nuint count, long offset);

    /// <summary><c>pwrite(2)</c>: bytes written, or -1.</summary>
    [LibraryImport("libc", EntryPoint = "pwrite", SetLastError = true)]
    public static partial nint Write(SafeFileHandle file, ref byte buffer, nuint count, long offset);

    /// <summary><c>sync_file_range(2)</c>: 0, or -1. A length of 0 reaches to the file's end.</summary>
    [LibraryImport("libc", EntryPoint = "sync_file_range")]
    public static partial int SyncRange(SafeFileHandle file, long offset, long length, uint flags);

    /// <summary><c>fallocate(2)</c>: 0, or -1.</summary>
    [LibraryImport("libc", EntryPoint = "fallocate", SetLastError = true)]
    public static partial int Allocate(SafeFileHandle file, int mode, long offset, long length);

    /// <summary><c>ftruncate(2)</c>: 0, or -1.</summary>
    [LibraryImport("libc", EntryPoint = "ftruncate")]
    public static partial int SetLength(SafeFileHandle file, long length);

    /// <summary><c>statx(2)</c>: 0, or -1.</summary>
    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Status(SafeFileHandle folder, string path, int flags, uint mask, ref byte status);

    /// <summary><c>fcntl(2)</c> with a command that sets a number: 0, or -1.</summary>
    [LibraryImport("libc", EntryPoint = "fcntl")]
    public static partial int Control(SafeFileHandle file, int command, int argument);

    /// <summary><c>lseek(2)</c>: the new position, or -1.</summary>
    [LibraryImport("libc", EntryPoint = "lseek", SetLastError = true)]
    public static partial long Seek(SafeFileHandle file, long offset, int whence);

    /// <summary><c>rename(2)</c>: 0, or -1.</summary>
    [LibraryImport("libc", EntryPoint = "rename", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Rename(string from, string to);

    /// <summary><c>unlink(2)</c>: 0, or -1.</summary>
    [LibraryImport("libc", EntryPoint = "unlink", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int Unlink(string path);

    /// <summary><c>mkdir(2)</c>: 0, or -1.</summary>
    [LibraryImport("libc", EntryPoint = "mkdir", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    public static partial int MakeFolder(string path, uint mode);

    /// <summary><c>flock(2)</c>: 0, or -1.</summary>
    [LibraryImport("libc", EntryPoint = "flock", SetLastError = true)]
    public static partial int Lock(SafeFileHandle file, int operation);

    /// <summary><c>_exit(2)</c>: terminates the process without running anything else of it.</summary>
    [LibraryImport("libc", EntryPoint = "_exit")]
    public static partial void Exit(int status);

    /// <summary>Swaps two names atomically; false if the system or the file system cannot, or for any other failure.</summary>
    public static bool TryExchange(string one, string other)
    {
        const int WorkingFolder = -100;
        const uint Exchange = 2;
        try
        {
            return RenameAt(WorkingFolder, one, WorkingFolder, other, Exchange) == 0;
        }
        catch (EntryPointNotFoundException)
        {
            // Older versions of musl lack the call.
            return false;
        }
    }

    /// <summary>The exception for the call that just failed on this thread.</summary>
    public static DiskException Failure(string operation, string path) => Failure(operation, path, Marshal.GetLastPInvokeError());

    public static DiskException Failure(string operation, string path, int number) =>
        new(operation, path, (Errno)number, Marshal.GetPInvokeErrorMessage(number));

    /// <summary>Throws for the call that just failed on this thread, unless a signal interrupted it before it did anything.</summary>
    public static void ThrowUnlessInterrupted(string operation, string path)
    {
        if (Marshal.GetLastPInvokeError() != (int)Errno.EINTR)
        {
            throw Failure(operation, path);
        }
    }

    [LibraryImport("libc", EntryPoint = "renameat2", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int RenameAt(int fromFolder, string from, int toFolder, string to, uint flags);
}
