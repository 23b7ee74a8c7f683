using System.Globalization;
using System.IO.Hashing;

namespace Paxos.Disk.Segments;

/// <summary>
/// A segment file of the journal, opened for reading. Unreadable blocks count as damaged. A group is the batch of records in one group
/// commit.
/// </summary>
public sealed class SegmentFile : IDisposable
{
    private const string Prefix = "segment-";
    private const int ReadChunkBytes = 1024 * 1024;

    private readonly IDiskFile file;
    private readonly byte[] block = new byte[Blocks.Size];

    /// <summary>Opens the segment <paramref name="name"/>.</summary>
    /// <exception cref="DataFolderException">A later version of this program has written it: it is not damaged, and must stay.</exception>
    /// <exception cref="DiskException">It cannot be opened.</exception>
    public SegmentFile(IDisk disk, string name)
    {
        file = disk.Open(name);
        Name = name;
        Length = Blocks.RoundDown(file.Length);
        Header = ReadHeader();
        if (Header?.FormatVersion > SegmentHeader.CurrentFormat)
        {
            file.Dispose();
            throw new DataFolderException(
                $"{file.Path} has format version {Header.FormatVersion}. "
                + $"This program knows versions up to {SegmentHeader.CurrentFormat}. Use the version that wrote it.");
        }
    }

    public string Name { get; }

    /// <summary>Whole blocks in the file, in bytes.</summary>
    public long Length { get; }

    /// <summary>The first intact copy of the header; null when both are damaged.</summary>
    internal SegmentHeader? Header { get; }

    /// <summary>The name of the segment that begins with the group <paramref name="firstSequence"/>.</summary>
    public static string NameOf(ulong firstSequence) =>
        $"{Prefix}{firstSequence.ToString("D20", CultureInfo.InvariantCulture)}";

    /// <summary>Whether a file of the folder is a segment by its name.</summary>
    public static bool IsSegment(string name) => name.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>The intact group header at <paramref name="offset"/> whose group fits in the file, or null.</summary>
    internal GroupHeader? HeaderAt(long offset)
    {
        if (offset + Blocks.Size > Length || !file.TryRead(offset, block))
        {
            return null;
        }

        var header = GroupHeader.Decode(block);
        var belongsToSegment = header is not null && header.Salt == Header!.Salt && offset + header.PaddedLength <= Length;
        return belongsToSegment ? header : null;
    }

    /// <summary>The records of the group at <paramref name="offset"/>, or null when they are damaged.</summary>
    internal IReadOnlyList<ReadOnlyMemory<byte>>? RecordsAt(long offset, GroupHeader header)
    {
        var body = new byte[header.BodyLength];
        return file.TryRead(offset + GroupHeader.Size, body) && XxHash128.HashToUInt128(body) == header.BodyHash
            ? GroupBody.Split(body, header.RecordCount)
            : null;
    }

    /// <summary>
    /// The first group header from <paramref name="offset"/> on whose number lies above the given one.
    /// </summary>
    internal (long Offset, GroupHeader Header)? FindHeader(long offset, ulong above)
    {
        for (; offset + Blocks.Size <= Length; offset += Blocks.Size)
        {
            if (HeaderAt(offset) is { } header && header.Sequence > above)
            {
                return (offset, header);
            }
        }

        return null;
    }

    /// <summary>The position after the last non-zero byte from <paramref name="offset"/> on; that offset itself if all are zero.</summary>
    public long EndOfData(long offset)
    {
        var end = offset;
        foreach (var (start, bytes) in Chunks(offset, Length))
        {
            var last = bytes.Span.LastIndexOfAnyExcept((byte)0);
            end = last >= 0 ? start + last + 1 : end;
        }

        return end;
    }

    /// <summary>
    /// The bytes from <paramref name="start"/> to <paramref name="end"/>; each chunk is valid until the next one.
    /// </summary>
    public IEnumerable<(long Offset, ReadOnlyMemory<byte> Bytes)> Chunks(long start, long end)
    {
        var buffer = new byte[(int)Math.Min(ReadChunkBytes, Math.Max(0, end - start))];
        for (var offset = start; offset < end; offset += buffer.Length)
        {
            var chunk = buffer.AsMemory(0, (int)Math.Min(buffer.Length, end - offset));
            if (!file.TryRead(offset, chunk.Span))
            {
                ReadBlockByBlock(offset, chunk.Span);
            }

            yield return (offset, chunk);
        }
    }

    /// <summary>The underlying file, only for rewriting the last segment in place at startup when there is no space for a copy.</summary>
    public IDiskFile Writable => file;

    public void Dispose() => file.Dispose();

    private SegmentHeader? ReadHeader()
    {
        for (var copy = 0; copy < SegmentHeader.Copies; copy++)
        {
            if (file.TryRead(copy * Blocks.Size, block) && SegmentHeader.Decode(block) is { } header)
            {
                return header;
            }
        }

        return null;
    }

    private void ReadBlockByBlock(long offset, Span<byte> chunk)
    {
        for (var done = 0; done < chunk.Length; done += Blocks.Size)
        {
            var part = chunk.Slice(done, Math.Min(Blocks.Size, chunk.Length - done));
            if (!file.TryRead(offset + done, part))
            {
                part.Clear();
            }
        }
    }
}
