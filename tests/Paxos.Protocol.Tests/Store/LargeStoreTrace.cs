using Paxos.Primitives;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Testing.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

/// <summary>
/// Large operations on a store whose sweeps take several slices. It uses only what version 0.6.0 has, so that it also runs on that.
/// </summary>
internal static class LargeStoreTrace
{
    /// <summary>A hash of every result, of the size and the sweep's position after each batch, and of the final state.</summary>
    public static ulong Run(KeyValueStore store)
    {
        var random = new Prng(1);
        using var digest = new StateDigest();
        for (var step = 0; step < 300; step++)
        {
            store.PassTime(step * 100L);
            digest.Add(OperationResultCodec.Encode(store.Apply(Draw(random, store))).Span);
            store.Sweep();
            digest.Add(store.Bytes);
            digest.Add((store.Current().Metadata.Sweep?.From ?? default).Span);
        }

        store.Current().AddTo(digest);
        return digest.Take();
    }

    private static Operation Draw(Prng random, KeyValueStore store)
    {
        var first = (int)random.Next(10_000, 50_000);
        var from = $"{first}";
        var end = $"{first + random.Next(1, 2_000)}";
        var lease = random.Next(1, 3);
        var puts = Enumerable.Range(first - 1_000, 1_000).Select(key => Put($"{key}", end));
        return random.Next(0, 15) switch
        {
            0 => new CompactOperation(store.Revision - random.Next(0, 5)),
            1 => Delete(from, end) with { ReturnsPrevious = true },
            2 or 3 => new GrantLeaseOperation(lease, random.Next(2, 9)),
            4 => new RevokeLeaseOperation(lease),
            5 => new SetQuotaOperation(new(Bytes(from[..2]), random.Next(1, 250_000))),
            6 => Transaction([If(from, KeyField.Version, Relation.Less, 3, end)], [Range(from, end, limit: 3, store.Revision - 2)]),
            7 or 8 => Transaction([], [.. puts, Delete(from, end), Delete(from, $"{first + 500}")]),
            9 or 10 => Transaction([], [.. puts.Select(put => put with { Lease = lease })]),
            _ => Transaction([], [.. puts]),
        };
    }
}
