namespace Paxos.Store.Views;

/// <summary>
/// Completes a result whose keys were left out (cut) because of their size. etcd's clients expect all keys, so the omitted ones are
/// streamed from the store's history.
/// </summary>
/// <remarks>
/// The constructor derives <c>Scans</c>: range reads at fixed revisions that return the omitted keys. The caller has their sizes measured,
/// and <c>Complete</c> then builds the result with a placeholder where each scan's keys are to be streamed. The history suffices because a
/// key changes at most once per revision (rule M1 in protocol.md): each operation saw a key as it was either before or after the
/// transaction.
/// </remarks>
public sealed class CutAnswer
{
    private readonly Operation operation;
    private readonly OperationResult result;
    private readonly List<Scan> scans = [];

    // The key ranges of the writes that changed something, in order. The first writesDone of them precede the operation that is being
    // completed.
    private readonly List<KeyRange> writes;
    private int writesDone;
    private int changesDone;

    /// <param name="revision">The store's revision after the operation.</param>
    public CutAnswer(Operation operation, OperationResult result, long revision)
    {
        this.operation = operation;
        this.result = result;
        Revision = revision;
        writes = [.. FindWrites(operation, result)];

        // A dry run, which only collects the scans.
        Complete(operation, result, scan =>
        {
            scans.Add(scan);
            return new RangeResult(0, [], More: false, Count: 0);
        });
    }

    /// <summary>The store's revision after the operation.</summary>
    public long Revision { get; }

    /// <summary>The scans for the omitted keys, in response order.</summary>
    public IReadOnlyList<Scan> Scans => scans;

    /// <summary>Whether the operation changed the store.</summary>
    public bool HasWritten => writes.Count > 0;

    private long RevisionBefore => HasWritten ? Revision - 1 : Revision;

    /// <summary>Whether a result lacks keys that its operation asked for.</summary>
    public static bool IsTruncated(Operation operation, OperationResult result) => (operation, result) switch
    {
        (RangeOperation range, RangeResult read) => read.More && (range.Limit <= 0 || read.KeyValues.Count < range.Limit),
        (DeleteRangeOperation delete, DeletedResult deleted) => delete.ReturnsPrevious && deleted.Previous.Count < deleted.Deleted,
        (_, TransactionResult executed) => executed.IsTruncated,
        _ => false,
    };

    /// <summary>The complete result, with <paramref name="marker"/> as a placeholder for the keys of each non-empty scan.</summary>
    public OperationResult Complete(IReadOnlyList<ScanSize> sizes, KeyValue marker) =>
        Complete([.. sizes.Select(size => new RangeResult(0, size.Bytes > 0 ? [marker] : [], size.More, size.Count))]);

    /// <summary>The complete result, from what each scan has found.</summary>
    public OperationResult Complete(IReadOnlyList<RangeResult> found)
    {
        var next = 0;
        writesDone = 0;
        changesDone = 0;
        return Complete(operation, result, _ => found[next++]);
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

    private static RangeOperation AllOf(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> rangeEnd, long revision = 0) =>
        new(key, rangeEnd, Limit: 0, revision, MinModRevision: 0);

    private OperationResult Complete(Operation inner, OperationResult innerResult, Func<Scan, RangeResult> read)
    {
        if (inner is TransactionOperation transaction && innerResult is TransactionResult executed)
        {
            OperationResult[] results = [.. ZipResults(transaction, executed).Select(it => Complete(it.First, it.Second, read))];
            return executed with { Results = results, IsTruncated = false };
        }

        var completed = (inner, innerResult) switch
        {
            (PutOperation { ReturnsPrevious: true } put, WrittenResult { Previous: null } written) =>
                written with { Previous = ReadPrevious(put.Key, read) },
            (CompareAndSetOperation compare, CompareAndSetResult compared) => compared with { Current = ReadPrevious(compare.Key, read) },
            (DeleteRangeOperation delete, DeletedResult deleted) when IsTruncated(delete, deleted) =>
                deleted with { Previous = read(ScanHere(AllOf(delete.Key, delete.RangeEnd), Scan.DeletedKeysField)).KeyValues },
            (RangeOperation range, RangeResult cut) when IsTruncated(range, cut) =>
                read(ScanHere(range, Scan.KeysField)) with { Revision = cut.Revision },
            _ => innerResult,
        };
        writesDone += FindWrites(inner, innerResult).Count();
        changesDone += innerResult switch
        {
            WrittenResult => 1,
            DeletedResult deleted => (int)deleted.Deleted,
            _ => 0,
        };
        return completed;
    }

    private KeyValue? ReadPrevious(ReadOnlyMemory<byte> key, Func<Scan, RangeResult> read) =>
        read(new Scan(AllOf(key, default, RevisionBefore), Scan.KeysField)).KeyValues is [var previous] ? previous : null;

    // The scan of a range as it was at this point of the transaction. One at a whole revision is cheaper, because the tree counts it.
    private Scan ScanHere(RangeOperation range, int field)
    {
        var keys = new KeyRange(range.Key, range.RangeEnd);
        if (range.Revision > 0)
        {
            return new Scan(range, field);
        }

        var before = new Scan(range with { Revision = RevisionBefore }, field);
        if (!writes.Take(writesDone).Any(write => Overlap(write, keys)))
        {
            return before;
        }

        return writes.Skip(writesDone).Any(write => Overlap(write, keys))
            ? before with { LaterChanges = changesDone }
            : new Scan(range with { Revision = Revision }, field);
    }
}
