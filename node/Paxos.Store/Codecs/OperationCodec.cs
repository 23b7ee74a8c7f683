using System.Diagnostics;
using Paxos.Primitives.Encoding;
using Paxos.Store.Engine;
using static Paxos.Primitives.Encoding.ByteReader;

namespace Paxos.Store.Codecs;

/// <summary>
/// The binary encoding of an <see cref="Operation"/> in the log and in frames: one byte for the kind, then the fields in their order. A
/// put, a deletion or a range without options has a shorter form. Only the form is checked here; <see cref="OperationRules"/> holds the
/// rules on sizes. Error texts become part of replicated results, so their wording must not change.
/// </summary>
public static class OperationCodec
{
    private const byte CaughtUpMark = 254;
    private const int DoublingsShift = 6;

    /// <summary>The bytes of <paramref name="operation"/>.</summary>
    public static ReadOnlyMemory<byte> Encode(Operation operation) => Encode(operation, new ByteWriter { Gathers = true }).Finish();

    /// <summary>Writes <paramref name="operation"/>.</summary>
    public static ByteWriter Encode(Operation operation, ByteWriter writer) => operation switch
    {
        AppendOperation it => writer.Kind(OperationKind.Append).ImmutableBytes(it.Value),
        PutOperation { Lease: 0, ReturnsPrevious: false, KeepsValue: false, KeepsLease: false } it =>
            writer.Kind(OperationKind.Put).Bytes(it.Key.Span).ImmutableBytes(it.Value),
        PutOperation it => writer.Kind(OperationKind.PutWithOptions).Bytes(it.Key.Span).ImmutableBytes(it.Value).SignedVarint(it.Lease)
            .Options(it.ReturnsPrevious, it.KeepsValue, it.KeepsLease),
        DeleteRangeOperation it =>
            writer.Kind(it.ReturnsPrevious ? OperationKind.DeleteRangeWithPrevious : OperationKind.DeleteRange)
                .Bytes(it.Key.Span).Bytes(it.RangeEnd.Span),
        CompareAndSetOperation it =>
            writer.Kind(OperationKind.CompareAndSet).Bytes(it.Key.Span).ImmutableBytes(it.Value).SignedVarint(it.ExpectedModRevision),
        RangeOperation it => EncodeRange(it, writer),
        TransactionOperation it => writer.Kind(OperationKind.Transaction).List(it.Comparisons, EncodeComparison)
            .List(it.Then, static (writer, operation) => Encode(operation, writer))
            .List(it.Else, static (writer, operation) => Encode(operation, writer)),
        // A read from a view: an immutable copy of the store, used to stream large responses.
        ViewOperation it => writer.Kind(OperationKind.View).ViewOperation(it),
        CalledOperation { Inner: ReplicaOperation inner } it => EncodeReplica(inner, it.Caller, writer),
        CalledOperation it => Encode(it.Inner, writer.Kind(OperationKind.WithCaller).Caller(it.Caller)),
        // A watch's read of events. KnownAccessVersion is the version of users and roles that the watcher last saw.
        ChangesOperation { KnownAccessVersion: 0 } it => EncodeChanges(it, writer.Kind(OperationKind.Changes)),
        ChangesOperation it => EncodeChanges(it, writer.Kind(OperationKind.ChangesWithAccessVersion)).SignedVarint(it.KnownAccessVersion),
        AccessOperation it => writer.Kind(OperationKind.Access).AccessOperation(it),
        CompactOperation it => writer.Kind(OperationKind.Compact).SignedVarint(it.Revision),
        GrantLeaseOperation it => writer.Kind(OperationKind.GrantLease).SignedVarint(it.Lease).SignedVarint(it.TimeToLiveSeconds),
        RenewLeaseOperation it => writer.Kind(OperationKind.RenewLease).SignedVarint(it.Lease),
        RevokeLeaseOperation it => writer.Kind(OperationKind.RevokeLease).SignedVarint(it.Lease),
        TimeToLiveOperation it => writer.Kind(OperationKind.TimeToLive).SignedVarint(it.Lease).Boolean(it.HasKeys),
        LeasesOperation => writer.Kind(OperationKind.Leases),
        AlarmOperation it => writer.Kind(OperationKind.Alarm).Fixed64(it.MemberId).Byte((byte)it.Kind).Boolean(it.IsRaised),
        HashOperation it => writer.Kind(OperationKind.Hash).SignedVarint(it.Revision),
        StatisticsOperation it => writer.Kind(it.OmitsHistory ? OperationKind.StatisticsWithoutHistory : OperationKind.Statistics),
        // Bumps the revision after a restore.
        AdvanceOperation it => writer.Kind(OperationKind.Advance).SignedVarint(it.Revision),
        LoadBackupOperation { Access: { } access } it =>
            EncodeBackup(it, writer.Kind(OperationKind.LoadBackupWithAccess)).BackupAccess(access),
        LoadBackupOperation { SecondsLeft.Count: > 0 } it =>
            EncodeBackup(it, writer.Kind(OperationKind.LoadBackupWithSecondsLeft)).List(it.SecondsLeft, static (writer, seconds) =>
                writer.SignedVarint(seconds)),
        LoadBackupOperation it => EncodeBackup(it, writer.Kind(OperationKind.LoadBackup)),
        SetQuotaOperation it => writer.Kind(OperationKind.SetQuota).Quota(it.Quota),
        QuotasOperation => writer.Kind(OperationKind.Quotas),
        ReplicaOperation it => EncodeReplica(it, caller: null, writer),
        _ => throw new UnreachableException($"Unknown operation type: {operation.GetType().Name}."),
    };

    /// <summary>
    /// Reads what <see cref="Encode(Operation, ByteWriter)"/> wrote, all of <paramref name="source"/>; keys and values are slices of it.
    /// </summary>
    /// <exception cref="EncodingException">The bytes are not an operation.</exception>
    /// <exception cref="UnsupportedFormatException">They may be an operation of a later version.</exception>
    public static Operation Decode(ReadOnlyMemory<byte> source)
    {
        var reader = new ByteReader(source);
        var version = ReadVersion(source, ref reader);
        Caller? caller = null;
        if (HasCaller(source[^reader.Remaining..]))
        {
            reader.Byte();
            caller = reader.Caller();
        }

        var operation = Decode(ref reader, depth: 0, version);
        reader.ExpectEnd();
        return Caller.Wrap(caller, operation);
    }

    /// <summary>Marks an encoded read as sent after the replica had reached its source's revision (rule Y4 in protocol.md).</summary>
    public static ReadOnlyMemory<byte> MarkAsCaughtUp(ReadOnlyMemory<byte> read) => (byte[])[CaughtUpMark, .. read.Span];

    /// <summary>The reverse of <see cref="MarkAsCaughtUp"/>.</summary>
    public static (bool IsCaughtUp, ReadOnlyMemory<byte> Read) Unmark(ReadOnlyMemory<byte> source) =>
        source.Span is [CaughtUpMark, ..] ? (true, source[1..]) : (false, source);

    /// <summary>Whether the bytes begin as those of a <see cref="CalledOperation"/>.</summary>
    public static bool HasCaller(ReadOnlyMemory<byte> source) => source.Span is [(byte)OperationKind.WithCaller, ..];

    /// <summary>Whether the first byte shows that the operation needs no stored value.</summary>
    public static bool ReadsNoValue(ReadOnlyMemory<byte> source) =>
        source.Span is [(byte)OperationKind.Put or (byte)OperationKind.RenewLease, ..];

    /// <summary>Why a learner would stop at these bytes; null if it would not. Operations on keys and leases are not decoded.</summary>
    public static string? FindUnknown(ReadOnlyMemory<byte> source)
    {
        try
        {
            _ = source.Span is [>= (byte)OperationKind.Append and < (byte)OperationKind.WithCaller, ..] ? null : Decode(source);
            return null;
        }
        catch (EncodingException failure)
        {
            return (failure as UnsupportedFormatException)?.Message;
        }
    }

    private static ByteWriter EncodeReplica(ReplicaOperation operation, Caller? caller, ByteWriter writer)
    {
        if (operation.HasFacts)
        {
            ClusterVersion.NumberedFields.Write(writer.Kind(OperationKind.AtVersion));
        }

        if (caller is not null)
        {
            writer.Kind(OperationKind.WithCaller).Caller(caller);
        }

        return writer.Kind(OperationKind.Replica).ReplicaOperation(operation);
    }

    private static ClusterVersion ReadVersion(ReadOnlyMemory<byte> source, ref ByteReader reader)
    {
        if (source.Span is not [(byte)OperationKind.AtVersion, ..])
        {
            return ClusterVersion.Initial;
        }

        reader.Byte();
        return ClusterVersion.Read(ref reader).RequireKnown();
    }

    private static Operation Decode(ref ByteReader reader, int depth) => Decode(ref reader, depth, ClusterVersion.Initial);

    private static Operation Decode(ref ByteReader reader, int depth, ClusterVersion version)
    {
        var kind = (OperationKind)reader.Byte();
        return kind switch
        {
            OperationKind.Append => new AppendOperation(reader.Bytes()),
            OperationKind.Put => new PutOperation(reader.Bytes(), reader.Bytes()),
            OperationKind.DeleteRange => new DeleteRangeOperation(reader.Bytes(), reader.Bytes()),
            OperationKind.CompareAndSet => new CompareAndSetOperation(reader.Bytes(), reader.Bytes(), reader.SignedVarint()),
            OperationKind.Compact => new CompactOperation(reader.SignedVarint()),
            OperationKind.Range => DecodeRange(ref reader),
            OperationKind.PutWithOptions => DecodePutWithOptions(ref reader),
            OperationKind.DeleteRangeWithPrevious => new DeleteRangeOperation(reader.Bytes(), reader.Bytes()) { ReturnsPrevious = true },
            OperationKind.RangeWithOptions => DecodeRangeWithOptions(ref reader),
            OperationKind.Transaction => DecodeTransaction(ref reader, depth),
            OperationKind.GrantLease => DecodeGrant(ref reader),
            OperationKind.RenewLease => new RenewLeaseOperation(reader.SignedVarint()),
            OperationKind.RevokeLease => new RevokeLeaseOperation(reader.SignedVarint()),
            OperationKind.TimeToLive => new TimeToLiveOperation(reader.SignedVarint(), reader.Boolean()),
            OperationKind.Leases => new LeasesOperation(),
            // Known() rejects an undefined enum value.
            OperationKind.Alarm => new AlarmOperation(reader.Fixed64(), Known((AlarmKind)reader.Byte()), reader.Boolean()),
            OperationKind.Changes => DecodeChanges(ref reader),
            OperationKind.Hash => new HashOperation(reader.SignedVarint()),
            OperationKind.Statistics => new StatisticsOperation(),
            OperationKind.Advance => new AdvanceOperation(reader.SignedVarint()),
            OperationKind.LoadBackup => DecodeBackup(ref reader),
            OperationKind.WithCaller => throw new EncodingException("Only the outermost operation may name a caller. An inner one does."),
            OperationKind.ChangesWithAccessVersion => DecodeChanges(ref reader) with { KnownAccessVersion = reader.SignedVarint() },
            OperationKind.Access => reader.AccessOperation(),
            OperationKind.LoadBackupWithAccess => DecodeBackup(ref reader) with { Access = reader.BackupAccess() },
            OperationKind.StatisticsWithoutHistory => new StatisticsOperation(OmitsHistory: true),
            OperationKind.View => depth == 0
                ? reader.ViewOperation(static (ref reader) => Decode(ref reader, depth: 1))
                : throw new EncodingException("Only the outermost operation may be a view's. An inner one is."),
            OperationKind.LoadBackupWithSecondsLeft =>
                DecodeBackup(ref reader) with { SecondsLeft = reader.List(static (ref reader) => reader.SignedVarint()) },
            OperationKind.SetQuota => new SetQuotaOperation(reader.Quota()),
            OperationKind.Quotas => new QuotasOperation(),
            OperationKind.Replica => reader.ReplicaOperation(version),
            _ => throw new UnsupportedFormatException($"An operation's kind must be 1 to 31. It is {kind:D}."),
        };
    }

    private static ByteWriter EncodeBackup(LoadBackupOperation part, ByteWriter writer) => writer.SignedVarint(part.Revision)
        .List(part.Leases, static (writer, lease) => writer.SignedVarint(lease.Lease).SignedVarint(lease.TimeToLiveSeconds))
        .KeyValues(part.Keys).Boolean(part.IsLast);

    private static LoadBackupOperation DecodeBackup(ref ByteReader reader) =>
        new(reader.SignedVarint(), reader.List(DecodeGrant), reader.KeyValues(), reader.Boolean());

    private static GrantLeaseOperation DecodeGrant(ref ByteReader reader) => new(reader.SignedVarint(), reader.SignedVarint());

    private static PutOperation DecodePutWithOptions(ref ByteReader reader)
    {
        var put = new PutOperation(reader.Bytes(), reader.Bytes()) { Lease = reader.SignedVarint() };
        var (returnsPrevious, keepsValue, keepsLease) = reader.Options();
        return put with { ReturnsPrevious = returnsPrevious, KeepsValue = keepsValue, KeepsLease = keepsLease };
    }

    private static ByteWriter EncodeRange(RangeOperation range, ByteWriter writer)
    {
        var isPlain = range is
        {
            MaxModRevision: 0, MinCreateRevision: 0, MaxCreateRevision: 0, SortBy: KeyField.Key,
            IsDescending: false, HasKeysOnly: false, HasCountOnly: false,
        };
        writer.Kind(isPlain ? OperationKind.Range : OperationKind.RangeWithOptions).Bytes(range.Key.Span).Bytes(range.RangeEnd.Span)
            .SignedVarint(range.Limit).SignedVarint(range.Revision).SignedVarint(range.MinModRevision);
        return isPlain
            ? writer
            : writer.SignedVarint(range.MaxModRevision).SignedVarint(range.MinCreateRevision).SignedVarint(range.MaxCreateRevision)
                .Byte((byte)range.SortBy).Options(range.IsDescending, range.HasKeysOnly, range.HasCountOnly);
    }

    private static RangeOperation DecodeRange(ref ByteReader reader) =>
        new(reader.Bytes(), reader.Bytes(), reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint());

    private static RangeOperation DecodeRangeWithOptions(ref ByteReader reader)
    {
        var range = DecodeRange(ref reader) with
        {
            MaxModRevision = reader.SignedVarint(),
            MinCreateRevision = reader.SignedVarint(),
            MaxCreateRevision = reader.SignedVarint(),
            SortBy = Known((KeyField)reader.Byte()),
        };
        var (isDescending, hasKeysOnly, hasCountOnly) = reader.Options();
        return range with { IsDescending = isDescending, HasKeysOnly = hasKeysOnly, HasCountOnly = hasCountOnly };
    }

    // From is the start revision, and FromOrder the number of that revision's events to skip.
    private static ByteWriter EncodeChanges(ChangesOperation changes, ByteWriter writer) =>
        writer.Bytes(changes.Key.Span).Bytes(changes.RangeEnd.Span).SignedVarint(changes.From).SignedVarint(changes.FromOrder)
            .Options(changes.ReturnsPrevious, changes.SkipsPuts, changes.SkipsDeletions, changes.SizeDoublings);

    private static ChangesOperation DecodeChanges(ref ByteReader reader)
    {
        var changes = new ChangesOperation(reader.Bytes(), reader.Bytes(), reader.SignedVarint())
        {
            FromOrder = (int)Math.Clamp(reader.SignedVarint(), int.MinValue, int.MaxValue),
        };
        var options = reader.Byte();
        var (returnsPrevious, skipsPuts, skipsDeletions) = ToFlags(options & ((1 << DoublingsShift) - 1));
        return changes with
        {
            ReturnsPrevious = returnsPrevious,
            SkipsPuts = skipsPuts,
            SkipsDeletions = skipsDeletions,
            SizeDoublings = options >> DoublingsShift,
        };
    }

    private static ByteWriter EncodeComparison(ByteWriter writer, Comparison comparison) =>
        writer.Bytes(comparison.Key.Span).Bytes(comparison.RangeEnd.Span).Byte((byte)comparison.Field).Byte((byte)comparison.Relation)
            .SignedVarint(comparison.Number).Bytes(comparison.Value.Span);

    private static Comparison DecodeComparison(ref ByteReader reader) => new(
        reader.Bytes(),
        reader.Bytes(),
        Known((KeyField)reader.Byte()),
        Known((Relation)reader.Byte()),
        reader.SignedVarint(),
        reader.Bytes());

    // An encoding that is nested deeper than any valid transaction would exhaust the stack.
    private static TransactionOperation DecodeTransaction(ref ByteReader reader, int depth)
    {
        if (depth > StoreLimits.TransactionDepthMax)
        {
            throw new EncodingException($"Transactions are nested at most {StoreLimits.TransactionDepthMax} deep. These are deeper.");
        }

        try
        {
            return new(
                reader.List(DecodeComparison),
                reader.List((ref reader) => Decode(ref reader, depth + 1)),
                reader.List((ref reader) => Decode(ref reader, depth + 1)));
        }
        catch (UnsupportedFormatException unknown)
        {
            // Client nodes do not look inside, so this must stop no learner. A new kind of step needs a new cluster version, which does.
            throw new EncodingException(unknown.Message);
        }
    }

    // Three flags share a byte. Unknown bits are rejected, because they would be options of a newer version.
    private static ByteWriter Options(this ByteWriter writer, bool first, bool second, bool third, int doublings = 0) =>
        writer.Byte((byte)((first ? 1 : 0) | (second ? 2 : 0) | (third ? 4 : 0) | (doublings << DoublingsShift)));

    private static (bool First, bool Second, bool Third) Options(this ref ByteReader reader) => ToFlags(reader.Byte());

    private static (bool First, bool Second, bool Third) ToFlags(int options) => options < 8
        ? ((options & 1) != 0, (options & 2) != 0, (options & 4) != 0)
        : throw new EncodingException($"Options must be below 8. They are {options}.");
}
