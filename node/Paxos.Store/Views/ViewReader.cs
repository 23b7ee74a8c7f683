using Paxos.Primitives;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Values;

namespace Paxos.Store.Views;

/// <summary>
/// Encodes a large response from views (immutable copies of the store): the entries of several range or event scans form one byte stream,
/// split into slices of equal size. A first pass measures the stream and records where each slice starts, so slices can be read in any
/// order and repeatedly. It may run on any thread, but is not thread-safe.
/// </summary>
internal sealed class ViewReader
{
    private readonly IReadOnlyList<Scan> scans;
    private readonly ScanReader[] readers;
    private readonly int sliceBytes;
    private readonly List<SliceStart> sliceStarts = [];
    private readonly List<ScanSize> sizes = [];
    private readonly IEnumerator<bool> measuringPass;

    // For each scan, the cursor of its first entry and the offset after its last.
    private readonly List<(long First, long End)> bounds = [];

    /// <param name="scans">At least one; each with a view in which its revision is readable.</param>
    public ViewReader(IReadOnlyList<(StoreView View, Scan Scan)> scans, int sliceBytes)
    {
        this.scans = [.. scans.Select(pair => pair.Scan)];
        this.sliceBytes = sliceBytes;
        readers = [.. scans.Select(pair => CreateReader(pair.View, pair.Scan))];
        SortBytes = readers.Sum(reader => reader.Bytes);
        measuringPass = MeasureStepwise().GetEnumerator();
    }

    /// <summary>The maximum memory that sorting needs, in bytes.</summary>
    public long SortBytes { get; }

    /// <summary>Continues measuring.</summary>
    /// <param name="steps">How many keys or changes it may visit.</param>
    /// <returns>The size of each scan; empty until all are measured.</returns>
    public IReadOnlyList<ScanSize> Measure(int steps)
    {
        while (steps-- > 0 && measuringPass.MoveNext())
        {
        }

        return sizes.Count == scans.Count ? sizes : [];
    }

    /// <summary>The encoded <see cref="SliceResult"/>, or a <see cref="FailedResult"/> if no such slice has been measured.</summary>
    /// <param name="allocate">Gives memory of a length, with any content; null for a new array.</param>
    public ReadOnlyMemory<byte> ReadSlice(int index, Func<int, Memory<byte>>? allocate = null)
    {
        if (sizes.Count < scans.Count || index >= sliceStarts.Count)
        {
            return OperationResultCodec.Encode(new FailedResult(StoreError.Malformed, $"The view has no slice {index}."));
        }

        var offset = (long)index * sliceBytes;
        var start = sliceStarts[index];
        var length = (int)Math.Min(sliceBytes, bounds[^1].End - offset);
        var encoded = allocate?.Invoke(ViewFields.SliceHeadBytes + length) ?? new byte[ViewFields.SliceHeadBytes + length];
        var writer = new SliceWriter(encoded.Span[ViewFields.SliceHeadBytes..], (int)(start.Offset - offset));
        for (var scan = start.Scan; writer.Position < length; scan++)
        {
            Write(ref writer, scan, scan == start.Scan ? start.Cursor : bounds[scan].First, Math.Min(length, bounds[scan].End - offset));
        }

        // The slice's header holds the overhang: how many bytes of its last entry follow in later slices.
        ViewFields.WriteSliceHead(encoded.Span, overhang: writer.Position - length);
        return encoded;
    }

    private static ScanReader CreateReader(StoreView view, Scan scan) => scan is { Lease: not 0, Source: RangeOperation range }
        ? new LeaseScanReader(view, range, scan.Lease)
        : ScanReader.Create(view, scan);

    private void Write(ref SliceWriter writer, int scan, long cursor, long endPosition)
    {
        if (writer.Position >= endPosition)
        {
            return;
        }

        foreach (var entry in readers[scan].From(cursor))
        {
            if (!entry.IsEmpty)
            {
                EtcdEntries.Write(ref writer, scans[scan], entry);
                if (writer.Position >= endPosition)
                {
                    return;
                }
            }
        }

        Invariant.Check(false, $"a view's scan ends {endPosition - writer.Position} bytes before what was measured");
    }

    // A response that is being streamed can only be aborted. So fail early if a value is known to be missing, or the first is unreadable.
    private static void CheckReadable(in ScanEntry entry, bool isFirst)
    {
        foreach (var value in (ReadOnlySpan<StoredValue>)[entry.Version.Value, entry.Previous.Value])
        {
            // A cold value is not in memory. Reading it throws if it is missing or damaged.
            if (value.Cold is { } cold && (cold.IsMissing || isFirst))
            {
                value.Read();
            }
        }
    }

    private IEnumerable<bool> MeasureStepwise()
    {
        var offset = 0L;
        for (var scan = 0; scan < readers.Length; scan++)
        {
            var scanStart = offset;
            var firstCursor = 0L;
            foreach (var entry in readers[scan].Walk())
            {
                if (!entry.IsEmpty)
                {
                    CheckReadable(entry, isFirst: offset == 0);
                    firstCursor = offset == scanStart ? entry.Cursor : firstCursor;
                    var end = offset + EtcdEntries.SizeOf(scans[scan], entry);
                    while ((long)sliceStarts.Count * sliceBytes < end)
                    {
                        sliceStarts.Add(new SliceStart(scan, entry.Cursor, offset));
                    }

                    offset = end;
                }

                yield return true;
            }

            bounds.Add((firstCursor, offset));
            sizes.Add(new ScanSize(offset - scanStart, readers[scan].More, readers[scan].Count));
        }
    }

    /// <summary>The entry that has the first byte of a slice.</summary>
    private readonly record struct SliceStart(int Scan, long Cursor, long Offset);
}
