using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Paxos.Api.Files;
using Paxos.Disk;

namespace Paxos.Node.Disk.Linux;

/// <summary>An open file of a Linux file system.</summary>
/// <param name="handle">The descriptor, owned by this object.</param>
/// <param name="path">The path that it was opened under.</param>
internal sealed class LinuxDiskFile(SafeFileHandle handle, string path) : IDiskFile
{
    private const uint SyncFileRangeWrite = 2;

    /// <summary>
    /// Writeback is started after this many bytes. Otherwise the kernel would accumulate a snapshot, or half a minute of a learner's log,
    /// and an acceptor's sync on the same device would wait behind all of it.
    /// </summary>
    private const int DirtyBytesMax = 1 << 20;

    private long dirtyBytes;

    public string Path => path;

    public bool IsReserved { get; private set; }

    public long Length
    {
        get
        {
            var length = LibC.Seek(handle, 0, LibC.SeekEnd);
            return length >= 0 ? length : throw LibC.Failure("lseek", path);
        }
    }

    public int Read(long offset, Span<byte> buffer)
    {
        var done = 0;
        while (done < buffer.Length)
        {
            var rest = buffer[done..];
            var count = LibC.Read(handle, ref MemoryMarshal.GetReference(rest), (nuint)rest.Length, offset + done);
            if (count == 0)
            {
                break;
            }

            if (count < 0)
            {
                LibC.ThrowUnlessInterrupted("pread", path);
                continue;
            }

            done += (int)count;
        }

        return done;
    }

    public void Write(long offset, ReadOnlySpan<byte> bytes)
    {
        var done = 0;
        while (done < bytes.Length)
        {
            var rest = bytes[done..];
            var count = LibC.Write(handle, ref MemoryMarshal.GetReference(rest), (nuint)rest.Length, offset + done);
            if (count < 0)
            {
                LibC.ThrowUnlessInterrupted("pwrite", path);
                continue;
            }

            if (count == 0)
            {
                throw new DiskException("pwrite", path, Errno.EIO, "no byte was written");
            }

            done += (int)count;
        }

        dirtyBytes += done;
        if (dirtyBytes >= DirtyBytesMax)
        {
            // Only a hint. It does not wait for the result, so a failed write is still reported by the next sync.
            dirtyBytes = 0;
            _ = LibC.SyncRange(handle, offset: 0, length: 0, SyncFileRangeWrite);
        }
    }

    public void Sync()
    {
        dirtyBytes = 0;
        if (DiskSync.TrySync(handle, isDataOnly: true) is not 0 and var error)
        {
            throw LibC.Failure("fdatasync", path, error);
        }
    }

    public void Allocate(long length)
    {
        while (LibC.Allocate(handle, 0, 0, length) != 0)
        {
            var failure = LibC.Failure("fallocate", path);
            if (failure.Errno is Errno.EOPNOTSUPP or Errno.ENOSYS)
            {
                // Without fallocate, writing the last byte sets the file's length; blocks are then allocated as they are written.
                Write(length - 1, [0]);
                return;
            }

            if (failure.Errno != Errno.EINTR)
            {
                throw failure;
            }
        }

        IsReserved = true;
    }

    /// <summary>Takes the exclusive lock on the file, for as long as it stays open.</summary>
    /// <returns>Whether it was free.</returns>
    public bool TryLock()
    {
        while (LibC.Lock(handle, LibC.LockExclusive | LibC.LockWithoutWaiting) != 0)
        {
            var failure = LibC.Failure("flock", path);
            if (failure.Errno == Errno.EAGAIN)
            {
                return false;
            }

            if (failure.Errno != Errno.EINTR)
            {
                throw failure;
            }
        }

        return true;
    }

    /// <summary>Unlocks explicitly. Closing is not enough, because a child process shares the lock between fork and exec.</summary>
    public void Unlock()
    {
        if (!handle.IsClosed)
        {
            _ = LibC.Lock(handle, LibC.Unlock);
        }
    }

    public void Dispose() => handle.Dispose();
}
