using System.Diagnostics;
using Paxos.Primitives.Encoding;
using Paxos.Store.Work;
using static Paxos.Primitives.Encoding.ByteReader;

namespace Paxos.Store.Codecs;

/// <summary>
/// The binary encoding of an <see cref="OperationResult"/> in frames and in the responses that sessions keep: one byte for the kind, then
/// the fields in their order. A view is an immutable copy of the store, from which a large response is streamed in chunks called slices. A
/// slice's overhang is the number of bytes of its last entry that follow in later slices. A survey is a key listing, search or usage
/// report.
/// </summary>
public static class OperationResultCodec
{
    /// <summary>The bytes of <paramref name="result"/>.</summary>
    public static ReadOnlyMemory<byte> Encode(OperationResult result) => Encode(result, new ByteWriter { Gathers = true }).Finish();

    /// <summary>Writes <paramref name="result"/>.</summary>
    public static ByteWriter Encode(OperationResult result, ByteWriter writer) => result switch
    {
        WrittenResult { Previous: { } previous } it =>
            writer.Kind(ResultKind.WrittenWithPrevious).SignedVarint(it.Revision).Bytes(it.Key.Span).KeyValue(previous),
        WrittenResult it => writer.Kind(ResultKind.Written).SignedVarint(it.Revision).Bytes(it.Key.Span),
        DeletedResult { Previous.Count: > 0 } it =>
            writer.Kind(ResultKind.DeletedWithPrevious).SignedVarint(it.Revision).SignedVarint(it.Deleted).KeyValues(it.Previous),
        DeletedResult it => writer.Kind(ResultKind.Deleted).SignedVarint(it.Revision).SignedVarint(it.Deleted),
        CompareAndSetResult it =>
            writer.Kind(ResultKind.CompareAndSet).Boolean(it.Succeeded).SignedVarint(it.Revision).OptionalKeyValue(it.Current),
        CompactedResult it => writer.Kind(ResultKind.Compacted).SignedVarint(it.Revision),
        RangeResult it =>
            writer.Kind(ResultKind.Range).SignedVarint(it.Revision).Boolean(it.More).SignedVarint(it.Count).KeyValues(it.KeyValues),
        FailedResult it => writer.Kind(ResultKind.Failed).Byte((byte)it.Error).Text(it.Message),
        TransactionResult it => writer.Kind(ResultKind.Transaction).Boolean(it.Succeeded).SignedVarint(it.Revision).Boolean(it.IsTruncated)
            .List(it.Results, static (writer, result) => Encode(result, writer)),
        LeaseResult it => writer.Kind(ResultKind.Lease).SignedVarint(it.Revision).SignedVarint(it.Lease).SignedVarint(it.TimeToLiveSeconds),
        RevokedResult it => writer.Kind(ResultKind.Revoked).SignedVarint(it.Revision),
        TimeToLiveResult it => writer.Kind(ResultKind.TimeToLive).SignedVarint(it.Revision).SignedVarint(it.Lease)
            .SignedVarint(it.RemainingSeconds).SignedVarint(it.GrantedSeconds)
            .List(it.Keys, static (writer, key) => writer.Bytes(key.Span)),
        LeasesResult it =>
            writer.Kind(ResultKind.Leases).SignedVarint(it.Revision).List(it.Leases, static (writer, lease) => writer.SignedVarint(lease)),
        AlarmResult it => writer.Kind(ResultKind.Alarm).SignedVarint(it.Revision).Alarms(it.Alarms),
        // Watch events. AccessVersion is the version of users and roles; 0 while authentication is disabled.
        ChangesResult { AccessVersion: 0 } it => EncodeChanges(it, writer.Kind(ResultKind.Changes)),
        ChangesResult it => EncodeChanges(it, writer.Kind(ResultKind.ChangesWithAccessVersion)).SignedVarint(it.AccessVersion),
        AccessResult it => writer.Kind(ResultKind.Access).AccessResult(it),
        HashResult it =>
            writer.Kind(ResultKind.Hash).SignedVarint(it.Revision).SignedVarint(it.HashRevision).SignedVarint(it.CompactRevision)
                .Fixed32(it.Hash),
        StatisticsResult { SeparatedBytes: 0 } it => EncodeStatistics(it, writer.Kind(ResultKind.Statistics)),
        StatisticsResult it => EncodeStatistics(it, writer.Kind(ResultKind.StatisticsWithSeparatedBytes).SignedVarint(it.SeparatedBytes)),
        ViewResult it => EncodeView(it, writer.Kind(ResultKind.View)),
        OutlineResult it => Encode(it.Outline, writer.Kind(ResultKind.Outline)),
        SliceResult it => writer.Kind(ResultKind.Slice).Fixed32((uint)it.Overhang).Raw(it.Bytes.Span),
        QuotasResult it => writer.Kind(ResultKind.Quotas).QuotasResult(it),
        SurveyResult it => writer.Kind(ResultKind.Survey).SurveyResult(it),
        VersionsResult it => writer.Kind(ResultKind.Versions).VersionsResult(it),
        LeaseSurveyResult it => writer.Kind(ResultKind.LeaseSurvey).LeaseSurveyResult(it),
        WeightsResult it => writer.Kind(ResultKind.Weights).WeightsResult(it),
        ReplicaResult it when it.Version > ClusterVersion.Initial =>
            EncodeReplica(it, it.Version.Write(writer.Kind(ResultKind.ReplicaAtVersion))),
        ReplicaResult it => EncodeReplica(it, writer),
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
        var kind = (ResultKind)reader.Byte();
        return kind switch
        {
            ResultKind.Written => new WrittenResult(reader.SignedVarint(), reader.Bytes()),
            ResultKind.Deleted => new DeletedResult(reader.SignedVarint(), reader.SignedVarint()),
            ResultKind.CompareAndSet => new CompareAndSetResult(reader.Boolean(), reader.SignedVarint(), reader.OptionalKeyValue()),
            ResultKind.Compacted => new CompactedResult(reader.SignedVarint()),
            ResultKind.Range => DecodeRange(ref reader),
            // Known() rejects an undefined enum value.
            ResultKind.Failed => new FailedResult(Known((StoreError)reader.Byte()), reader.Text()),
            ResultKind.WrittenWithPrevious => new WrittenResult(reader.SignedVarint(), reader.Bytes()) { Previous = reader.KeyValue() },
            ResultKind.DeletedWithPrevious =>
                new DeletedResult(reader.SignedVarint(), reader.SignedVarint()) { Previous = reader.KeyValues() },
            ResultKind.Transaction => DecodeTransaction(ref reader, depth),
            ResultKind.Lease => new LeaseResult(reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint()),
            ResultKind.Revoked => new RevokedResult(reader.SignedVarint()),
            ResultKind.TimeToLive => new TimeToLiveResult(
                reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint(),
                reader.List(static (ref reader) => reader.Bytes())),
            ResultKind.Leases => new LeasesResult(reader.SignedVarint(), reader.List(static (ref reader) => reader.SignedVarint())),
            ResultKind.Alarm => new AlarmResult(reader.SignedVarint(), reader.Alarms()),
            ResultKind.Changes => DecodeChanges(ref reader),
            ResultKind.Hash => new HashResult(reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint(), reader.Fixed32()),
            ResultKind.Statistics => DecodeStatistics(separatedBytes: 0, ref reader),
            ResultKind.StatisticsWithSeparatedBytes => DecodeStatistics(reader.SignedVarint(), ref reader),
            ResultKind.ChangesWithAccessVersion => DecodeChanges(ref reader) with { AccessVersion = reader.SignedVarint() },
            ResultKind.Access => reader.AccessResult(),
            ResultKind.View when depth == 0 => new ViewResult(reader.Fixed64(), reader.SignedVarint(), reader.ScanSizes())
            {
                Outline = reader.Boolean() ? Decode(ref reader, depth + 1) : null,
            },
            ResultKind.Outline when depth == 0 => new OutlineResult(Decode(ref reader, depth + 1)),
            ResultKind.Slice => DecodeSlice(ref reader),
            ResultKind.Quotas => reader.QuotasResult(),
            ResultKind.Survey => reader.SurveyResult(),
            ResultKind.Versions => reader.VersionsResult(),
            ResultKind.LeaseSurvey => reader.LeaseSurveyResult(),
            ResultKind.Weights => reader.WeightsResult(),
            ResultKind.Replica or ResultKind.ReplicaWithSummaries => DecodeReplica(ClusterVersion.Initial, kind, ref reader),
            ResultKind.ReplicaAtVersion => DecodeReplica(ClusterVersion.Read(ref reader), (ResultKind)reader.Byte(), ref reader),
            _ => throw new EncodingException($"A result's kind must be 1 to 31, and 20 and 30 cannot be nested. It is {kind:D}."),
        };
    }

    private static ByteWriter EncodeReplica(ReplicaResult result, ByteWriter writer) => result.Summaries is { } page
        ? writer.Kind(ResultKind.ReplicaWithSummaries).ReplicaResult(result).Summaries(page)
        : writer.Kind(ResultKind.Replica).ReplicaResult(result);

    private static ReplicaResult DecodeReplica(ClusterVersion version, ResultKind kind, ref ByteReader reader) =>
        reader.ReplicaResult(version) with { Summaries = kind == ResultKind.ReplicaWithSummaries ? reader.Summaries() : null };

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
            .List(result.Changes, static (writer, change) => writer.KeyValue(change.Current).OptionalKeyValue(change.Previous));

    private static ByteWriter EncodeStatistics(StatisticsResult result, ByteWriter writer) =>
        writer.SignedVarint(result.Revision).SignedVarint(result.CompactRevision).SignedVarint(result.Keys).SignedVarint(result.Bytes)
            .Alarms(result.Alarms);

    private static StatisticsResult DecodeStatistics(long separatedBytes, ref ByteReader reader) =>
        new(reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint(), reader.Alarms())
        {
            SeparatedBytes = separatedBytes,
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
