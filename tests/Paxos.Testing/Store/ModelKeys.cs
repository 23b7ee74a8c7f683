using System.Text;
using Paxos.Store;

namespace Paxos.Testing.Store;

/// <summary>The keys of the model, ordered by their bytes, and what can be asked of them.</summary>
internal sealed class ModelKeys
{
    // What one answer holds at most, by the promise of the client API.
    private const int AnswerBytesMax = 4 * 1024 * 1024;

    private readonly List<ModelKey> keys = [];

    /// <summary>All that ever were.</summary>
    public IReadOnlyList<ModelKey> All => keys;

    /// <summary>The key as it is; null when it does not exist.</summary>
    public KeyValue? Living(ReadOnlyMemory<byte> key) => Between(key, default).FirstOrDefault()?.Living;

    /// <summary>The key with this name.</summary>
    public ModelKey FindOrAdd(string name)
    {
        var index = IndexOf(name);
        if (index < 0)
        {
            index = ~index;
            keys.Insert(index, new ModelKey(name, Encoding.Latin1.GetBytes(name)));
        }

        return keys[index];
    }

    /// <summary>The keys of a range, deleted ones too.</summary>
    public IEnumerable<ModelKey> Between(ReadOnlyMemory<byte> first, ReadOnlyMemory<byte> end)
    {
        var from = ModelStore.Text(first);
        var to = ModelStore.Text(end);
        var index = IndexOf(from);
        if (to.Length == 0)
        {
            return index >= 0 ? [keys[index]] : [];
        }

        var start = index >= 0 ? index : ~index;
        var stop = to == "\0" ? keys.Count : IndexOf(to);
        return keys[start..Math.Max(start, stop >= 0 ? stop : ~stop)];
    }

    /// <summary>Reads a range at a revision.</summary>
    public RangeResult Read(RangeOperation range, long at, long current)
    {
        var all = Between(range.Key, range.RangeEnd).Select(key => key.At(at)).OfType<KeyValue>().Where(it => !it.IsTombstone).ToList();
        var wanted = all.FindAll(it => !range.HasCountOnly
            && IsWithin(it.ModRevision, range.MinModRevision, range.MaxModRevision)
            && IsWithin(it.CreateRevision, range.MinCreateRevision, range.MaxCreateRevision));
        var order = Comparer<KeyValue>.Create((one, other) => Compare(range.SortBy, one, other));
        var bytes = 0;
        var taken = (range.IsDescending ? wanted.OrderDescending(order) : wanted.Order(order))
            .Select(it => range.HasKeysOnly ? it with { Value = default } : it)
            .Take(range.Limit > 0 ? (int)Math.Min(range.Limit, wanted.Count) : wanted.Count)
            .TakeWhile(it => (bytes += it.Key.Length + it.Value.Length) <= AnswerBytesMax)
            .ToList();
        return new RangeResult(current, taken, taken.Count < wanted.Count, all.Count);
    }

    /// <summary>Whether a condition of a transaction holds. Of an empty range it is judged as of a key that does not exist.</summary>
    public bool Holds(Comparison comparison)
    {
        var living = Between(comparison.Key, comparison.RangeEnd).Select(key => key.Living).OfType<KeyValue>().ToArray();
        return living.Length == 0 ? Holds(comparison, null) : living.All(key => Holds(comparison, key));
    }

    private static bool IsWithin(long revision, long least, long most) => revision >= least && (most == 0 || revision <= most);

    private static int Compare(KeyField field, KeyValue one, KeyValue other) => field switch
    {
        KeyField.Version => one.Version.CompareTo(other.Version),
        KeyField.CreateRevision => one.CreateRevision.CompareTo(other.CreateRevision),
        KeyField.ModRevision => one.ModRevision.CompareTo(other.ModRevision),
        KeyField.Value => one.Value.Span.SequenceCompareTo(other.Value.Span),
        _ => one.Key.Span.SequenceCompareTo(other.Key.Span),
    };

    private static bool Holds(Comparison comparison, KeyValue? key)
    {
        if (comparison.Field == KeyField.Value)
        {
            return key is not null
                && Holds(comparison.Relation, string.CompareOrdinal(ModelStore.Text(key.Value), ModelStore.Text(comparison.Value)));
        }

        var number = comparison.Field switch
        {
            KeyField.Version => key?.Version,
            KeyField.CreateRevision => key?.CreateRevision,
            KeyField.ModRevision => key?.ModRevision,
            _ => key?.Lease,
        };
        return Holds(comparison.Relation, (number ?? 0).CompareTo(comparison.Number));
    }

    private static bool Holds(Relation relation, int order) =>
        relation == (order == 0 ? Relation.Equal : order > 0 ? Relation.Greater : Relation.Less)
        || (relation == Relation.NotEqual && order != 0);

    // Where the key is, or the complement of where it belongs.
    private int IndexOf(string name)
    {
        var low = 0;
        var high = keys.Count - 1;
        while (low <= high)
        {
            var middle = (low + high) / 2;
            var order = string.CompareOrdinal(keys[middle].Name, name);
            if (order == 0)
            {
                return middle;
            }

            (low, high) = order < 0 ? (middle + 1, high) : (low, middle - 1);
        }

        return ~low;
    }
}
