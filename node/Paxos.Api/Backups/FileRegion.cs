using Microsoft.Win32.SafeHandles;

namespace Paxos.Api.Backups;

/// <summary>A bounds-checked region of a file. All offsets and sizes read from the file go through it.</summary>
public readonly record struct FileRegion(SafeFileHandle Handle, long Offset, long Length)
{
    /// <summary>Far larger than any real value; etcd warns of requests above 10 MiB.</summary>
    private const int ReadBytesMax = 128 << 20;

    /// <exception cref="InvalidDataException">The slice is not within this region.</exception>
    public FileRegion Slice(long start, long length) => start >= 0 && length >= 0 && length <= Length - start
        ? new FileRegion(Handle, Offset + start, length)
        : throw new InvalidDataException($"{length} bytes are expected at byte {Offset + start}, but the data ends at {Offset + Length}");

    /// <exception cref="InvalidDataException">The region is too large, or the file has shrunk.</exception>
    public byte[] Read()
    {
        var bytes = Length <= ReadBytesMax
            ? new byte[Length]
            : throw new InvalidDataException($"the entry at byte {Offset} has {Length} bytes, and at most {ReadBytesMax} are allowed");
        for (var done = 0; done < bytes.Length;)
        {
            var read = RandomAccess.Read(Handle, bytes.AsSpan(done), Offset + done);
            done += read > 0 ? read : throw new InvalidDataException("it has shrunk while it was read");
        }

        return bytes;
    }
}
