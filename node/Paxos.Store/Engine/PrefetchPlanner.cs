using Paxos.Store.Values;
using Paxos.Store.Work;

namespace Paxos.Store.Engine;

/// <summary>
/// Finds the large values that upcoming operations will need from disk, so that they can be loaded in advance and the store's thread does
/// not block. It does so by a dry run that changes nothing. A value that it misses is read on demand, so no result depends on the
/// prediction (rule W4 in protocol.md).
/// </summary>
/// <param name="uncached">
/// The output. During the dry run, reading an uncached (cold) value appends it to this list instead of going to disk. That is why the
/// results of the reads below are discarded.
/// </param>
/// <param name="budget">The dry run is abandoned when it is spent.</param>
internal sealed class PrefetchPlanner(KeySpace keys, List<ColdValue> uncached, WorkBudget budget)
{
    // Read-ahead: a watch that needs the disk also loads the values of its next responses, so that many reads run in parallel.
    private const int ReadAheadBytes = 16 * StoreLimits.ChangesBytesMax;

    private readonly ResultBudget result = new();

    /// <summary>Adds an operation that is well-formed and allowed.</summary>
    /// <param name="changesUntil">The last revision that a watch will read.</param>
    /// <returns>The output so far.</returns>
    public async Resumable<List<ColdValue>> Add(Operation operation, long changesUntil)
    {
        result.Begin(operation is BoundedReadOperation { BytesMax: var bytesMax } ? bytesMax : KeyOperations.ResultBytesMaxOf(operation));
        switch (operation)
        {
            case ChangesOperation changes:
                var countBefore = uncached.Count;
                await new ChangeReader(keys, changes, changesUntil).Read(budget);
                if (uncached.Count > countBefore)
                {
                    await new ChangeReader(keys, changes, changesUntil) { BytesMax = ReadAheadBytes }.Read(budget);
                }

                break;
            case CompareAndSetOperation compare when keys.Keys.Find(compare.Key.Span)?.Newest is { } newest:
                // Only a failed compare-and-set returns the current value.
                _ = newest.ModRevision == compare.ExpectedModRevision ? default : newest.Value.Read();
                break;
            case BoundedReadOperation bounded:
                // A bounded read runs on the event loop only if it visits at most LoopStepsMax keys. Longer ones are streamed instead.
                await Add(bounded.Read, skipsLongScans: true);
                break;
            default:
                await Add(operation, skipsLongScans: false);
                break;
        }

        return uncached;
    }

    private async Resumable<List<ColdValue>> Add(Operation operation, bool skipsLongScans)
    {
        var reader = new RangeReader(keys.Keys, keys.Changes, keys.Revision, budget);
        switch (operation)
        {
            case PutOperation { ReturnsPrevious: true } put:
                keys.Keys.Find(put.Key.Span)?.Newest.Value.Read();
                break;
            case DeleteRangeOperation { ReturnsPrevious: true } delete:
                var previous = new RangeOperation(delete.Key, delete.RangeEnd, Limit: 0, Revision: 0, MinModRevision: 0);
                await reader.Read(previous, new RangePage(previous, result));
                break;
            case RangeOperation range when IsReadable(range) && (!skipsLongScans || reader.CountVisits(range) <= ViewLimits.LoopStepsMax):
                await reader.Read(range, new RangePage(range, result));
                break;
            case TransactionOperation transaction:
                var countBefore = uncached.Count;
                var holds = await ComparisonEvaluator.AllHold(transaction.Comparisons, keys.Keys, budget);
                // The branch that will run is unknown until the compared values are loaded.
                var branch = holds ? transaction.Then : transaction.Else;
                foreach (var inner in uncached.Count > countBefore ? [] : branch)
                {
                    await Add(inner, skipsLongScans);
                }

                break;
        }

        return uncached;
    }

    private bool IsReadable(RangeOperation range) =>
        range.Revision <= 0 || (range.Revision >= keys.CompactRevision && range.Revision <= keys.Revision);
}
