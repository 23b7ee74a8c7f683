using System.Buffers.Binary;
using System.Diagnostics;
using Paxos.Primitives.Encoding;
using Paxos.Store.Work;

namespace Paxos.Store.Codecs;

/// <summary>
/// Encodes and decodes the operations on views, and their results. A view is an immutable copy of the store, from which a large response is
/// streamed in chunks called slices. A survey is a key listing, search or usage report.
/// </summary>
internal static class ViewFields
{
    /// <summary>
    /// The size of a slice's header: the kind, and the overhang (how many bytes of its last entry follow in later slices). It is fixed, so
    /// a slice is written in place.
    /// </summary>
    public const int SliceHeadBytes = 1 + sizeof(int);

    public static void WriteSliceHead(Span<byte> target, int overhang)
    {
        target[0] = (byte)ResultKind.Slice;
        BinaryPrimitives.WriteInt32LittleEndian(target[1..], overhang);
    }

    public static ByteWriter ViewOperation(this ByteWriter writer, ViewOperation operation) => operation switch
    {
        // A read that opens a view only if it is slow or its result exceeds BytesMax.
        BoundedReadOperation it => OperationCodec.Encode(
            it.Read, writer.Kind(ViewOperationKind.BoundedRead).Varint((ulong)it.BytesMax).Varint((ulong)it.SliceBytes)),
        OpenViewOperation { Scans: [{ Lease: not 0 } scan] } it => OperationCodec.Encode(
            scan.Source,
            writer.Kind(ViewOperationKind.OpenLeaseView).Varint((ulong)it.SliceBytes).SignedVarint(scan.Lease).Byte((byte)scan.Field)),
        // A scan is one range or event list to stream. Field is its protobuf field number in etcd's response.
        OpenViewOperation it when it.Scans.Any(scan => scan.LaterChanges > 0) =>
            writer.Kind(ViewOperationKind.OpenViewWithinRevision).OpenView(it)
                .List(it.Scans, static (writer, scan) => writer.Varint((ulong)scan.LaterChanges)),
        OpenViewOperation it => writer.Kind(ViewOperationKind.OpenView).OpenView(it),
        // Continues computing the size of the response.
        MeasureViewOperation it => writer.Kind(ViewOperationKind.MeasureView).Fixed64(it.View),
        ReadSliceOperation it => writer.Kind(ViewOperationKind.ReadSlice).Fixed64(it.View).Varint((ulong)it.Index),
        CloseViewOperation it => writer.Kind(ViewOperationKind.CloseView).Fixed64(it.View),
        SurveyOperation it =>
            writer.Kind(ViewOperationKind.Survey).Byte((byte)it.Kind).Bytes(it.Prefix.Span).Varint((ulong)it.Limit).Bytes(it.From.Span)
                .Varint((ulong)it.Depth).Bytes(it.Text.Span),
        // One key's history between two revisions. IsCut means that the given key is truncated, and is matched as a prefix.
        VersionsOperation it =>
            writer.Kind(ViewOperationKind.Versions).Bytes(it.Key.Span).Boolean(it.IsCut).SignedVarint(it.After).SignedVarint(it.Before),
        LeaseSurveyOperation it => writer.Kind(ViewOperationKind.LeaseSurvey).Bytes(it.Prefix.Span).Bytes(it.From.Span)
            .SignedVarint(it.Lease).Varint((ulong)it.Limit),
        // Reads watch events from history that is briefly retained after a compaction.
        RetainedChangesOperation it => OperationCodec.Encode(it.Changes, writer.Kind(ViewOperationKind.RetainedChanges)),
        WeighOperation it => writer.Kind(ViewOperationKind.Weigh).List(it.Writes, static (writer, write) => writer.Bytes(write.Span)),
        _ => throw new UnreachableException($"Unknown operation type: {operation.GetType().Name}."),
    };

    /// <param name="readInner">Reads a nested operation, which must not be a view operation.</param>
    public static ViewOperation ViewOperation(this ref ByteReader reader, ItemReader<Operation> readInner)
    {
        switch ((ViewOperationKind)reader.Byte())
        {
            case ViewOperationKind.BoundedRead:
                var bytesMax = reader.NonNegativeInt();
                var sliceBytes = reader.NonNegativeInt();
                return new BoundedReadOperation(readInner(ref reader), bytesMax, sliceBytes);
            case ViewOperationKind.OpenView:
                return ReadOpenView(ref reader, readInner);
            case ViewOperationKind.OpenViewWithinRevision:
                var open = ReadOpenView(ref reader, readInner);
                var changes = reader.List(static (ref reader) => reader.NonNegativeInt());
                return changes.Count == open.Scans.Count
                    ? open with { Scans = [.. open.Scans.Zip(changes, (scan, count) => scan with { LaterChanges = count })] }
                    : throw new EncodingException($"A view with {open.Scans.Count} scans has {changes.Count} numbers of changes.");
            case ViewOperationKind.MeasureView:
                return new MeasureViewOperation(reader.Fixed64());
            case ViewOperationKind.ReadSlice:
                return new ReadSliceOperation(reader.Fixed64(), reader.NonNegativeInt());
            case ViewOperationKind.CloseView:
                return new CloseViewOperation(reader.Fixed64());
            case ViewOperationKind.Survey:
                var survey = new SurveyOperation(ByteReader.Known((SurveyKind)reader.Byte()), reader.Bytes(), reader.NonNegativeInt());
                return survey with { From = reader.Bytes(), Depth = reader.NonNegativeInt(), Text = reader.Bytes() };
            case ViewOperationKind.Versions:
                return new VersionsOperation(reader.Bytes(), reader.Boolean(), reader.SignedVarint(), reader.SignedVarint());
            case ViewOperationKind.LeaseSurvey:
                return new LeaseSurveyOperation(reader.Bytes(), reader.Bytes(), reader.SignedVarint(), reader.NonNegativeInt());
            case ViewOperationKind.RetainedChanges:
                return new RetainedChangesOperation(
                    readInner(ref reader) as ChangesOperation ?? throw new EncodingException("Only changes are retained."));
            case ViewOperationKind.Weigh:
                return new WeighOperation(reader.List(static (ref reader) => reader.Bytes()));
            case ViewOperationKind.OpenLeaseView:
                return ReadOpenLeaseView(ref reader, readInner);
            case var kind:
                throw new UnsupportedFormatException($"The kind of a view's operation must be 1 to 12. It is {kind:D}.");
        }
    }

    public static ByteWriter ScanSizes(this ByteWriter writer, IReadOnlyList<ScanSize> sizes) =>
        writer.List(sizes, static (writer, size) => writer.SignedVarint(size.Bytes).Boolean(size.More).SignedVarint(size.Count));

    public static IReadOnlyList<ScanSize> ScanSizes(this ref ByteReader reader) =>
        reader.List(static (ref reader) => new ScanSize(reader.SignedVarint(), reader.Boolean(), reader.SignedVarint()));

    public static ByteWriter WeightsResult(this ByteWriter writer, WeightsResult result) =>
        writer.List(result.Visits, static (writer, visits) => writer.Varint((ulong)visits)).Varint((ulong)result.Totals.Keys)
            .Varint((ulong)result.Totals.KeyBytesMax).Varint((ulong)result.Totals.EntryBytesMax).Boolean(result.Totals.HasColdValues);

    public static WeightsResult WeightsResult(this ref ByteReader reader) => new(
        reader.List(static (ref reader) => (long)reader.NonNegativeInt()),
        new(reader.NonNegativeInt(), reader.NonNegativeInt(), reader.NonNegativeInt(), reader.Boolean()));

    private static ByteWriter OpenView(this ByteWriter writer, OpenViewOperation open) => writer.Varint((ulong)open.SliceBytes)
        .List(open.Scans, static (writer, scan) => OperationCodec.Encode(scan.Source, writer).Byte((byte)scan.Field));

    private static OpenViewOperation ReadOpenView(ref ByteReader reader, ItemReader<Operation> readInner)
    {
        var sliceBytes = reader.NonNegativeInt();
        return new OpenViewOperation(reader.List((ref reader) => new Scan(readInner(ref reader), reader.Byte())), sliceBytes);
    }

    private static OpenViewOperation ReadOpenLeaseView(ref ByteReader reader, ItemReader<Operation> readInner)
    {
        var sliceBytes = reader.NonNegativeInt();
        var lease = reader.SignedVarint();
        var field = reader.Byte();
        return lease != 0 && readInner(ref reader) is RangeOperation range
            ? new OpenViewOperation([new Scan(range, field) { Lease = lease }], sliceBytes)
            : throw new EncodingException("The view of a lease needs the lease's id and a range.");
    }

    private static int NonNegativeInt(this ref ByteReader reader) => reader.Varint() is var number && number <= int.MaxValue
        ? (int)number
        : throw new EncodingException($"A size or an index must be at most {int.MaxValue}. It is {number}.");
}
