using Microsoft.Win32.SafeHandles;
using Paxos.Backup.Storage;
using Paxos.Store;
using Paxos.Store.Engine;
using Paxos.Store.Values;

namespace Paxos.Backup.Reading;

/// <summary>
/// Temporary files that hold large values during a replay outside a node. They are unlinked at once, so they disappear however the process
/// exits. Not thread-safe.
/// </summary>
public sealed class ScratchValues : IValueFiles
{
    private const long CacheBytes = 64 << 20;

    private readonly Dictionary<long, SafeFileHandle> files = [];

    /// <summary>The files left by an earlier process: always empty.</summary>
    public IReadOnlyList<(long File, long Bytes)> Found => [];

    /// <summary>Creates storage that moves a store's large values from memory to temporary files.</summary>
    public static ValueSpill CreateSpill() => new(new ValueLog(new ScratchValues(), new ValueLimits().FileBytes), CacheBytes);

    // An address encodes a file number and an offset, which ValuePlace extracts.
    public bool TryRead(long address, Span<byte> value) => WrapIoErrors(
        value, span => RandomAccess.Read(files[ValuePlace.FileOf(address)], span, ValuePlace.OffsetOf(address)) == span.Length);

    // Returns an empty error text, because failures are thrown instead.
    public string Write(long address, IReadOnlyList<ReadOnlyMemory<byte>> values) => WrapIoErrors(values, buffers =>
    {
        RandomAccess.Write(Open(ValuePlace.FileOf(address)), buffers, ValuePlace.OffsetOf(address));
        return string.Empty;
    });

    public void Sync()
    {
    }

    public void Delete(long file)
    {
        files.Remove(file, out var handle);
        handle?.Dispose();
    }

    private static TResult WrapIoErrors<TArgument, TResult>(TArgument argument, Func<TArgument, TResult> call)
        where TArgument : allows ref struct
    {
        try
        {
            return call(argument);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new BackupException(
                $"Large values cannot be stored in {Path.GetTempPath()} while the backup is read: {failure.Message.TrimEnd('.')}. "
                + "Set TMPDIR to a folder with free space for twice the store.",
                failure);
        }
    }

    private SafeFileHandle Open(long file)
    {
        if (!files.TryGetValue(file, out var handle))
        {
            // GetTempFileName creates the file readable only by its owner.
            var path = Path.GetTempFileName();
            files[file] = handle = File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete);
            File.Delete(path);
        }

        return handle;
    }
}
