namespace Paxos.Disk;

/// <summary>
/// A flat folder of files: the node's interface to storage. The code above it is deterministic, so the simulator can substitute a disk
/// that loses unsynced blocks, tears sectors and corrupts data.
/// </summary>
/// <remarks>
/// Not safe for several threads at once. Every member throws <see cref="DiskException"/> when the disk fails.
/// </remarks>
public interface IDisk
{
    /// <summary>The folder, for messages.</summary>
    public string Path { get; }

    /// <summary>The names of the files, in ordinal order.</summary>
    public IReadOnlyList<string> List();

    /// <summary>Opens an existing file for reading and writing.</summary>
    public IDiskFile Open(string name);

    /// <summary>Creates an empty file, or empties an existing one, and opens it.</summary>
    public IDiskFile Create(string name);

    /// <summary>Renames a file atomically, replacing any file of the new name.</summary>
    public void Rename(string from, string to);

    public void Delete(string name);

    /// <summary>Unlinks a file now, but may free its space in steps. For files whose space is not needed at once.</summary>
    public void DeleteGradually(string name) => Delete(name);

    /// <summary>Makes every creation, renaming and deletion so far durable.</summary>
    public void SyncFolder();

    /// <summary>The free space of the folder's volume; null if it is not known.</summary>
    public long? MeasureFreeBytes() => null;
}

/// <summary>An open file. Every member throws <see cref="DiskException"/> when the disk fails.</summary>
public interface IDiskFile : IDisposable
{
    /// <summary>The path that it was opened under, for messages.</summary>
    public string Path { get; }

    public long Length { get; }

    /// <summary>Whether <see cref="Allocate"/> has reserved its space. Some file systems take space only when it is written.</summary>
    public bool IsReserved => false;

    /// <summary>Reads from <paramref name="offset"/>; fewer bytes than asked for only where the file ends.</summary>
    /// <returns>Bytes read.</returns>
    public int Read(long offset, Span<byte> buffer);

    /// <summary>
    /// Writes all of <paramref name="bytes"/> at <paramref name="offset"/>; durable only after <see cref="Sync"/>.
    /// </summary>
    public void Write(long offset, ReadOnlySpan<byte> bytes);

    /// <summary>
    /// Makes every write so far durable, and what is needed to read it again. Never called a second time after it
    /// failed.
    /// </summary>
    public void Sync();

    /// <summary>Reserves space for <paramref name="length"/> bytes; what was not written reads as zeroes.</summary>
    public void Allocate(long length);
}

/// <summary>Calls to the disk whose failure need not terminate the process.</summary>
public static class DiskExtensions
{
    /// <summary>Fills <paramref name="bytes"/>; false when the file ends before, or a sector cannot be read.</summary>
    public static bool TryRead(this IDiskFile file, long offset, Span<byte> bytes)
    {
        try
        {
            return file.Read(offset, bytes) == bytes.Length;
        }
        catch (DiskException failure) when (failure.Errno == Errno.EIO)
        {
            return false; // Treated like a checksum mismatch: the bytes count as corrupt, and the node continues.
        }
    }

    /// <summary>
    /// Deletes a file if it exists and the disk can do so now. Otherwise it stays, and is deleted or overwritten later: the handling of one
    /// error must not fail with another. (File systems that copy on write need space for a deletion, too.)
    /// </summary>
    public static void DeleteIfPossible(this IDisk disk, string name, bool isGradual = false)
    {
        try
        {
            Action<string> delete = isGradual ? disk.DeleteGradually : disk.Delete;
            delete(name);
        }
        catch (DiskException failure) when (failure.IsRetryable || failure.Errno == Errno.ENOENT)
        {
        }
    }
}

/// <summary>
/// The unit that everything on disk is aligned to, so that a later write never rewrites a sector of an earlier one.
/// </summary>
internal static class Blocks
{
    /// <summary>
    /// Bytes in a block: at least the sector size of every disk in use, and the page size of the kernel's cache.
    /// </summary>
    public const int Size = 4096;

    /// <summary>The least whole number of blocks that holds <paramref name="bytes"/>, in bytes.</summary>
    public static int RoundUp(int bytes) => (bytes + Size - 1) / Size * Size;

    /// <summary>The largest whole number of blocks within <paramref name="bytes"/>, in bytes.</summary>
    public static long RoundDown(long bytes) => bytes / Size * Size;
}
