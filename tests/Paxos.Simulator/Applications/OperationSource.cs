using System.Globalization;
using System.Text;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Simulator.Applications;

/// <summary>
/// Makes operations. No two of one run have the same bytes, so that the checkers can tell whose effect they see: values name their request,
/// and a deletion's range ends at a bound of its own just above the one key that it is meant for.
/// </summary>
internal sealed class OperationSource(Prng random, WorkloadRates rates)
{
    private readonly Dictionary<string, long> modRevisions = new(StringComparer.Ordinal);
    private readonly HashSet<long> compacted = [];
    private readonly LeaseSource leases = new(random);
    private long highestRevision;
    private long lastDeletion;

    /// <summary>The operation of the request with this number, a read for a reader, and what kind of request it is.</summary>
    public (Operation Operation, RequestKind Kind) Next(int number, bool isReader = false)
    {
        if (!isReader && random.Chance(rates.Writes))
        {
            return (NextWrite(number), RequestKind.Write);
        }

        return random.Chance(0.7)
            ? (NextRead(), RequestKind.LinearizableRead)
            : (NextRead(), RequestKind.SerializableRead);
    }

    /// <summary>Takes note of an answer, for comparisons that have a chance and for reads of old revisions.</summary>
    public void Learn(Operation operation, OperationResult result)
    {
        leases.Learn(operation, result);
        switch (result)
        {
            case TransactionResult transaction:
                foreach (var one in transaction.Results)
                {
                    Learn(operation, one);
                }

                break;
            case WrittenResult written:
                highestRevision = Math.Max(highestRevision, written.Revision);
                modRevisions[Encoding.Latin1.GetString(written.Key.Span)] = written.Revision;
                break;
            case DeletedResult { Deleted: > 0 } deleted:
                highestRevision = Math.Max(highestRevision, deleted.Revision);
                lastDeletion = deleted.Revision;
                break;
            case CompareAndSetResult { Succeeded: true } compared when operation is CompareAndSetOperation asked:
                highestRevision = Math.Max(highestRevision, compared.Revision);
                modRevisions[Encoding.Latin1.GetString(asked.Key.Span)] = compared.Revision;
                break;
            case CompareAndSetResult { Current: { } current }:
                modRevisions[Encoding.Latin1.GetString(current.Key.Span)] = current.ModRevision;
                break;
            case RangeResult range:
                highestRevision = Math.Max(highestRevision, range.Revision);
                break;
        }
    }

    private static byte[] Bytes(string text) => Encoding.Latin1.GetBytes(text);

    private string DrawKey() => string.Create(CultureInfo.InvariantCulture, $"key{random.Next(1, rates.Keys)}");

    // Each revision once, so that no two compactions are alike.
    private bool TryCompact(out CompactOperation operation)
    {
        operation = new CompactOperation(random.Chance(0.3) ? lastDeletion : highestRevision - random.Next(0, 6));
        return random.Chance(rates.Compactions) && operation.Revision > 1 && compacted.Add(operation.Revision);
    }

    private Operation NextWrite(int number)
    {
        if (TryCompact(out var compaction))
        {
            return compaction;
        }

        var text = string.Create(CultureInfo.InvariantCulture, $"request{number}");
        var isSeparated = rates.SeparatedValues > 0 && random.Chance(rates.SeparatedValues);
        text = isSeparated ? text.PadRight((int)random.Next(250, 700), '.') : text;
        var value = Bytes(random.Chance(rates.LargeValues) ? text.PadRight((int)random.Next(1_000, 20_000), '.') : text);
        var key = DrawKey();
        if (random.Chance(rates.Leases))
        {
            return leases.Next(number) ?? new PutOperation(Bytes(key), value) { Lease = leases.Draw() };
        }

        if (random.Chance(rates.Transactions))
        {
            // A long value would be in it three times, and the command longer than the disk of a small machine writes at once.
            return NextTransaction(number, Bytes(text));
        }

        return random.Next(1, 10) switch
        {
            1 or 2 or 3 => new AppendOperation(value),
            4 => Delete(key, number),
            5 or 6 => new CompareAndSetOperation(Bytes(key), value, modRevisions.GetValueOrDefault(key)),
            _ => new PutOperation(Bytes(key), value),
        };
    }

    private DeleteRangeOperation Delete(string key, int number) =>
        new(Bytes(key), Bytes(string.Create(CultureInfo.InvariantCulture, $"{key}\0{number}")))
        {
            ReturnsPrevious = random.Chance(0.2),
        };

    // It writes one key, and then in a transaction of its own another one, by a comparison with the first: that must be judged as it was.
    private TransactionOperation NextTransaction(int number, byte[] value)
    {
        var one = DrawKey();
        var other = DrawKey();
        var put = new PutOperation(Bytes(one), value) { ReturnsPrevious = random.Chance(0.5) };
        if (one == other)
        {
            return new TransactionOperation([Compare(one)], [put, Read(one)], [Read(other), Delete(one, number)]);
        }

        if (rates.SeparatedValues > 0 && random.Chance(0.4))
        {
            // The range finds another key than it would have before the deletion, so its value is not loaded beforehand.
            return new TransactionOperation(
                [Compare(one)],
                [new PutOperation(Bytes(other), default) { KeepsValue = true }, put],
                [Delete("key1", number), new RangeOperation(Bytes("key"), Bytes("kez"), Limit: 1, Revision: 0, MinModRevision: 0)]);
        }

        var nested = new TransactionOperation(
            [Compare(one)], [new PutOperation(Bytes(other), value)], [Delete(other, number), Read(other)]);

        // No revision has what this range sees between the two writes.
        var between = new RangeOperation(Bytes("key"), Bytes("kez"), Limit: 2, Revision: 0, MinModRevision: 0);
        return new TransactionOperation([Compare(random.Chance(0.5) ? one : other)], [put, between, nested, Read(one)], [nested]);
    }

    private Comparison Compare(string key) => random.Next(1, 4) switch
    {
        1 => new Comparison(Bytes(key), default, KeyField.CreateRevision, Relation.Equal, 0, default),
        2 => new Comparison(Bytes(key), default, KeyField.Version, Relation.Greater, random.Next(0, 2), default),
        3 => new Comparison(Bytes(key), default, KeyField.Value, Relation.Greater, 0, Bytes("request5")),
        _ => new Comparison(Bytes(key), default, KeyField.ModRevision, Relation.Equal, modRevisions.GetValueOrDefault(key), default),
    };

    private static RangeOperation Read(string key) => new(Bytes(key), default, Limit: 0, Revision: 0, MinModRevision: 0);

    private Operation NextRead()
    {
        if (random.Chance(rates.Transactions))
        {
            return new TransactionOperation([Compare(DrawKey())], [Read(DrawKey()), Read(DrawKey())], [Read(DrawKey())]);
        }

        var revision = random.Chance(0.1) && highestRevision > 1 ? random.Next(Math.Max(1, highestRevision - 12), highestRevision) : 0;
        return random.Next(1, 4) switch
        {
            1 => new RangeOperation(Bytes("key"), Bytes("kez"), Limit: 0, revision, MinModRevision: 0),
            2 => new RangeOperation(
                Bytes("values/"), Bytes("values0"), random.Next(1, 5), revision, Math.Max(0, highestRevision - 10)),
            _ => new RangeOperation(Bytes(DrawKey()), default, Limit: 0, revision, MinModRevision: 0),
        };
    }
}
