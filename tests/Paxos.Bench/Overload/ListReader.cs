using System.Buffers.Binary;

namespace Paxos.Bench.Overload;

/// <summary>
/// Checks the answers of one list as their bytes come, and keeps none: a client that decodes 200 MB would take more of the machine than
/// the servers do.
/// </summary>
internal sealed class ListReader
{
    private const int PrefixBytes = 5;

    // More than any field of an answer has.
    private const int FieldBytesMax = 2 * ListedKeys.ValueBytes;

    private readonly byte[] buffer = new byte[256 << 10];
    private int start;
    private int end;

    /// <summary>How many keys have come, each in its place and with its value.</summary>
    public long Keys { get; private set; }

    /// <summary>The revision in the first header.</summary>
    public long Revision { get; private set; }

    /// <summary>Whether the last call said that there are more keys.</summary>
    public bool HasMore { get; private set; }

    /// <summary>The count that the last call gave.</summary>
    public long Count { get; private set; }

    /// <summary>Reads the messages of one call to their end.</summary>
    /// <param name="isStream">Whether each message wraps a <c>RangeResponse</c>, as those of <c>RangeStream</c> do.</param>
    /// <exception cref="InvalidDataException">They are not the listed keys.</exception>
    public async Task ReadAsync(Stream body, bool isStream, CancellationToken cancellationToken)
    {
        start = 0;
        end = 0;
        HasMore = false;
        Count = 0;
        while (await FillAsync(body, PrefixBytes, cancellationToken))
        {
            long left = BinaryPrimitives.ReadUInt32BigEndian(buffer.AsSpan(start + 1));
            start += PrefixBytes;
            for (var isWrapper = isStream; left > 0; isWrapper = false)
            {
                if (!await FillAsync(body, (int)Math.Min(left, FieldBytesMax), cancellationToken))
                {
                    throw new InvalidDataException($"The answer ends {left} bytes early.");
                }

                var read = ReadField(buffer.AsSpan(start, end - start), isWrapper);
                start = start + read;
                left = left - read;
            }
        }
    }

    private static long ReadNumber(ref ReadOnlySpan<byte> bytes)
    {
        var number = 0L;
        var length = 0;
        do
        {
            number |= (long)(bytes[length] & 0x7F) << (7 * length);
        }
        while (bytes[length++] >= 0x80);
        bytes = bytes[length..];
        return number;
    }

    // These messages have only numbers and fields with a length.
    private static (long Field, long Number) Next(ref ReadOnlySpan<byte> bytes, out ReadOnlySpan<byte> content)
    {
        var tag = ReadNumber(ref bytes);
        var number = ReadNumber(ref bytes);
        var length = (tag & 7) == 2 ? number : 0;
        content = length <= bytes.Length ? bytes[..(int)length] : throw new InvalidDataException($"A field has {length} bytes.");
        bytes = bytes[content.Length..];
        return (tag >> 3, number);
    }

    private int ReadField(ReadOnlySpan<byte> bytes, bool isWrapper)
    {
        var before = bytes.Length;
        if (isWrapper)
        {
            _ = (ReadNumber(ref bytes), ReadNumber(ref bytes));
            return before - bytes.Length;
        }

        switch (Next(ref bytes, out var content))
        {
            case (1, _):
                ReadHeader(content);
                break;
            case (2, _):
                CheckKey(content);
                break;
            case (3, var more):
                HasMore = more != 0;
                break;
            case (4, var count):
                Count = count;
                break;
        }

        return before - bytes.Length;
    }

    private void ReadHeader(ReadOnlySpan<byte> header)
    {
        while (Revision == 0 && !header.IsEmpty)
        {
            Revision = Next(ref header, out _) is (3, var revision) ? revision : 0;
        }
    }

    private void CheckKey(ReadOnlySpan<byte> pair)
    {
        scoped ReadOnlySpan<byte> key = default, value = default;
        while (!pair.IsEmpty)
        {
            var (field, _) = Next(ref pair, out var content);
            key = field == 1 ? content : key;
            value = field == 5 ? content : value;
        }

        Keys += ListedKeys.IsRight(Keys, key, value) ? 1 : throw new InvalidDataException($"Key {Keys} is not what was written.");
    }

    private async ValueTask<bool> FillAsync(Stream body, int bytes, CancellationToken cancellationToken)
    {
        if (end - start < bytes)
        {
            buffer.AsSpan(start..end).CopyTo(buffer);
            (start, end) = (0, end - start);
            end += await body.ReadAtLeastAsync(buffer.AsMemory(end), bytes - end, throwOnEndOfStream: false, cancellationToken);
        }

        return end - start >= bytes;
    }
}
