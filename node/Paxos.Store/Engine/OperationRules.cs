using System.Diagnostics;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// Validates operations, independently of the store's state. The client API validates before it sends an operation. The store validates
/// again, because the log may contain operations from a client node with fewer checks. The error texts are replicated state, so their
/// wording must not change. A view is an immutable copy of the store, from which a large response is streamed in chunks called slices. A
/// survey is a key listing, search or usage report.
/// </summary>
public static class OperationRules
{
    /// <summary>The rule that <paramref name="operation"/> breaks, or null. It does not depend on the store's state.</summary>
    public static FailedResult? Check(Operation operation) => Check(operation, OperationLimits.Full);

    /// <summary>The same with lower limits than the store's.</summary>
    public static FailedResult? Check(Operation operation, OperationLimits limits) => operation switch
    {
        PutOperation put => CheckPut(put, limits),
        AppendOperation append => CheckValue(append.Value, limits.ValueBytesMax),
        DeleteRangeOperation delete => CheckRange(delete.Key, delete.RangeEnd, limits),
        CompareAndSetOperation compare => CheckCompareAndSet(compare, limits),
        RangeOperation range => CheckRange(range.Key, range.RangeEnd, limits) ?? CheckSortField(range.SortBy),
        TransactionOperation transaction => TransactionRules.Check(transaction, limits),
        GrantLeaseOperation grant => CheckGrant(grant),
        ChangesOperation changes => CheckChanges(changes, limits),
        AccessOperation access => AccessEditor.CheckForm(access),
        // A wrapper that adds the authenticated caller.
        CalledOperation called => Check(called.Inner, limits),
        BoundedReadOperation bounded => CheckView(bounded.Read is LeasesOperation || HasOnlyRanges(bounded.Read), bounded.SliceBytes)
            ?? Check(bounded.Read, limits),
        OpenViewOperation open => CheckView(open.Scans.Count > 0 && open.Scans.All(IsValidScan), open.SliceBytes)
            ?? open.Scans.Select(scan => Check(scan.Source, limits)).FirstOrDefault(failure => failure is not null),
        // A revision bump after a restore.
        AdvanceOperation advance => CheckBump(advance.Revision),
        SetQuotaOperation change => QuotaTable.Check(change.Quota),
        ReplicaOperation step => ReplicaRules.Check(step),
        SurveyOperation survey => CheckSurvey(survey),
        RetainedChangesOperation retained => Check(retained.Changes, limits),
        LeaseSurveyOperation survey => CheckLength("prefix", survey.Prefix, SurveyOperation.NameBytesMax),
        VersionsOperation versions => CheckNotEmpty(versions.Key) ?? CheckLength("key", versions.Key, SurveyOperation.NameBytesMax),
        LoadBackupOperation part => BackupLoader.IsWellFormed(part)
            ? CheckBump(part.Revision) ?? BackupLoader.Check(part.Access)
            : new FailedResult(StoreError.Malformed, "A backup has a key or a lease that no store can have had."),
        // Nothing to validate. A ViewStep measures, reads or closes a view that is already open.
        CompactOperation or RenewLeaseOperation or RevokeLeaseOperation or TimeToLiveOperation or LeasesOperation or AlarmOperation
            or HashOperation or StatisticsOperation or QuotasOperation or ViewStep or WeighOperation => null,
        _ => throw new UnreachableException($"Unknown operation type: {operation.GetType().Name}."),
    };

    /// <summary>Whether <paramref name="operation"/> can never change anything, so that a learner may serve it without the log.</summary>
    public static bool IsReadOnly(Operation operation) => operation switch
    {
        RangeOperation or LeasesOperation or ChangesOperation or HashOperation or StatisticsOperation or QuotasOperation
            or AccessQuery or ReplicaQuery => true,
        CalledOperation called => IsReadOnly(called.Inner),
        TransactionOperation transaction => transaction.Then.All(IsReadOnly) && transaction.Else.All(IsReadOnly),
        _ => false,
    };

    /// <summary>Checks the key and the end of a range.</summary>
    internal static FailedResult? CheckRange(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> rangeEnd, OperationLimits limits) =>
        CheckNotEmpty(key) ?? CheckBounds(key, rangeEnd, limits);

    private static bool HasOnlyRanges(Operation operation) => operation is RangeOperation
        || (operation is TransactionOperation transaction && transaction.Then.All(HasOnlyRanges) && transaction.Else.All(HasOnlyRanges));

    // A scan must read a range or watch events at an explicit revision. Field is its protobuf field number in etcd's response.
    private static bool IsValidScan(Scan scan) =>
        scan is { Source: RangeOperation or ChangesOperation, Field: >= 1 and <= Scan.FieldMax } && scan.Revision > 0;

    private static FailedResult? CheckView(bool hasValidReads, int sliceBytes)
    {
        if (!hasValidReads)
        {
            return new FailedResult(StoreError.Malformed, "A view reads ranges and changes. This one has something else, or nothing.");
        }

        if (sliceBytes is < ViewLimits.SliceBytesMin or > ViewLimits.SliceBytesMax)
        {
            return new FailedResult(
                StoreError.Malformed,
                $"A slice has {ViewLimits.SliceBytesMin} to {ViewLimits.SliceBytesMax} bytes. It is given {sliceBytes}.");
        }

        return null;
    }

    private static FailedResult? CheckSurvey(SurveyOperation survey)
    {
        if (survey.Limit is < 1 or > SurveyOperation.RowsMax)
        {
            return new FailedResult(StoreError.Malformed, $"The limit must be 1 to {SurveyOperation.RowsMax}. It is {survey.Limit}.");
        }

        if (survey.Depth < 1)
        {
            return new FailedResult(StoreError.Malformed, $"The depth must be at least 1. It is {survey.Depth}.");
        }

        return CheckLength("prefix", survey.Prefix, SurveyOperation.NameBytesMax)
            ?? CheckLength("text to search for", survey.Text, SurveyOperation.NameBytesMax);
    }

    private static FailedResult? CheckPut(PutOperation put, OperationLimits limits)
    {
        if (CheckNotEmpty(put.Key) is { } empty)
        {
            return empty;
        }

        if (put.KeepsValue && put.Value.Length > 0)
        {
            return new FailedResult(
                StoreError.ValueProvided, $"A key that keeps its value must be given none. It is given one of {put.Value.Length} bytes.");
        }

        if (put.KeepsLease && put.Lease != 0)
        {
            return new FailedResult(StoreError.LeaseProvided, $"A key that keeps its lease must be given none. It is given {put.Lease}.");
        }

        return CheckEntry(put.Key, put.Value, limits);
    }

    private static FailedResult? CheckEntry(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> value, OperationLimits limits) =>
        CheckNotEmpty(key) ?? CheckLength("key", key, limits.KeyBytesMax)
        ?? CheckValue(value, Math.Min(limits.ValueBytesMax, StoreLimits.EntryBytesMax - key.Length));

    private static FailedResult? CheckBounds(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> rangeEnd, OperationLimits limits) =>
        CheckLength("key", key, limits.BoundBytesMax) ?? CheckLength("range end", rangeEnd, limits.BoundBytesMax);

    private static FailedResult? CheckSortField(KeyField field) => field is >= KeyField.Key and <= KeyField.Value
        ? null
        : new FailedResult(StoreError.Malformed, $"A range is sorted by the key, its version, revisions or value. It says {field}.");

    private static FailedResult? CheckCompareAndSet(CompareAndSetOperation compare, OperationLimits limits)
    {
        var expected = compare.ExpectedModRevision;
        return CheckEntry(compare.Key, compare.Value, limits) ?? (expected >= 0
            ? null
            : new FailedResult(
                StoreError.NegativeRevision,
                $"The expected mod revision must be at least 0. It is {expected}."));
    }

    private static FailedResult? CheckGrant(GrantLeaseOperation grant)
    {
        if (grant.Lease == 0)
        {
            return StoreFailures.LeaseNotFound(0);
        }

        if (grant.TimeToLiveSeconds > StoreLimits.LeaseSecondsMax)
        {
            return new FailedResult(
                StoreError.TimeToLiveTooLarge,
                $"A lease lives for at most {StoreLimits.LeaseSecondsMax} s. It is asked for {grant.TimeToLiveSeconds}.");
        }

        return null;
    }

    // A watch starts at the revision From, and skips the first FromOrder events of that revision.
    private static FailedResult? CheckChanges(ChangesOperation changes, OperationLimits limits) =>
        CheckBounds(changes.Key, changes.RangeEnd, limits) ?? (changes.From >= 1 && changes.FromOrder >= 0
            ? null
            : new FailedResult(
                StoreError.NegativeRevision,
                $"Changes are told from revision 1 and order 0 on. They are asked for from {changes.From} and {changes.FromOrder}."));

    private static FailedResult? CheckBump(long revision) => revision is >= KeyValueStore.FirstRevision and <= StoreLimits.RevisionMax
        ? null
        : new FailedResult(
            StoreError.Malformed,
            $"A store goes on from a revision from {KeyValueStore.FirstRevision} to {StoreLimits.RevisionMax}. It is {revision}.");

    private static FailedResult? CheckNotEmpty(ReadOnlyMemory<byte> key) =>
        key.Length > 0 ? null : new FailedResult(StoreError.EmptyKey, "The key must not be empty.");

    private static FailedResult? CheckLength(string what, ReadOnlyMemory<byte> bytes, int maximum) =>
        bytes.Length <= maximum
            ? null
            : new FailedResult(
                StoreError.KeyTooLong,
                $"The {what} must be at most {maximum} bytes. It has {bytes.Length}.");

    private static FailedResult? CheckValue(ReadOnlyMemory<byte> value, int maximum) =>
        value.Length <= maximum
            ? null
            : new FailedResult(
                StoreError.ValueTooLarge,
                $"The value must be at most {maximum} bytes. It has {value.Length}.");
}
