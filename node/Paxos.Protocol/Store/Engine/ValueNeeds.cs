using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// Touches the values that operations would read if each of them ran next, and changes nothing. It is a forecast: what it misses is read
/// when it is needed, so that no result depends on it (rule W4).
/// </summary>
/// <param name="wanted">The values that were touched and are not cached.</param>
internal sealed class ValueNeeds(KeySpace keys, List<ColdValue> wanted)
{
    // A watch that must wait for the disk loads the values of its next answers too, so that many reads are under way at once.
    private const int AheadBytes = 16 * StoreLimits.ChangesBytesMax;

    private long bytesLeft;

    /// <summary>Adds an operation that is well-formed and allowed.</summary>
    /// <param name="changesUntil">See <see cref="ChangeReader"/>.</param>
    public void Add(Operation operation, long changesUntil)
    {
        bytesLeft = operation switch
        {
            BoundedReadOperation bounded => bounded.BytesMax,
            RangeOperation => StoreLimits.ResponseBytesMax,
            _ => StoreLimits.WriteResponseBytesMax,
        };
        switch (operation)
        {
            case ChangesOperation changes:
                var before = wanted.Count;
                new ChangeReader(keys, changes, changesUntil).Read();
                if (wanted.Count > before)
                {
                    new ChangeReader(keys, changes, changesUntil) { BytesMax = AheadBytes }.Read();
                }

                break;
            case CompareAndSetOperation compare when keys.Keys.Find(compare.Key.Span)?.Newest is { } newest:
                _ = newest.ModRevision == compare.ExpectedModRevision ? default : newest.Value.Read();
                break;
            case BoundedReadOperation bounded:
                Add(bounded.Read, isQuickOnly: true);
                break;
            default:
                Add(operation, isQuickOnly: false);
                break;
        }
    }

    private void Add(Operation operation, bool isQuickOnly)
    {
        var reader = new RangeReader(keys.Keys, keys.Changes, keys.Revision);
        switch (operation)
        {
            case PutOperation put when put.KeepsValue || put.ReturnsPrevious:
                keys.Keys.Find(put.Key.Span)?.Newest.Value.Read();
                break;
            case DeleteRangeOperation { ReturnsPrevious: true } delete:
                foreach (var history in keys.Keys.Within(new KeyRange(delete.Key, delete.RangeEnd)).TakeWhile(_ => bytesLeft > 0))
                {
                    bytesLeft -= history.IsLive ? history.Key.Length + history.Newest.Value.Read().Length : 0;
                }

                break;
            case RangeOperation range when IsReadable(range) && (!isQuickOnly || reader.CountVisits(range) <= ViewLimits.LoopStepsMax):
                reader.Read(range, bytesLeft, out var bytes);
                bytesLeft -= bytes;
                break;
            case TransactionOperation transaction:
                var before = wanted.Count;
                var holds = ComparisonEvaluator.AllHold(transaction.Comparisons, keys.Keys);
                // Which list runs is only known when the compared values are here.
                foreach (var inner in wanted.Count > before ? [] : holds ? transaction.Then : transaction.Else)
                {
                    Add(inner, isQuickOnly);
                }

                break;
        }
    }

    private bool IsReadable(RangeOperation range) =>
        range.Revision <= 0 || (range.Revision >= keys.CompactRevision && range.Revision <= keys.Revision);
}
