using Paxos.Protocol.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Testing.Store;

/// <summary>
/// What the store must do, written as plainly as possible: a list of every change that ever was, searched from one end
/// to the other for each question. It shares no code with the store, forgets nothing, and only remembers what was
/// compacted.
/// </summary>
public sealed class NaiveStore
{
    private readonly List<KeyValue> changes = [];
    private readonly SortedDictionary<long, (long Seconds, long EndsAt)> leases = [];
    private long time;

    public long Revision { get; private set; } = 1;

    public long CompactRevision { get; private set; }

    public IEnumerable<long> Leases => leases.Keys;

    public string Apply(Operation operation)
    {
        var before = Revision;
        return Refusal(operation) is { } error ? $"failed {error}" : Run(operation, before);
    }

    public void PassTime(long to)
    {
        time = to;
        foreach (var name in LeasesByEnd().Where(name => leases[name].EndsAt <= to).ToList())
        {
            End(name);
        }
    }

    /// <summary>The versions that must still be there, by key and then by revision.</summary>
    public IEnumerable<string> Kept() =>
        from change in changes
        where change.ModRevision > CompactRevision || IsNewestAtCompaction(change)
        orderby Convert.ToHexString(change.Key.Span), change.ModRevision
        select Line(change);

    /// <summary>The mod revision of a key, 0 if it does not exist.</summary>
    public long ModRevision(string key) => Current(Bytes(key))?.ModRevision ?? 0;

    private static StoreError? FormError(Operation operation) => operation switch
    {
        PutOperation { KeepsValue: true, Value.Length: > 0 } => StoreError.ValueProvided,
        PutOperation { KeepsLease: true, Lease: not 0 } => StoreError.LeaseProvided,
        TransactionOperation transaction => First(transaction.Then.Concat(transaction.Else).Select(FormError)),
        _ => null,
    };

    private static StoreError? First(IEnumerable<StoreError?> errors) => errors.FirstOrDefault(error => error is not null);

    private static bool WritesTwice(IReadOnlyList<Operation> list) =>
        list.OfType<TransactionOperation>().Any(nested => WritesTwice(nested.Then) || WritesTwice(nested.Else))
        || list.Any(one => list.Any(other => !ReferenceEquals(one, other)
            && PutsOf(one).Any(key => PutsOf(other).Contains(key) || IsDeletedBy(other, key))));

    private static IEnumerable<string> PutsOf(Operation operation) => operation switch
    {
        PutOperation put => [Text(put.Key)],
        TransactionOperation nested => nested.Then.Concat(nested.Else).SelectMany(PutsOf),
        _ => [],
    };

    private static bool IsDeletedBy(Operation operation, string key) => operation switch
    {
        DeleteRangeOperation delete => IsWithin(Bytes(key), delete.Key, delete.RangeEnd),
        TransactionOperation nested => nested.Then.Concat(nested.Else).Any(inner => IsDeletedBy(inner, key)),
        _ => false,
    };

    private StoreError? Refusal(Operation operation)
    {
        if (FormError(operation) is { } error)
        {
            return error;
        }

        return operation is TransactionOperation transaction && (WritesTwice(transaction.Then) || WritesTwice(transaction.Else))
            ? StoreError.DuplicateKey
            : StateError(operation);
    }

    private StoreError? StateError(Operation operation) => operation switch
    {
        PutOperation put when (put.KeepsValue || put.KeepsLease) && Current(put.Key) is null => StoreError.KeyNotFound,
        PutOperation { Lease: not 0 } put when !leases.ContainsKey(put.Lease) => StoreError.LeaseNotFound,
        RangeOperation range when range.Revision > Revision => StoreError.FutureRevision,
        RangeOperation range when range.Revision > 0 && range.Revision < CompactRevision => StoreError.Compacted,
        CompactOperation compact when compact.Revision <= CompactRevision => StoreError.Compacted,
        CompactOperation compact when compact.Revision > Revision => StoreError.FutureRevision,
        ChangesOperation asked when asked.From < CompactRevision => StoreError.Compacted,
        GrantLeaseOperation grant when leases.ContainsKey(grant.Lease) => StoreError.LeaseExists,
        RevokeLeaseOperation revoke when !leases.ContainsKey(revoke.Lease) => StoreError.LeaseNotFound,
        TransactionOperation transaction => First(Chosen(transaction, Revision).Select(StateErrorWithin)),
        _ => null,
    };

    // As in etcd, a revision below zero is the current one for a read alone, and one long compacted within a transaction.
    private StoreError? StateErrorWithin(Operation operation) =>
        operation is RangeOperation { Revision: < 0 } && CompactRevision > 0 ? StoreError.Compacted : StateError(operation);

    /// <param name="operation">What is allowed.</param>
    /// <param name="before">The revision before it, or before the transaction around it.</param>
    private string Run(Operation operation, long before) => operation switch
    {
        AppendOperation append => Put(StoreTexts.Put($"values/{Revision + 1:00000000000000000000}", Text(append.Value)), before),
        PutOperation put => Put(put, before),
        DeleteRangeOperation delete => Delete(delete, before),
        CompareAndSetOperation compare => CompareAndSet(compare),
        CompactOperation compact => Compact(compact.Revision),
        AdvanceOperation advance => Advance(advance.Revision),
        RangeOperation range => Read(range),
        TransactionOperation transaction => RunAll(transaction, before),
        ChangesOperation asked => TellChanges(asked),
        GrantLeaseOperation grant => Renew(grant.Lease, Math.Max(grant.TimeToLiveSeconds, 2)),
        RenewLeaseOperation renew => leases.TryGetValue(renew.Lease, out var lease)
            ? Renew(renew.Lease, lease.Seconds)
            : $"lease {Revision} {renew.Lease} 0",
        RevokeLeaseOperation revoke => End(revoke.Lease),
        TimeToLiveOperation asked => TellTimeToLive(asked.Lease),
        LeasesOperation => $"leases {Revision}: {string.Join(' ', LeasesByEnd())}",
        _ => throw new InvalidOperationException(),
    };

    private IEnumerable<long> LeasesByEnd() => leases.OrderBy(lease => (lease.Value.EndsAt, lease.Key)).Select(lease => lease.Key);

    private bool IsNewestAtCompaction(KeyValue change)
    {
        var newest = changes.Last(other => IsSameKey(other, change) && other.ModRevision <= CompactRevision);
        return newest == change && !(change.IsTombstone && change.ModRevision < CompactRevision);
    }

    private IReadOnlyList<Operation> Chosen(TransactionOperation transaction, long at) =>
        transaction.Comparisons.All(comparison => Holds(comparison, at)) ? transaction.Then : transaction.Else;

    private bool Holds(Comparison comparison, long at)
    {
        var living = AsOf(at).Where(current => IsWithin(current.Key, comparison.Key, comparison.RangeEnd)).ToList();
        return living.Count > 0
            ? living.TrueForAll(current => Holds(comparison, current))
            : comparison.Field != KeyField.Value && Holds(comparison, new KeyValue(default, default, 0, 0, 0));
    }

    private static bool Holds(Comparison comparison, KeyValue current)
    {
        var order = comparison.Field switch
        {
            KeyField.Value => string.CompareOrdinal(Text(current.Value), Text(comparison.Value)),
            KeyField.Version => current.Version.CompareTo(comparison.Number),
            KeyField.CreateRevision => current.CreateRevision.CompareTo(comparison.Number),
            KeyField.ModRevision => current.ModRevision.CompareTo(comparison.Number),
            _ => current.Lease.CompareTo(comparison.Number),
        };
        return comparison.Relation switch
        {
            Relation.Equal => order == 0,
            Relation.NotEqual => order != 0,
            Relation.Greater => order > 0,
            _ => order < 0,
        };
    }

    private string RunAll(TransactionOperation transaction, long before)
    {
        var chosen = Chosen(transaction, before);
        var results = chosen.Select(operation => Run(operation, before)).ToList();
        return $"transaction {chosen == transaction.Then} {Revision} [{string.Join("; ", results)}]";
    }

    private string Put(PutOperation put, long before)
    {
        var old = Current(put.Key);
        Revision = before + 1;
        changes.Add(new KeyValue(
            put.Key,
            put.KeepsValue ? old!.Value : put.Value,
            old?.CreateRevision ?? Revision,
            Revision,
            (old?.Version ?? 0) + 1)
        {
            Lease = put.KeepsLease ? old!.Lease : put.Lease,
        });
        return $"written {Revision} {Text(put.Key)}" + (put.ReturnsPrevious && old is not null ? $" was {Line(old)}" : "");
    }

    private string Delete(DeleteRangeOperation delete, long before)
    {
        var deleted = AsOf(Revision).Where(current => IsWithin(current.Key, delete.Key, delete.RangeEnd)).ToList();
        if (deleted.Count > 0)
        {
            Revision = before + 1;
            changes.AddRange(deleted.Select(current => new KeyValue(current.Key, default, 0, Revision, 0)));
        }

        return $"deleted {Revision} {deleted.Count}"
            + string.Concat(deleted.Where(_ => delete.ReturnsPrevious).Select(old => $" was {Line(old)}"));
    }

    private string CompareAndSet(CompareAndSetOperation compare)
    {
        var current = Current(compare.Key);
        if ((current?.ModRevision ?? 0) != compare.ExpectedModRevision)
        {
            return $"compared False {Revision} {(current is null ? "" : Line(current))}";
        }

        Put(new PutOperation(compare.Key, compare.Value), Revision);
        return $"compared True {Revision} ";
    }

    private string Compact(long revision)
    {
        CompactRevision = revision;
        return $"compacted {Revision}";
    }

    private string Advance(long revision)
    {
        if (revision > Revision)
        {
            Revision = CompactRevision = revision;
        }

        return $"compacted {Revision}";
    }

    private string Read(RangeOperation range)
    {
        var at = range.Revision <= 0 ? Revision : range.Revision;
        var all = AsOf(at).Where(current => IsWithin(current.Key, range.Key, range.RangeEnd)).ToList();
        if (range.HasCountOnly)
        {
            return $"range {Revision} more=False count={all.Count}: ";
        }

        var wanted = all
            .Where(current => range.MinModRevision == 0 || current.ModRevision >= range.MinModRevision)
            .Where(current => range.MaxModRevision == 0 || current.ModRevision <= range.MaxModRevision)
            .Where(current => range.MinCreateRevision == 0 || current.CreateRevision >= range.MinCreateRevision)
            .Where(current => range.MaxCreateRevision == 0 || current.CreateRevision <= range.MaxCreateRevision)
            .ToList();
        var sorted = range.IsDescending ? wanted.OrderByDescending(SortKey(range), Comparer) : wanted.OrderBy(SortKey(range), Comparer);
        var limit = range.Limit <= 0 ? wanted.Count : (int)Math.Min(range.Limit, wanted.Count);
        return $"range {Revision} more={limit < wanted.Count} count={all.Count}: "
            + string.Join(' ', sorted.Take(limit).Select(found => Line(range.HasKeysOnly ? found with { Value = default } : found)));
    }

    private static readonly IComparer<object> Comparer = Comparer<object>.Create((one, other) =>
        one is string text ? string.CompareOrdinal(text, (string)other) : ((long)one).CompareTo((long)other));

    private static Func<KeyValue, object> SortKey(RangeOperation range) => range.SortBy switch
    {
        KeyField.Version => current => current.Version,
        KeyField.CreateRevision => current => current.CreateRevision,
        KeyField.ModRevision => current => current.ModRevision,
        KeyField.Value => current => Text(current.Value),
        _ => current => Text(current.Key),
    };

    private string TellChanges(ChangesOperation asked)
    {
        var reported = changes
            .Where(change => change.ModRevision >= asked.From && IsWithin(change.Key, asked.Key, asked.RangeEnd))
            .Where(change => change.IsTombstone ? !asked.SkipsDeletions : !asked.SkipsPuts)
            .Select(change => Line(change) + (asked.ReturnsPrevious && PreviousOf(change) is { } old ? $" was {Line(old)}" : ""));
        return $"changes {Revision} next={Math.Max(asked.From, Revision + 1)}.0: {string.Join(' ', reported)}";
    }

    private KeyValue? PreviousOf(KeyValue change) => change.ModRevision <= CompactRevision
        ? null
        : AsOf(change.ModRevision - 1).SingleOrDefault(old => IsSameKey(old, change));

    private string Renew(long name, long seconds)
    {
        leases[name] = (seconds, time + (seconds * 1_000));
        return $"lease {Revision} {name} {seconds}";
    }

    private string End(long name)
    {
        var before = Revision;
        foreach (var key in AsOf(Revision).Where(current => current.Lease == name).ToList())
        {
            Delete(new DeleteRangeOperation(key.Key, default), before);
        }

        leases.Remove(name);
        return $"revoked {Revision}";
    }

    private string TellTimeToLive(long name) => leases.TryGetValue(name, out var lease)
        ? $"left {Revision} {name} {(lease.EndsAt - time) / 1_000} of {lease.Seconds}: "
            + string.Join(' ', AsOf(Revision).Where(current => current.Lease == name).Select(current => Text(current.Key)))
        : $"left {Revision} {name} -1 of 0: ";

    private KeyValue? Current(ReadOnlyMemory<byte> key) =>
        AsOf(Revision).SingleOrDefault(current => current.Key.Span.SequenceEqual(key.Span));

    private IEnumerable<KeyValue> AsOf(long revision) => changes
        .Where(change => change.ModRevision <= revision)
        .GroupBy(change => Text(change.Key), (_, ofKey) => ofKey.Last())
        .Where(newest => !newest.IsTombstone)
        .OrderBy(newest => Text(newest.Key), StringComparer.Ordinal);

    private static bool IsSameKey(KeyValue one, KeyValue other) => one.Key.Span.SequenceEqual(other.Key.Span);

    private static bool IsWithin(ReadOnlyMemory<byte> tested, ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> rangeEnd)
    {
        var candidate = Text(tested);
        var from = Text(key);
        var end = Text(rangeEnd);
        return end switch
        {
            "" => candidate == from,
            "\0" => string.CompareOrdinal(candidate, from) >= 0,
            _ => string.CompareOrdinal(candidate, from) >= 0 && string.CompareOrdinal(candidate, end) < 0,
        };
    }
}
