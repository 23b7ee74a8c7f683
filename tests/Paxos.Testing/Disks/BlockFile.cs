using Paxos.Disk;

namespace Paxos.Testing.Disks;

/// <summary>An open file of a <see cref="BlockDisk"/>.</summary>
internal sealed class BlockFile(BlockDisk disk, string name, BlockInode file) : IDiskFile
{
    /// <inheritdoc/>
    public string Path => $"{disk.Path}/{name}";

    /// <inheritdoc/>
    public long Length => file.Length;

    /// <inheritdoc/>
    public bool IsReserved => disk.Reserves;

    /// <inheritdoc/>
    public int Read(long offset, Span<byte> buffer)
    {
        disk.Strike("pread", name);
        var count = (int)Math.Clamp(file.Length - offset, 0, buffer.Length);
        return file.TryRead(offset, buffer[..count]) ? count : throw disk.Failure("pread", name, Errno.EIO);
    }

    /// <inheritdoc/>
    public void Write(long offset, ReadOnlySpan<byte> bytes)
    {
        var failures = disk.Failed.Count;
        try
        {
            disk.BeginChange("pwrite", name);
        }
        catch (DiskException) when (disk.Failed.Count > failures)
        {
            file.Write(offset, bytes[..(bytes.Length / 2)]);
            throw;
        }

        disk.Grow(file, offset + bytes.Length, "pwrite", name);
        file.Write(offset, bytes);
    }

    /// <inheritdoc/>
    public void Sync() => disk.Sync(file, name);

    /// <inheritdoc/>
    public void Allocate(long length)
    {
        disk.BeginChange("fallocate", name);
        disk.Grow(file, length, "fallocate", name);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
    }
}
