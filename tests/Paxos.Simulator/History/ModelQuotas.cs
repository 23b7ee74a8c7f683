using Paxos.Store;
using Paxos.Testing.Store;
using static Paxos.Testing.Store.ModelStore;

namespace Paxos.Simulator.History;

/// <summary>Quotas in front of a model store. Unlike the real store, this executes a write, adds up all keys, and takes it back.</summary>
internal sealed class ModelQuotas(ModelStore store)
{
    private const int OverheadBytes = 240;

    private readonly SortedDictionary<string, long> quotas = new(StringComparer.Ordinal);

    /// <summary>Executes a write or a change of a quota.</summary>
    /// <returns>False if it would make a prefix larger, and larger than its quota. It then has no effect.</returns>
    public bool TryExecute(Operation operation)
    {
        if (operation is SetQuotaOperation(var quota))
        {
            quotas.Remove(Text(quota.Prefix));
            _ = quota.BytesMax > 0 && quotas.TryAdd(Text(quota.Prefix), quota.BytesMax);
            return true;
        }

        var before = Measure();
        store.Execute(operation);
        var fits = quotas.Values.Zip(before, Measure()).All(it => it.Third <= Math.Max(it.First, it.Second));
        if (!fits)
        {
            store.Undo();
        }

        return fits;
    }

    /// <summary>Each prefix with its use and its quota.</summary>
    public override string ToString() => string.Join(' ', quotas.Zip(Measure(), (quota, bytes) => $"{quota.Key}={bytes}/{quota.Value}"));

    private long[] Measure() =>
    [
        .. quotas.Keys.Select(prefix => store.LivingKeys
            .Where(key => Text(key.Key).StartsWith(prefix, StringComparison.Ordinal))
            .Sum(key => (long)OverheadBytes + key.Key.Length + key.Value.Length)),
    ];
}
