using Paxos.Primitives;
using Paxos.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Testing.Store;

/// <summary>Random operations on few keys and few leases, so that they meet each other.</summary>
public sealed class AnyOperation(Prng prng, ModelStore model)
{
    public Operation Next() => prng.Next(0, 99) switch
    {
        < 3 => new AppendOperation(Bytes($"{prng.Next(0, 999)}")),
        < 10 => CompareAndSet(),
        < 13 => new CompactOperation(prng.Next(0, 9) == 0 ? Revision() : Readable()),
        < 40 => Transaction(depth: 0),
        < 46 => Changes(),
        < 52 => new GrantLeaseOperation(prng.Next(1, 8), prng.Next(0, 20)),
        < 55 => new RenewLeaseOperation(prng.Next(1, 8)),
        < 58 => new RevokeLeaseOperation(prng.Next(1, 8)),
        < 61 => new TimeToLiveOperation(prng.Next(1, 8), HasKeys: true),
        < 62 => new LeasesOperation(),
        < 63 => new AdvanceOperation(Math.Max(1, model.Revision + prng.Next(-3, 20))),
        _ => OnKeys(),
    };

    private Operation OnKeys() => prng.Next(0, 9) switch
    {
        < 4 => Put(),
        < 6 => Delete(Key(), prng.Chance(0.7) ? "" : End()) with { ReturnsPrevious = prng.Chance(0.5) },
        _ => Range(),
    };

    private PutOperation Put()
    {
        var put = StoreTexts.Put(Key(), prng.Chance(0.1) ? "" : $"{prng.Next(0, 99)}") with
        {
            Lease = prng.Chance(0.6) ? 0 : prng.Next(1, 8),
            ReturnsPrevious = prng.Chance(0.3),
        };
        return prng.Next(0, 9) switch
        {
            0 => put with { KeepsValue = true },
            1 => put with { KeepsValue = true, Value = default },
            2 => put with { KeepsLease = true },
            3 => put with { KeepsLease = true, Lease = 0 },
            _ => put,
        };
    }

    private TransactionOperation Transaction(int depth) =>
        new(Some(0, 2, Comparison), Some(0, 4, () => Inner(depth)), Some(0, 3, () => Inner(depth)));

    private Operation Inner(int depth) => depth < 2 && prng.Chance(0.2) ? Transaction(depth + 1) : OnKeys();

    private Comparison Comparison()
    {
        var key = Key();
        var field = (KeyField)prng.Next(1, 5);
        var isRevision = field is KeyField.CreateRevision or KeyField.ModRevision;
        var number = isRevision && prng.Chance(0.7) ? ModRevision(key) : prng.Next(0, 8);
        return If(key, field, (Relation)prng.Next(0, 3), number, prng.Chance(0.8) ? "" : End());
    }

    private ChangesOperation Changes() => StoreTexts.Changes(prng.Chance(0.1) ? "" : Key(), End(), Math.Max(Revision(), 1)) with
    {
        ReturnsPrevious = prng.Chance(0.5),
        SkipsPuts = prng.Chance(0.2),
        SkipsDeletions = prng.Chance(0.2),
    };

    private RangeOperation Range() => StoreTexts.Range(
        Key(),
        End(),
        limit: prng.Next(-1, 12),
        revision: prng.Chance(0.5) ? 0 : Revision(),
        minModRevision: Filter()) with
    {
        MaxModRevision = Filter(),
        MinCreateRevision = Filter(),
        MaxCreateRevision = Filter(),
        SortBy = prng.Chance(0.5) ? KeyField.Key : (KeyField)prng.Next(0, 4),
        IsDescending = prng.Chance(0.2),
        HasKeysOnly = prng.Chance(0.2),
        HasCountOnly = prng.Chance(0.1),
    };

    private CompareAndSetOperation CompareAndSet()
    {
        var key = Key();
        var expected = prng.Chance(0.5) ? ModRevision(key) : Math.Max(Revision(), 0);
        return StoreTexts.CompareAndSet(key, $"swapped {expected}", expected);
    }

    private TItem[] Some<TItem>(int least, int most, Func<TItem> next)
    {
        var items = new TItem[prng.Next(least, most)];
        for (var index = 0; index < items.Length; index++)
        {
            items[index] = next();
        }

        return items;
    }

    private long ModRevision(string key) => model.Living(Bytes(key))?.ModRevision ?? 0;

    private string Key() => prng.Next(0, 20) == 0 ? "values/" : $"k{prng.Next(0, 60)}";

    private string End() => prng.Next(0, 5) switch
    {
        0 => "",
        1 => "\0",
        2 => "w",
        _ => Key(),
    };

    private long Filter() => prng.Chance(0.8) ? 0 : Revision();

    /// <summary>
    /// From a little below what can be read to a little above it; mostly near the end, where keys stand.
    /// </summary>
    private long Revision() => prng.Chance(0.5)
        ? prng.Next(Math.Max(model.Revision - 100, -1), model.Revision + 2)
        : prng.Next(model.CompactRevision - 2, model.Revision + 2);

    private long Readable() => prng.Next(Math.Max(model.CompactRevision, 1), model.Revision);
}
