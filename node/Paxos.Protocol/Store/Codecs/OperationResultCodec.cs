using System.Diagnostics;
using Paxos.Protocol.Encoding;
using static Paxos.Protocol.Encoding.ByteReader;

namespace Paxos.Protocol.Store.Codecs;

/// <summary>
/// The binary encoding of an <see cref="OperationResult"/> in frames and in the responses that sessions keep: one byte for the kind, then
/// the fields in their order. A view is an immutable copy of the store, from which a large response is streamed in chunks called slices. A
/// slice's overhang is the number of bytes of its last entry that follow in later slices. A survey is a key listing, search or usage
/// report.
/// </summary>
public static class OperationResultCodec
{
    /// <summary>The bytes of <paramref name="result"/>.</summary>
    public static ReadOnlyMemory<byte> Encode(OperationResult result) => Encode(result, new ByteWriter()).Finish();

    /// <summary>Writes <paramref name="result"/>.</summary>
    public static ByteWriter Encode(OperationResult result, ByteWriter writer) => result switch
    {
        WrittenResult { Previous: { } previous } it =>
            writer.Byte(7).SignedVarint(it.Revision).Bytes(it.Key.Span).KeyValue(previous),
        WrittenResult it => writer.Byte(1).SignedVarint(it.Revision).Bytes(it.Key.Span),
        DeletedResult { Previous.Count: > 0 } it =>
            writer.Byte(8).SignedVarint(it.Revision).SignedVarint(it.Deleted).KeyValues(it.Previous),
        DeletedResult it => writer.Byte(2).SignedVarint(it.Revision).SignedVarint(it.Deleted),
        CompareAndSetResult it => writer.Byte(3).Boolean(it.Succeeded).SignedVarint(it.Revision).OptionalKeyValue(it.Current),
        CompactedResult it => writer.Byte(4).SignedVarint(it.Revision),
        RangeResult it =>
            writer.Byte(5).SignedVarint(it.Revision).Boolean(it.More).SignedVarint(it.Count).KeyValues(it.KeyValues),
        FailedResult it => writer.Byte(6).Byte((byte)it.Error).Text(it.Message),
        TransactionResult it => writer.Byte(9).Boolean(it.Succeeded).SignedVarint(it.Revision).Boolean(it.IsTruncated)
            .List(it.Results, static (writer, result) => Encode(result, writer)),
        LeaseResult it => writer.Byte(10).SignedVarint(it.Revision).SignedVarint(it.Lease).SignedVarint(it.TimeToLiveSeconds),
        RevokedResult it => writer.Byte(11).SignedVarint(it.Revision),
        TimeToLiveResult it => writer.Byte(12).SignedVarint(it.Revision).SignedVarint(it.Lease)
            .SignedVarint(it.RemainingSeconds).SignedVarint(it.GrantedSeconds)
            .List(it.Keys, static (writer, key) => writer.Bytes(key.Span)),
        LeasesResult it =>
            writer.Byte(13).SignedVarint(it.Revision).List(it.Leases, static (writer, lease) => writer.SignedVarint(lease)),
        AlarmResult it => writer.Byte(14).SignedVarint(it.Revision).Alarms(it.Alarms),
        // Watch events. AccessVersion is the version of users and roles; 0 while authentication is disabled.
        ChangesResult { AccessVersion: 0 } it => EncodeChanges(it, writer.Byte(15)),
        ChangesResult it => EncodeChanges(it, writer.Byte(18)).SignedVarint(it.AccessVersion),
        AccessResult it => writer.Byte(19).AccessResult(it),
        HashResult it => writer.Byte(16).SignedVarint(it.Revision).SignedVarint(it.HashRevision).SignedVarint(it.CompactRevision)
            .Fixed32(it.Hash),
        // ApartBytes is the size of the large values that are stored separately, in value files.
        StatisticsResult it => (it.ApartBytes == 0 ? writer.Byte(17) : writer.Byte(25).SignedVarint(it.ApartBytes))
            .SignedVarint(it.Revision).SignedVarint(it.CompactRevision).SignedVarint(it.Keys).SignedVarint(it.Bytes).Alarms(it.Alarms),
        ViewResult it => EncodeView(it, writer.Byte(20)),
        SliceResult it => writer.Byte(ViewFields.SliceKind).Fixed32((uint)it.Overhang).Raw(it.Bytes.Span),
        QuotasResult it => writer.Byte(22).QuotasResult(it),
        SurveyResult it => writer.Byte(23).SurveyResult(it),
        VersionsResult it => writer.Byte(24).VersionsResult(it),
        ReplicaResult it => writer.Byte(26).ReplicaResult(it),
        _ => throw new UnreachableException($"Unknown result type: {result.GetType().Name}."),
    };

    /// <summary>
    /// Reads what <see cref="Encode(OperationResult, ByteWriter)"/> wrote, all of <paramref name="source"/>; keys and values are slices of
    /// it.
    /// </summary>
    /// <exception cref="EncodingException">The bytes are not a result.</exception>
    public static OperationResult Decode(ReadOnlyMemory<byte> source)
    {
        var reader = new ByteReader(source);
        var result = Decode(ref reader, depth: 0);
        reader.ExpectEnd();
        return result;
    }

    private static OperationResult Decode(ref ByteReader reader, int depth)
    {
        var kind = reader.Byte();
        return kind switch
        {
            1 => new WrittenResult(reader.SignedVarint(), reader.Bytes()),
            2 => new DeletedResult(reader.SignedVarint(), reader.SignedVarint()),
            3 => new CompareAndSetResult(reader.Boolean(), reader.SignedVarint(), reader.OptionalKeyValue()),
            4 => new CompactedResult(reader.SignedVarint()),
            5 => DecodeRange(ref reader),
            // Known() rejects an undefined enum value.
            6 => new FailedResult(Known((StoreError)reader.Byte()), reader.Text()),
            7 => new WrittenResult(reader.SignedVarint(), reader.Bytes()) { Previous = reader.KeyValue() },
            8 => new DeletedResult(reader.SignedVarint(), reader.SignedVarint()) { Previous = reader.KeyValues() },
            9 => DecodeTransaction(ref reader, depth),
            10 => new LeaseResult(reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint()),
            11 => new RevokedResult(reader.SignedVarint()),
            12 => new TimeToLiveResult(
                reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint(),
                reader.List(static (ref reader) => reader.Bytes())),
            13 => new LeasesResult(reader.SignedVarint(), reader.List(static (ref reader) => reader.SignedVarint())),
            14 => new AlarmResult(reader.SignedVarint(), reader.Alarms()),
            15 => DecodeChanges(ref reader),
            16 => new HashResult(reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint(), reader.Fixed32()),
            17 or 25 => DecodeStatistics(valueFileBytes: kind == 17 ? 0 : reader.SignedVarint(), ref reader),
            18 => DecodeChanges(ref reader) with { AccessVersion = reader.SignedVarint() },
            19 => reader.AccessResult(),
            20 when depth == 0 => new ViewResult(reader.Fixed64(), reader.SignedVarint(), reader.ScanSizes())
            {
                Outline = reader.Boolean() ? Decode(ref reader, depth + 1) : null,
            },
            ViewFields.SliceKind => DecodeSlice(ref reader),
            22 => reader.QuotasResult(),
            23 => reader.SurveyResult(),
            24 => reader.VersionsResult(),
            26 => reader.ReplicaResult(),
            _ => throw new EncodingException($"A result's kind must be 1 to 26, and kind 20 cannot be nested. It is {kind}."),
        };
    }

    // The outline is the read's result without its keys, which follow in slices.
    private static ByteWriter EncodeView(ViewResult result, ByteWriter writer)
    {
        writer.Fixed64(result.View).SignedVarint(result.Revision).ScanSizes(result.Sizes).Boolean(result.Outline is not null);
        return result.Outline is { } outline ? Encode(outline, writer) : writer;
    }

    private static SliceResult DecodeSlice(ref ByteReader reader) => reader.Fixed32() is var overhang && overhang <= int.MaxValue
        ? new SliceResult(reader.Rest(), (int)overhang)
        : throw new EncodingException($"A response chunk's overhang field must be at most {int.MaxValue}. It is {overhang}.");

    private static RangeResult DecodeRange(ref ByteReader reader)
    {
        var revision = reader.SignedVarint();
        var more = reader.Boolean();
        var count = reader.SignedVarint();
        return new RangeResult(revision, reader.KeyValues(), more, count);
    }

    // An encoding that is nested deeper than any valid transaction would exhaust the stack.
    private static TransactionResult DecodeTransaction(ref ByteReader reader, int depth)
    {
        if (depth > StoreLimits.TransactionDepthMax)
        {
            throw new EncodingException($"Transactions are nested at most {StoreLimits.TransactionDepthMax} deep. These are deeper.");
        }

        var succeeded = reader.Boolean();
        var revision = reader.SignedVarint();
        var isTruncated = reader.Boolean();
        var results = reader.List((ref reader) => Decode(ref reader, depth + 1));
        return new TransactionResult(succeeded, revision, results) { IsTruncated = isTruncated };
    }

    // Next and NextOrder are where the watch resumes: a revision, and an event index within it.
    private static ByteWriter EncodeChanges(ChangesResult result, ByteWriter writer) =>
        writer.SignedVarint(result.Revision).SignedVarint(result.Next).Varint((ulong)result.NextOrder)
            .Reserve((int)result.Changes.Sum(change => change.Bytes))
            .List(result.Changes, static (writer, change) => writer.KeyValue(change.Current).OptionalKeyValue(change.Previous));

    private static StatisticsResult DecodeStatistics(long valueFileBytes, ref ByteReader reader) =>
        new(reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint(), reader.Alarms())
        {
            ApartBytes = valueFileBytes,
        };

    private static ChangesResult DecodeChanges(ref ByteReader reader)
    {
        var revision = reader.SignedVarint();
        var next = reader.SignedVarint();
        var nextOrder = reader.Varint();
        var changes = reader.List(static (ref reader) => new Change(reader.KeyValue(), reader.OptionalKeyValue()));
        return nextOrder <= int.MaxValue
            ? new ChangesResult(revision, next, changes) { NextOrder = (int)nextOrder }
            : throw new EncodingException($"An event's index within its revision must be at most {int.MaxValue}. It is {nextOrder}.");
    }
}
