namespace Paxos.Protocol.Store.Views;

/// <summary>
/// Completes the result of a range, deletion or transaction that was truncated (cut) at the size limit of messages between nodes. etcd's
/// clients expect all keys, so the omitted ones are streamed from the store's history.
/// </summary>
/// <remarks>
/// The constructor derives <c>Scans</c>: range reads at fixed revisions that return the omitted keys. The caller has their sizes measured,
/// and <c>Complete</c> then builds the result with a placeholder where each scan's keys are to be streamed. The history suffices because a
/// key changes at most once per revision (rule M1 in protocol.md): each operation saw a key as it was either before or after the
/// transaction.
/// </remarks>
public sealed partial class CutAnswer
{
    private readonly Operation operation;
    private readonly OperationResult result;
    private readonly List<Scan> scans = [];

    // The key ranges of the writes that changed something, in order. The first writesDone of them precede the operation that is being
    // completed.
    private readonly List<KeyRange> writes;
    private int writesDone;

    /// <param name="revision">The store's revision after the operation.</param>
    public CutAnswer(Operation operation, OperationResult result, long revision)
    {
        this.operation = operation;
        this.result = result;
        Revision = revision;
        writes = [.. FindWrites(operation, result)];

        // A dry run, which only collects the scans.
        Complete(operation, result, new ScanResolver(scan => { scans.Add(scan); return default; }, null));
    }

    /// <summary>The store's revision after the operation.</summary>
    public long Revision { get; }

    /// <summary>The scans for the omitted keys, in response order.</summary>
    public IReadOnlyList<Scan> Scans => scans;

    /// <summary>Whether the operation changed the store.</summary>
    public bool HasWritten => writes.Count > 0;

    /// <summary>Whether a truncated range lies between two writes to its keys, so that no revision has the state that it read.</summary>
    public bool IsUnreadable { get; private set; }

    private long RevisionBefore => HasWritten ? Revision - 1 : Revision;

    /// <summary>Whether a result lacks keys that its operation asked for.</summary>
    public static bool IsTruncated(Operation operation, OperationResult result) => (operation, result) switch
    {
        (RangeOperation range, RangeResult read) => read.More && (range.Limit <= 0 || read.KeyValues.Count < range.Limit),
        (DeleteRangeOperation delete, DeletedResult deleted) => delete.ReturnsPrevious && deleted.Previous.Count < deleted.Deleted,
        (_, TransactionResult executed) => executed.IsTruncated,
        _ => false,
    };

    /// <summary>The smallest key that is greater than <paramref name="key"/>.</summary>
    public static byte[] KeyAfter(ReadOnlyMemory<byte> key) => [.. key.Span, 0];

    /// <summary>The complete result, with <paramref name="marker"/> as a placeholder for the keys of each non-empty scan.</summary>
    public OperationResult Complete(IReadOnlyList<ScanSize> sizes, KeyValue marker)
    {
        var next = 0;
        writesDone = 0;
        return Complete(operation, result, new ScanResolver(_ => sizes[next++], marker));
    }

    private static IEnumerable<(Operation First, OperationResult Second)> ZipResults(
        TransactionOperation operation, TransactionResult result) =>
        (result.Succeeded ? operation.Then : operation.Else).Zip(result.Results);

    private static IEnumerable<KeyRange> FindWrites(Operation operation, OperationResult result) => (operation, result) switch
    {
        (PutOperation put, _) => [new KeyRange(put.Key, default)],
        (DeleteRangeOperation delete, DeletedResult { Deleted: > 0 }) => [new KeyRange(delete.Key, delete.RangeEnd)],
        (TransactionOperation nested, TransactionResult executed) =>
            ZipResults(nested, executed).SelectMany(it => FindWrites(it.First, it.Second)),
        _ => [],
    };

    private static bool Overlap(KeyRange one, KeyRange other) => one.Contains(other.From.Span) || other.Contains(one.From.Span);

    private OperationResult Complete(Operation inner, OperationResult innerResult, ScanResolver resolver)
    {
        if (inner is TransactionOperation transaction && innerResult is TransactionResult executed)
        {
            OperationResult[] results = [.. ZipResults(transaction, executed).Select(it => Complete(it.First, it.Second, resolver))];
            return executed with { Results = results, IsTruncated = false };
        }

        var completed = (inner, innerResult) switch
        {
            (PutOperation { ReturnsPrevious: true } put, WrittenResult { Previous: null } written) =>
                written with { Previous = FillPrevious(new KeyRange(put.Key, default), Scan.KeysField, resolver).FirstOrDefault() },
            (DeleteRangeOperation delete, DeletedResult deleted) when IsTruncated(delete, deleted) =>
                deleted with { Previous = FillPrevious(new KeyRange(delete.Key, delete.RangeEnd), Scan.DeletedKeysField, resolver) },
            (RangeOperation range, RangeResult read) when IsTruncated(range, read) => Fill(range, read, resolver),
            _ => innerResult,
        };
        writesDone += FindWrites(inner, innerResult).Count();
        return completed;
    }

    private RangeResult Fill(RangeOperation range, RangeResult read, ScanResolver resolver)
    {
        var keys = new KeyRange(range.Key, range.RangeEnd);
        var seesWrites = range.Revision <= 0 && FindEarlierWrites(keys).Any();
        IsUnreadable |= seesWrites && writes.Skip(writesDone).Any(write => Overlap(write, keys));
        var current = seesWrites ? Revision : RevisionBefore;
        var revision = range.Revision > 0 ? range.Revision : current;
        var size = resolver.Measure(new Scan(range with { Revision = revision }, Scan.KeysField));
        return new RangeResult(read.Revision, size.Bytes > 0 ? [resolver.Marker!] : [], size.More, size.Count);
    }

    private List<KeyValue> FillPrevious(KeyRange keys, int field, ScanResolver resolver) =>
    [
        .. WithoutEarlierWrites(keys)
            .Select(piece => new Scan(new RangeOperation(piece.From, piece.RangeEnd, Limit: 0, RevisionBefore, MinModRevision: 0), field))
            .Where(scan => resolver.Measure(scan).Bytes > 0)
            .Select(_ => resolver.Marker!),
    ];

    // Deletions may overlap, and only the first one that covers a key returns its previous value.
    private IEnumerable<KeyRange> WithoutEarlierWrites(KeyRange keys)
    {
        var remaining = keys;
        foreach (var write in FindEarlierWrites(keys).OrderBy(write => write.From, KeyComparer.Instance))
        {
            if (KeyComparer.Instance.Compare(remaining.From, write.From) < 0)
            {
                yield return remaining with { RangeEnd = write.From };
            }

            var end = write.IsSingle ? KeyAfter(write.From) : write.RangeEnd;
            if (write.IsUnbounded || remaining.IsSingle || !remaining.EndsAbove(end.Span))
            {
                yield break;
            }

            remaining = KeyComparer.Instance.Compare(remaining.From, end) < 0 ? remaining with { From = end } : remaining;
        }

        yield return remaining;
    }

    private IEnumerable<KeyRange> FindEarlierWrites(KeyRange keys) => writes.Take(writesDone).Where(write => Overlap(write, keys));

    // Supplies the size of each scan, and the placeholder that stands for its keys in the result.
    private sealed record ScanResolver(Func<Scan, ScanSize> Measure, KeyValue? Marker);
}
