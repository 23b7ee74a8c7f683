using System.Collections.Concurrent;
using System.Globalization;
using Paxos.Store.Values;

namespace Paxos.Disk.Storage;

/// <summary>
/// A learner's value files, which store large values outside the index (key-value separation). Each stays open, so that a read is one
/// system call and the next sync reports a failed write. On a disk failure, reads return false and other calls throw
/// <see cref="DiskException"/>.
/// </summary>
public sealed class ValueFolder : IValueFiles, IDisposable
{
    private const string Prefix = "values-";
    private const int BufferBytes = 1 << 20;

    // Below this much free space, a deleted file is freed at once, not gradually, so that writes are not refused for lack of space.
    private const long GradualFreeBytesMin = 2L << 30;

    private readonly IDisk disk;
    private readonly ConcurrentDictionary<long, IDiskFile> files = new();
    private readonly Lock writeLock = new();
    private readonly HashSet<long> unsyncedFiles = [];
    private byte[]? buffer;

    /// <param name="disk">Several threads must be able to read its files at once.</param>
    /// <param name="wanted">The files to open; null for all. They can be read even after another object has deleted them.</param>
    public ValueFolder(IDisk disk, IReadOnlySet<long>? wanted = null)
    {
        this.disk = disk;
        try
        {
            foreach (var name in disk.List().Where(name => name.StartsWith(Prefix, StringComparison.Ordinal)))
            {
                if (long.TryParse(name.AsSpan(Prefix.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                    && name == NameOf(number) && number is > 0 and < 1L << 34 && wanted?.Contains(number) != false)
                {
                    files[number] = disk.Open(name);
                }
            }

            Found = [.. files.Select(file => (file.Key, file.Value.Length)).Order()];
        }
        catch (DiskException)
        {
            Dispose();
            throw;
        }
    }

    /// <summary>The number and size of each file that existed when the folder was opened.</summary>
    public IReadOnlyList<(long File, long Bytes)> Found { get; }

    public static string NameOf(long file) => $"{Prefix}{file.ToString("D20", CultureInfo.InvariantCulture)}";

    /// <summary>Reads a value. Its address packs a file number and an offset, which <c>ValuePlace</c> extracts.</summary>
    public bool TryRead(long address, Span<byte> value)
    {
        try
        {
            return files.TryGetValue(ValuePlace.FileOf(address), out var file) && file.TryRead(ValuePlace.OffsetOf(address), value);
        }
        catch (Exception failure) when (failure is DiskException or ObjectDisposedException)
        {
            // ObjectDisposedException means that the file was deleted meanwhile.
            return false;
        }
    }

    /// <summary>
    /// Writes values consecutively from an address. Returns an empty string on success, or the message of a retryable error.
    /// </summary>
    public string Write(long address, IReadOnlyList<ReadOnlyMemory<byte>> values)
    {
        lock (writeLock)
        {
            try
            {
                var number = ValuePlace.FileOf(address);
                var file = files.GetOrAdd(number, _ => disk.Create(NameOf(number)));
                unsyncedFiles.Add(number);
                Write(file, ValuePlace.OffsetOf(address), values);
                return string.Empty;
            }
            catch (DiskException failure) when (failure.IsRetryable)
            {
                return failure.Message;
            }
        }
    }

    public void Sync()
    {
        lock (writeLock)
        {
            foreach (var number in unsyncedFiles)
            {
                files[number].Sync();
            }

            unsyncedFiles.Clear();
            disk.SyncFolder();
        }
    }

    public void Delete(long file)
    {
        lock (writeLock)
        {
            unsyncedFiles.Remove(file);
            if (files.TryRemove(file, out var openFile))
            {
                openFile.Dispose();
                disk.DeleteIfPossible(NameOf(file), isGradual: MeasureFreeBytes() is not < GradualFreeBytesMin);
            }
        }
    }

    public long? MeasureFreeBytes() => disk.MeasureFreeBytes();

    public void Dispose()
    {
        foreach (var file in files.Values)
        {
            file.Dispose();
        }
    }

    private void Write(IDiskFile file, long offset, IReadOnlyList<ReadOnlyMemory<byte>> values)
    {
        buffer ??= new byte[BufferBytes];
        var filled = 0;
        foreach (var value in values)
        {
            for (var rest = value; !rest.IsEmpty;)
            {
                var count = Math.Min(rest.Length, BufferBytes - filled);
                rest[..count].CopyTo(buffer.AsMemory(filled));
                rest = rest[count..];
                filled += count;
                if (filled == BufferBytes)
                {
                    file.Write(offset, buffer);
                    offset += BufferBytes;
                    filled = 0;
                }
            }
        }

        file.Write(offset, buffer.AsSpan(0, filled));
    }
}
