using System.Globalization;
using System.Text;
using Paxos.Store;

namespace Paxos.Testing.Store;

/// <summary>
/// What the store should do, written again in the simplest way that can be read, on purpose not with the store's own code: a sorted
/// list of keys, and a list of versions a key. Nothing is ever freed, so that the last change can be taken back and any revision
/// can be read; a compaction only moves the bound of what may be read.
/// </summary>
public sealed partial class ModelStore
{
    /// <summary>The revision of an empty store.</summary>
    public const long FirstRevision = 1;

    private readonly ModelKeys keys = new();

    // The keys that each revision from 2 on has changed, in the order in which it did. Skipped revisions have no entry, because a
    // restore skips a billion.
    private readonly Dictionary<long, ModelKey[]> changes = [];

    // Those that the operation under way has changed.
    private readonly List<ModelKey> changing = [];
    private long endedRevision = FirstRevision;

    /// <summary>The current revision.</summary>
    public long Revision => endedRevision + (changing.Count > 0 ? 1 : 0);

    /// <summary>The oldest revision that may be read; 0 before the first compaction.</summary>
    public long CompactRevision { get; private set; }

    /// <summary>Every version of every key, by key and revision.</summary>
    public IEnumerable<KeyValue> Versions => keys.All.SelectMany(key => key.Versions);

    /// <summary>The keys that exist.</summary>
    public IEnumerable<KeyValue> LivingKeys => keys.All.Select(key => key.Living).OfType<KeyValue>();

    /// <summary>What a store must still hold after its compactions, by key and revision.</summary>
    public IEnumerable<KeyValue> Kept()
    {
        foreach (var versions in keys.All.Select(key => key.Versions))
        {
            var newestBelow = versions.FindLastIndex(version => version.ModRevision <= CompactRevision);
            foreach (var (index, version) in versions.Index())
            {
                // A deletion exactly at the revision stays: a watch from there must still receive it.
                var isSpent = version.IsTombstone && version.ModRevision < CompactRevision;
                if (index > newestBelow || (index == newestBelow && !isSpent))
                {
                    yield return version;
                }
            }
        }
    }

    /// <summary>The key that an append gets at a revision.</summary>
    public static string AppendedKey(long revision) => string.Create(CultureInfo.InvariantCulture, $"values/{revision:d20}");

    /// <summary>Bytes as text, one character a byte, so that texts are ordered as the bytes are.</summary>
    public static string Text(ReadOnlyMemory<byte> bytes) => Encoding.Latin1.GetString(bytes.Span);

    /// <summary>Does one operation and says what the answer should be.</summary>
    public OperationResult Execute(Operation operation)
    {
        var result = Refusal(operation) is { } error ? Failed(error) : Decide(operation)();
        EndRevision();
        return result;
    }

    /// <summary>The key as it is; null when it does not exist.</summary>
    public KeyValue? Living(ReadOnlyMemory<byte> key) => keys.Living(key);

    /// <summary>Passes over revisions that changed only keys which the model does not have.</summary>
    public void SkipTo(long revision) => endedRevision = Math.Max(endedRevision, revision);

    /// <summary>Takes the last change back. A compaction is none, and neither are leases.</summary>
    public void Undo()
    {
        foreach (var key in KeysChangedAt(endedRevision))
        {
            key.Versions.RemoveAt(key.Versions.Count - 1);
        }

        changes.Remove(endedRevision);
        endedRevision--;
    }

    /// <summary>What a read should be answered as long as nothing was compacted.</summary>
    public OperationResult ReadUncompacted(RangeOperation range)
    {
        var at = range.Revision > 0 ? range.Revision : Revision;
        return at > Revision ? Failed(StoreError.FutureRevision) : keys.Read(range, at, Revision);
    }

    private static FailedResult Failed(StoreError error) => new(error, string.Empty);

    // What is done is decided by the state before, nested comparisons too; the doing comes afterwards.
    private Func<OperationResult> Decide(Operation operation)
    {
        if (operation is not TransactionOperation transaction)
        {
            return () => Run(operation);
        }

        var holds = transaction.Comparisons.All(keys.Holds);
        var steps = (holds ? transaction.Then : transaction.Else).Select(Decide).ToArray();
        return () =>
        {
            var results = steps.Select(step => step()).ToArray();
            return new TransactionResult(holds, Revision, results);
        };
    }

    private OperationResult Run(Operation operation) => operation switch
    {
        AppendOperation append => Write(AppendedKey(Revision + 1), append.Value, lease: 0),
        PutOperation put => Put(put),
        DeleteRangeOperation delete => Delete(delete),
        CompareAndSetOperation compare => CompareAndSet(compare),
        CompactOperation compact => Compact(compact.Revision),
        AdvanceOperation advance => Advance(advance.Revision),
        RangeOperation range => ReadUncompacted(range),
        ChangesOperation asked => TellChanges(asked),
        _ => RunLeaseOperation(operation),
    };

    private WrittenResult Put(PutOperation put)
    {
        var before = keys.Living(put.Key);
        var written = Write(
            Text(put.Key),
            put.KeepsValue ? before!.Value : put.Value,
            put.KeepsLease ? before!.Lease : put.Lease);
        return put.ReturnsPrevious ? written with { Previous = before } : written;
    }

    private WrittenResult Write(string name, ReadOnlyMemory<byte> value, long lease)
    {
        var key = keys.FindOrAdd(name);
        var last = key.Living;
        Note(key);
        key.Versions.Add(last is null
            ? new KeyValue(key.Bytes, value, Revision, Revision, 1) { Lease = lease }
            : new KeyValue(key.Bytes, value, last.CreateRevision, Revision, last.Version + 1) { Lease = lease });
        return new WrittenResult(Revision, key.Bytes);
    }

    private DeletedResult Delete(DeleteRangeOperation delete)
    {
        var living = keys.Between(delete.Key, delete.RangeEnd).Where(key => key.Living is not null).ToArray();
        var previous = living.Select(key => key.Living!).ToArray();
        Delete(living);
        return new DeletedResult(Revision, living.Length) { Previous = delete.ReturnsPrevious ? previous : [] };
    }

    private void Delete(IEnumerable<ModelKey> living)
    {
        foreach (var key in living)
        {
            Note(key);
            key.Versions.Add(new KeyValue(key.Bytes, default, 0, Revision, 0));
        }
    }

    private CompareAndSetResult CompareAndSet(CompareAndSetOperation compare)
    {
        var current = keys.Living(compare.Key);
        return (current?.ModRevision ?? 0) == compare.ExpectedModRevision
            ? new CompareAndSetResult(true, Write(Text(compare.Key), compare.Value, lease: 0).Revision, null)
            : new CompareAndSetResult(false, Revision, current);
    }

    private CompactedResult Compact(long revision)
    {
        CompactRevision = revision;
        return new CompactedResult(Revision);
    }

    private CompactedResult Advance(long revision)
    {
        if (revision > Revision)
        {
            endedRevision = CompactRevision = revision;
        }

        return new CompactedResult(Revision);
    }

    private ModelKey[] KeysChangedAt(long revision) => changes.GetValueOrDefault(revision, []);

    private void Note(ModelKey key) => changing.Add(key);

    private void EndRevision()
    {
        if (changing.Count > 0)
        {
            endedRevision++;
            changes[endedRevision] = [.. changing];
            changing.Clear();
        }
    }
}
