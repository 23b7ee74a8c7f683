using Paxos.Store;

namespace Paxos.Testing.Store;

/// <summary>Keys, values and operations from text, and store contents as text, so that tests can be read.</summary>
public static class StoreTexts
{
    public static ReadOnlyMemory<byte> Bytes(string text) => System.Text.Encoding.UTF8.GetBytes(text);

    public static string Text(ReadOnlyMemory<byte> bytes) => System.Text.Encoding.UTF8.GetString(bytes.Span);

    public static PutOperation Put(string key, string value) => new(Bytes(key), Bytes(value));

    public static DeleteRangeOperation Delete(string key, string rangeEnd = "") => new(Bytes(key), Bytes(rangeEnd));

    public static CompareAndSetOperation CompareAndSet(string key, string value, long expectedModRevision) =>
        new(Bytes(key), Bytes(value), expectedModRevision);

    public static RangeOperation Range(
        string key,
        string rangeEnd = "",
        long limit = 0,
        long revision = 0,
        long minModRevision = 0) => new(Bytes(key), Bytes(rangeEnd), limit, revision, minModRevision);

    /// <summary>A comparison with a number; of a value with the number's digits.</summary>
    public static Comparison If(string key, KeyField field, Relation relation, long number, string rangeEnd = "") =>
        new(Bytes(key), Bytes(rangeEnd), field, relation, number, Bytes($"{number}"));

    public static TransactionOperation Transaction(Comparison[] comparisons, Operation[] then, params Operation[] otherwise) =>
        new(comparisons, then, otherwise);

    public static ChangesOperation Changes(string key, string rangeEnd, long from) =>
        new(Bytes(key), Bytes(rangeEnd), from) { ReturnsPrevious = true };

    /// <summary><c>key=value@mod(create,version)</c>, with <c>+lease</c> where it has one, or <c>key deleted@mod</c>.</summary>
    public static string Line(KeyValue keyValue) => keyValue.IsTombstone
        ? $"{Text(keyValue.Key)} deleted@{keyValue.ModRevision}"
        : $"{Text(keyValue.Key)}={Text(keyValue.Value)}@{keyValue.ModRevision}"
            + $"({keyValue.CreateRevision},{keyValue.Version})" + (keyValue.Lease == 0 ? "" : $"+{keyValue.Lease}");

    /// <summary>A whole answer on one line, for comparison.</summary>
    public static string Line(OperationResult result) => result switch
    {
        WrittenResult written => $"written {written.Revision} {Text(written.Key)}" + Was(written.Previous),
        DeletedResult deleted => $"deleted {deleted.Revision} {deleted.Deleted}" + string.Concat(deleted.Previous.Select(Was)),
        CompareAndSetResult compared => $"compared {compared.Succeeded} {compared.Revision} "
            + (compared.Current is null ? "" : Line(compared.Current)),
        CompactedResult compacted => $"compacted {compacted.Revision}",
        RangeResult range => $"range {range.Revision} more={range.More} count={range.Count}: "
            + string.Join(' ', range.KeyValues.Select(Line)),
        TransactionResult transaction => $"transaction {transaction.Succeeded} {transaction.Revision} "
            + $"[{string.Join("; ", transaction.Results.Select(Line))}]",
        LeaseResult lease => $"lease {lease.Revision} {lease.Lease} {lease.TimeToLiveSeconds}",
        RevokedResult revoked => $"revoked {revoked.Revision}",
        TimeToLiveResult reported => $"left {reported.Revision} {reported.Lease} {reported.RemainingSeconds} of {reported.GrantedSeconds}: "
            + string.Join(' ', reported.Keys.Select(Text)),
        LeasesResult leases => $"leases {leases.Revision}: {string.Join(' ', leases.Leases)}",
        AlarmResult alarms => $"alarms {alarms.Revision}: {string.Join(' ', alarms.Alarms)}",
        ChangesResult changes => $"changes {changes.Revision} next={changes.Next}.{changes.NextOrder}: "
            + string.Join(' ', changes.Changes.Select(change => Line(change.Current) + Was(change.Previous))),
        HashResult hash => $"hash {hash.Revision} {hash.HashRevision} {hash.CompactRevision} {hash.Hash:x8}",
        StatisticsResult statistics =>
            $"statistics {statistics.Revision} {statistics.CompactRevision} {statistics.Keys} {statistics.Bytes}: "
            + string.Join(' ', statistics.Alarms),
        AccessResult access => $"access {access.Revision} {access.State.Revision}: {string.Join(' ', access.Names)}",
        QuotasResult quotas => string.Join(' ', quotas.Quotas.Select(use => $"{Text(use.Quota.Prefix)}={use.Bytes}/{use.Quota.BytesMax}")),
        FailedResult failed => $"failed {failed.Error}",
        _ => throw new InvalidOperationException($"A result of an unknown type: {result.GetType().Name}."),
    };

    private static string Was(KeyValue? previous) => previous is null ? "" : $" was {Line(previous)}";
}
