namespace Paxos.Protocol.Store.Views;

/// <summary>
/// A truncated (cut) result of a range, deletion or transaction, with the scans that read the omitted keys from the store's history. A key
/// changes at most once per revision (rule M1 in protocol.md), so each operation saw it as it was either before or after the transaction.
/// </summary>
public sealed class CutAnswer
{
    private readonly Operation operation;
    private readonly OperationResult result;
    private readonly List<Scan> scans = [];

    // The writes that changed something, in their order; the first ones precede the operation that is being completed.
    private readonly List<KeyRange> writes;
    private int writesDone;

    /// <param name="revision">The store's revision after the operation.</param>
    public CutAnswer(Operation operation, OperationResult result, long revision)
    {
        this.operation = operation;
        this.result = result;
        Revision = revision;
        writes = [.. FindWrites(operation, result)];
        Complete(operation, result, new Filler(scan => { scans.Add(scan); return default; }, null));
    }

    /// <summary>The store's revision after the operation.</summary>
    public long Revision { get; }

    /// <summary>The scans for the omitted keys, in response order.</summary>
    public IReadOnlyList<Scan> Scans => scans;

    /// <summary>Whether the operation changed the store.</summary>
    public bool HasWritten => writes.Count > 0;

    /// <summary>Whether a truncated range lies between two writes to its keys, so that no revision has the state that it read.</summary>
    public bool IsUnreadable { get; private set; }

    private long Before => HasWritten ? Revision - 1 : Revision;

    /// <summary>Whether a result lacks keys that its operation asked for.</summary>
    public static bool IsCut(Operation operation, OperationResult result) => (operation, result) switch
    {
        (RangeOperation range, RangeResult read) => read.More && (range.Limit <= 0 || read.KeyValues.Count < range.Limit),
        (DeleteRangeOperation delete, DeletedResult deleted) => delete.ReturnsPrevious && deleted.Previous.Count < deleted.Deleted,
        (_, TransactionResult done) => done.IsTruncated,
        _ => false,
    };

    /// <summary>The smallest key that is greater than <paramref name="key"/>.</summary>
    public static byte[] KeyAfter(ReadOnlyMemory<byte> key) => [.. key.Span, 0];

    /// <summary>The complete result, with <paramref name="marker"/> as a placeholder for the keys of each non-empty scan.</summary>
    public OperationResult Complete(IReadOnlyList<ScanSize> sizes, KeyValue marker)
    {
        var next = 0;
        writesDone = 0;
        return Complete(operation, result, new Filler(_ => sizes[next++], marker));
    }

    private static IEnumerable<(Operation First, OperationResult Second)> Pair(TransactionOperation operation, TransactionResult result) =>
        (result.Succeeded ? operation.Then : operation.Else).Zip(result.Results);

    private static IEnumerable<KeyRange> FindWrites(Operation operation, OperationResult result) => (operation, result) switch
    {
        (PutOperation put, _) => [new KeyRange(put.Key, default)],
        (DeleteRangeOperation delete, DeletedResult { Deleted: > 0 }) => [new KeyRange(delete.Key, delete.RangeEnd)],
        (TransactionOperation nested, TransactionResult done) => Pair(nested, done).SelectMany(it => FindWrites(it.First, it.Second)),
        _ => [],
    };

    private static bool Overlap(KeyRange one, KeyRange other) => one.Contains(other.From.Span) || other.Contains(one.From.Span);

    private OperationResult Complete(Operation inner, OperationResult part, Filler filler)
    {
        if (inner is TransactionOperation transaction && part is TransactionResult done)
        {
            OperationResult[] results = [.. Pair(transaction, done).Select(it => Complete(it.First, it.Second, filler))];
            return done with { Results = results, IsTruncated = false };
        }

        var whole = (inner, part) switch
        {
            (PutOperation { ReturnsPrevious: true } put, WrittenResult { Previous: null } written) =>
                written with { Previous = FillPrevious(new KeyRange(put.Key, default), Scan.KeysField, filler).FirstOrDefault() },
            (DeleteRangeOperation delete, DeletedResult deleted) when IsCut(delete, deleted) =>
                deleted with { Previous = FillPrevious(new KeyRange(delete.Key, delete.RangeEnd), Scan.DeletedKeysField, filler) },
            (RangeOperation range, RangeResult read) when IsCut(range, read) => Fill(range, read, filler),
            _ => part,
        };
        writesDone += FindWrites(inner, part).Count();
        return whole;
    }

    private RangeResult Fill(RangeOperation range, RangeResult read, Filler filler)
    {
        var keys = new KeyRange(range.Key, range.RangeEnd);
        var seesWrites = range.Revision <= 0 && FindEarlierWrites(keys).Any();
        IsUnreadable |= seesWrites && writes.Skip(writesDone).Any(write => Overlap(write, keys));
        var current = seesWrites ? Revision : Before;
        var revision = range.Revision > 0 ? range.Revision : current;
        var size = filler.Measure(new Scan(range with { Revision = revision }, Scan.KeysField));
        return new RangeResult(read.Revision, size.Bytes > 0 ? [filler.Marker!] : [], size.More, size.Count);
    }

    private List<KeyValue> FillPrevious(KeyRange keys, int field, Filler filler) =>
    [
        .. WithoutEarlierWrites(keys)
            .Select(piece => new Scan(new RangeOperation(piece.From, piece.RangeEnd, Limit: 0, Before, MinModRevision: 0), field))
            .Where(scan => filler.Measure(scan).Bytes > 0)
            .Select(_ => filler.Marker!),
    ];

    // Deletions may overlap, and a key belongs to the first one.
    private IEnumerable<KeyRange> WithoutEarlierWrites(KeyRange keys)
    {
        var rest = keys;
        foreach (var write in FindEarlierWrites(keys).OrderBy(write => write.From, KeyComparer.Instance))
        {
            if (KeyComparer.Instance.Compare(rest.From, write.From) < 0)
            {
                yield return rest with { RangeEnd = write.From };
            }

            var end = write.IsSingle ? KeyAfter(write.From) : write.RangeEnd;
            if (write.IsUnbounded || rest.IsSingle || !rest.EndsAbove(end.Span))
            {
                yield break;
            }

            rest = KeyComparer.Instance.Compare(rest.From, end) < 0 ? rest with { From = end } : rest;
        }

        yield return rest;
    }

    private IEnumerable<KeyRange> FindEarlierWrites(KeyRange keys) => writes.Take(writesDone).Where(write => Overlap(write, keys));

    private sealed record Filler(Func<Scan, ScanSize> Measure, KeyValue? Marker);
}
