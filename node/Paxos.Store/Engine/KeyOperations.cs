using System.Diagnostics;
using System.Runtime.InteropServices;
using Paxos.Store.Tree;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// Executes etcd's Put, DeleteRange, Range and Txn on the store, in two passes. <c>Validate</c> changes nothing: it evaluates the
/// comparisons, and checks the keys, leases and revisions of the chosen branches. If that and the quota check pass, <c>Execute</c> runs the
/// same branches. So no operation is executed in part.
/// </summary>
/// <remarks>An instance runs one operation at a time, so readers do not share the writer's.</remarks>
/// <param name="view">What it reads in the place of the store. It must then be given only reads, and may run on any thread.</param>
internal sealed class KeyOperations(KeySpace keys, LeaseTable leases, WorkBudget budget, StoreView? view = null)
{
    // Whether the comparisons held, for each transaction in the order of execution.
    private readonly Queue<bool> comparisonResults = new();

    // The puts and deletions that the operation will make.
    private readonly List<Operation> writes = [];
    private readonly QuotaCheck quotas = new(keys);
    private readonly ResultBudget resultBudget = new();

    // Found by the writer's first pass: how many keys the second one visits, and whether it changes any.
    private long keysToVisit;
    private bool hasWrites;

    private long puts;
    private long deletions;
    private long ranges;
    private long transactions;

    public OperationCounts Counts => new(puts, deletions, ranges, transactions);

    /// <summary>Whether the last result omits keys because of its size limit.</summary>
    public bool IsTruncated => resultBudget.IsTruncated;

    private ChangeHistory State => view?.History ?? keys.History;

    /// <summary>The size of keys and values at which the result of an operation is truncated, unless its sender names another.</summary>
    public static long ResultBytesMaxOf(Operation operation) =>
        operation is RangeOperation ? StoreLimits.ResponseBytesMax : StoreLimits.WriteResponseBytesMax;

    /// <summary>Executes a put, a deletion, a range or a transaction. <see cref="ResultBudget.Begin"/> describes the limits.</summary>
    /// <returns>An <see cref="OutlineResult"/> if the result would be longer than <paramref name="usefulBytesMax"/>.</returns>
    public async Resumable<OperationResult> Run(Operation operation, long bytesMax, long usefulBytesMax = long.MaxValue)
    {
        resultBudget.Begin(bytesMax, usefulBytesMax);
        keysToVisit = 0;
        hasWrites = false;
        comparisonResults.Clear();
        var rejection = await Validate(operation) ?? (hasWrites ? await quotas.FindRefusal(CollectionsMarshal.AsSpan(writes)) : null);
        writes.Clear();
        if (rejection is null && hasWrites)
        {
            keys.BeginOperation(keysToVisit);
        }

        var result = rejection ?? await Execute(operation);
        return resultBudget.IsAbandoned ? OutlineResult.Of(result) : result;
    }

    /// <summary>The error for a plain put that would exceed a prefix quota; null if it fits.</summary>
    public FailedResult? FindQuotaRefusal(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> value) =>
        keys.Quotas.IsEmpty ? null : quotas.FindRefusal([new PutOperation(key, value)]).GetResult();

    /// <summary>Estimates how many keys and changes a range visits; for a transaction of ranges, its more expensive branch.</summary>
    public long CountVisits(Operation read) => read is TransactionOperation transaction
        ? Math.Max(transaction.Then.Sum(CountVisits), transaction.Else.Sum(CountVisits))
        : NewReader().CountVisits((RangeOperation)read);

    private RangeReader NewReader()
    {
        var state = State;
        return new RangeReader(state.Keys, state.Changes, state.Revision, budget);
    }

    private void Plan(Operation operation)
    {
        var isWrite = operation is PutOperation or DeleteRangeOperation;
        hasWrites |= isWrite;
        if (isWrite && !keys.Quotas.IsEmpty)
        {
            writes.Add(operation);
        }

        keysToVisit += operation switch
        {
            DeleteRangeOperation delete => keys.Keys.CountAll(new KeyRange(delete.Key, delete.RangeEnd)),
            RangeOperation range => keys.Keys.CountAll(new KeyRange(range.Key, range.RangeEnd)),
            _ => 1,
        };
    }

    private Resumable<FailedResult?> Validate(Operation operation)
    {
        if (budget == keys.Budget)
        {
            Plan(operation);
        }

        return operation switch
        {
            PutOperation put => Validate(put),
            RangeOperation { Revision: > 0 } range => Validate(range),
            TransactionOperation transaction => Validate(transaction),
            _ => default(FailedResult),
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
        if (range.Revision > State.Revision)
        {
            return StoreFailures.Future(range.Revision, State.Revision);
        }

        if (range.Revision < State.CompactRevision)
        {
            return StoreFailures.Compacted(range.Revision, State.CompactRevision);
        }

        return null;
    }

    // All comparisons are evaluated here, on the state before the transaction.
    private async Resumable<FailedResult?> Validate(TransactionOperation transaction)
    {
        var holds = await ComparisonEvaluator.AllHold(transaction.Comparisons, State.Keys, budget);
        comparisonResults.Enqueue(holds);
        var branch = holds ? transaction.Then : transaction.Else;
        for (var index = 0; index < branch.Count; index++)
        {
            // Elsewhere a negative revision means the current one, but etcd takes it literally in transactions.
            var rejection = branch[index] is RangeOperation { Revision: < 0 } range && State.CompactRevision > 0
                ? StoreFailures.Compacted(range.Revision, State.CompactRevision)
                : await Validate(branch[index]);
            await budget.PauseIfSpent(1);
            if (rejection is not null)
            {
                return rejection;
            }
        }

        return null;
    }

    private Resumable<OperationResult> Execute(Operation operation) => operation switch
    {
        PutOperation put => Put(put),
        DeleteRangeOperation delete => Delete(delete),
        RangeOperation range => Read(range),
        TransactionOperation transaction => Execute(transaction),
        _ => throw new UnreachableException($"{operation.GetType().Name} is not allowed in a transaction."),
    };

    private async Resumable<OperationResult> Execute(TransactionOperation transaction)
    {
        transactions++;
        var holds = comparisonResults.Dequeue();
        var chosen = holds ? transaction.Then : transaction.Else;
        var results = new OperationResult[chosen.Count];
        for (var index = 0; index < results.Length; index++)
        {
            await budget.PauseIfSpent(1);
            results[index] = await Execute(chosen[index]);
        }

        return new TransactionResult(holds, State.Revision, results) { IsTruncated = IsTruncated };
    }

    private async Resumable<OperationResult> Read(RangeOperation range)
    {
        ranges++;
        return resultBudget.IsAbandoned && !range.HasCountOnly
            ? new RangeResult(State.Revision, [], More: true, Count: 0)
            : await NewReader().Read(range, new RangePage(range, resultBudget));
    }

    private WrittenResult Put(PutOperation put)
    {
        puts++;
        var history = keys.Keys.Find(put.Key.Span);
        var previous = put.KeepsValue || put.KeepsLease || put.ReturnsPrevious ? history?.Newest ?? default : default;

        // Both versions share a kept value, in its file or in memory. Copies would let a few short puts fill the memory.
        keys.Put(put.Key, history, put.KeepsValue ? previous.Value : put.Value, put.KeepsLease ? previous.Lease : put.Lease);
        var written = new WrittenResult(keys.Revision, put.Key);
        return put.ReturnsPrevious && !previous.IsTombstone && TryReserveResultBytes(history!.Value)
            ? written with { Previous = StoreView.ToKeyValue(put.Key, previous) }
            : written;
    }

    private async Resumable<OperationResult> Delete(DeleteRangeOperation delete)
    {
        deletions++;
        var previous = new List<KeyValue>();
        var fits = true;
        var count = await keys.Delete(new KeyRange(delete.Key, delete.RangeEnd), delete.ReturnsPrevious ? AddPrevious : null);
        var result = new DeletedResult(keys.Revision, count);
        return delete.ReturnsPrevious ? result with { Previous = previous } : result;

        void AddPrevious(KeyHistory history)
        {
            fits = fits && TryReserveResultBytes(history);
            if (fits)
            {
                previous.Add(StoreView.ToKeyValue(history.Key, history.Newest));
            }
        }
    }

    private bool TryReserveResultBytes(KeyHistory history) => resultBudget.TryTake(history.Key.Length, history.Newest.Value.Length);
}
