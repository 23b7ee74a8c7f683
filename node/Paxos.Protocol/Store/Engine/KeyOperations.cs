using System.Diagnostics;
using System.Runtime.InteropServices;
using Paxos.Protocol.Store.Tree;

namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// Executes etcd's Put, DeleteRange, Range and Txn on the store, in two passes. <c>Validate</c> changes nothing: it evaluates the
/// comparisons, and checks the keys, leases and revisions of the chosen branches. If that and the quota check pass, <c>Execute</c> runs the
/// same branches. So no operation is executed in part.
/// </summary>
internal sealed class KeyOperations(KeySpace keys, LeaseTable leases)
{
    // Whether the comparisons held, for each transaction in the order of execution.
    private readonly Queue<bool> comparisonResults = new();

    // The puts and deletions that the operation will make.
    private readonly List<Operation> writes = [];
    private readonly QuotaCheck quotas = new(keys);

    // The bytes still available for keys and values in the result.
    private long bytesLeft;

    private bool isTruncated;

    private long puts;
    private long deletions;
    private long ranges;
    private long transactions;

    public OperationCounts Counts => new(puts, deletions, ranges, transactions);

    /// <summary>Whether the last result omits keys because of its size limit.</summary>
    public bool IsTruncated => isTruncated;

    /// <summary>Executes a put, a deletion, a range or a transaction.</summary>
    public OperationResult Run(Operation operation) =>
        Run(operation, operation is RangeOperation ? StoreLimits.ResponseBytesMax : StoreLimits.WriteResponseBytesMax);

    /// <summary>The same, with a result of at most <paramref name="bytesMax"/> in keys and values.</summary>
    public OperationResult Run(Operation operation, long bytesMax)
    {
        bytesLeft = bytesMax;
        isTruncated = false;
        comparisonResults.Clear();
        var rejection = Validate(operation) ?? quotas.FindRefusal(CollectionsMarshal.AsSpan(writes));
        writes.Clear();
        return rejection ?? Execute(operation);
    }

    /// <summary>The error for a plain put that would exceed a prefix quota; null if it fits.</summary>
    public FailedResult? FindQuotaRefusal(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> value) =>
        keys.Quotas.IsEmpty ? null : quotas.FindRefusal([new PutOperation(key, value)]);

    /// <summary>Estimates how many keys and changes a range visits; for a transaction of ranges, its more expensive branch.</summary>
    public long CountVisits(Operation read) => read is TransactionOperation transaction
        ? Math.Max(transaction.Then.Sum(CountVisits), transaction.Else.Sum(CountVisits))
        : new RangeReader(keys.Keys, keys.Changes, keys.Revision).CountVisits((RangeOperation)read);

    /// <summary>Deletes the keys of a range.</summary>
    /// <returns>The deleted keys.</returns>
    public IReadOnlyList<KeyHistory> Delete(KeyRange range)
    {
        // Keys are collected first, because the index cannot be edited during the walk.
        var deleted = new List<KeyHistory>();
        foreach (var history in keys.Keys.Within(range))
        {
            if (history.IsLive)
            {
                deleted.Add(history);
            }
        }

        deleted.ForEach(keys.Delete);
        return deleted;
    }

    private FailedResult? Validate(Operation operation)
    {
        if (!keys.Quotas.IsEmpty && operation is PutOperation or DeleteRangeOperation)
        {
            writes.Add(operation);
        }

        return operation switch
        {
            PutOperation put => Validate(put),
            RangeOperation range => Validate(range),
            TransactionOperation transaction => Validate(transaction),
            _ => null,
        };
    }

    private FailedResult? Validate(PutOperation put)
    {
        if ((put.KeepsValue || put.KeepsLease) && keys.Keys.Find(put.Key.Span) is not { IsLive: true })
        {
            return StoreFailures.KeyNotFound;
        }

        return put.Lease != 0 && !leases.Contains(put.Lease) ? StoreFailures.LeaseNotFound(put.Lease) : null;
    }

    // A revision above the current one is rejected even if the transaction itself would reach it.
    private FailedResult? Validate(RangeOperation range)
    {
        if (range.Revision > keys.Revision)
        {
            return StoreFailures.Future(range.Revision, keys.Revision);
        }

        if (range.Revision > 0 && range.Revision < keys.CompactRevision)
        {
            return StoreFailures.Compacted(range.Revision, keys.CompactRevision);
        }

        return null;
    }

    // All comparisons are evaluated here, on the state before the transaction.
    private FailedResult? Validate(TransactionOperation transaction)
    {
        var holds = ComparisonEvaluator.AllHold(transaction.Comparisons, keys.Keys);
        comparisonResults.Enqueue(holds);
        var branch = holds ? transaction.Then : transaction.Else;
        for (var index = 0; index < branch.Count; index++)
        {
            // Elsewhere a negative revision means the current one, but etcd takes it literally in transactions.
            var rejection = branch[index] is RangeOperation { Revision: < 0 } range && keys.CompactRevision > 0
                ? StoreFailures.Compacted(range.Revision, keys.CompactRevision)
                : Validate(branch[index]);
            if (rejection is not null)
            {
                return rejection;
            }
        }

        return null;
    }

    private OperationResult Execute(Operation operation) => operation switch
    {
        PutOperation put => Put(put),
        DeleteRangeOperation delete => Delete(delete),
        RangeOperation range => Read(range),
        TransactionOperation transaction => Execute(transaction),
        _ => throw new UnreachableException($"{operation.GetType().Name} is not allowed in a transaction."),
    };

    private TransactionResult Execute(TransactionOperation transaction)
    {
        transactions++;
        var holds = comparisonResults.Dequeue();
        var chosen = holds ? transaction.Then : transaction.Else;
        var results = new OperationResult[chosen.Count];
        for (var index = 0; index < results.Length; index++)
        {
            results[index] = Execute(chosen[index]);
        }

        return new TransactionResult(holds, keys.Revision, results) { IsTruncated = isTruncated };
    }

    private RangeResult Read(RangeOperation range)
    {
        ranges++;
        var result = new RangeReader(keys.Keys, keys.Changes, keys.Revision).Read(range, bytesLeft, out var bytes);
        bytesLeft -= bytes;
        isTruncated |= result.More && (range.Limit <= 0 || result.KeyValues.Count < range.Limit);
        return result;
    }

    private WrittenResult Put(PutOperation put)
    {
        puts++;
        var history = keys.Keys.Find(put.Key.Span);
        var previous = put.KeepsValue || put.KeepsLease || put.ReturnsPrevious ? history?.Newest ?? default : default;
        keys.Put(
            put.Key,
            history,
            put.KeepsValue ? previous.Value.Read() : put.Value,
            put.KeepsLease ? previous.Lease : put.Lease);
        var written = new WrittenResult(keys.Revision, put.Key);
        return put.ReturnsPrevious && !previous.IsTombstone && TryReserveResultBytes(history!.Value)
            ? written with { Previous = StoreView.ToKeyValue(put.Key, previous) }
            : written;
    }

    private DeletedResult Delete(DeleteRangeOperation delete)
    {
        deletions++;
        var deleted = Delete(new KeyRange(delete.Key, delete.RangeEnd));
        var result = new DeletedResult(keys.Revision, deleted.Count);
        if (!delete.ReturnsPrevious)
        {
            return result;
        }

        var previous = new List<KeyValue>();
        for (var index = 0; index < deleted.Count && TryReserveResultBytes(deleted[index]); index++)
        {
            previous.Add(StoreView.ToKeyValue(deleted[index].Key, deleted[index].Newest));
        }

        return result with { Previous = previous };
    }

    private bool TryReserveResultBytes(KeyHistory history)
    {
        var size = history.Key.Length + history.Newest.Value.Length + StoreLimits.KeyOverheadBytes;
        if (size > bytesLeft)
        {
            isTruncated = true;
            return false;
        }

        bytesLeft -= size;
        return true;
    }
}
