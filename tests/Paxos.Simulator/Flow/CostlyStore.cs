using Paxos.Store;
using Paxos.Store.Work;

namespace Paxos.Simulator.Flow;

/// <summary>A kind of small request that takes long.</summary>
/// <param name="Milliseconds">What it takes once the store is filled. It does not come from the estimate that is being tested.</param>
internal sealed record CostlyKind(string Name, Operation Operation, double Milliseconds);

/// <summary>
/// The sizes of a store in which a queue, a lease and some values grow from nothing within two seconds. Everything else in it is empty.
/// </summary>
internal sealed class CostlyStore(FlowRun run, long fillStart) : IStoreSizes
{
    public const long FillMilliseconds = 2_000;

    private const long QueueKeys = 200_000;
    private const long KeyBytes = 16;
    private const long LeaseKeys = 20_000;
    private const long ValueBytes = 1 << 20;
    private const long LargeLease = 7;

    private static readonly byte[] Large = "value"u8.ToArray();
    private static readonly RangeOperation GetLarge = new(Large, default, 0, 0, 0);
    private static readonly RangeOperation Oldest = OldestOf("q/");
    private static readonly PutOperation Put = new("key"u8.ToArray(), default);

    public static IReadOnlyList<CostlyKind> Kinds { get; } =
    [
        new("the oldest key of a queue", Then(Put, Oldest), 50),
        new("a filter on a queue", Then(Put, Oldest with { SortBy = KeyField.Key, MinModRevision = 9 }), 30),
        new("a count at an old revision", Then(Put, Oldest with { HasCountOnly = true, Revision = 2 }), 30),
        new("a deletion", new DeleteRangeOperation(Oldest.Key, Oldest.RangeEnd), 100),
        new("a revocation", new RevokeLeaseOperation(LargeLease), 50),
        new("a lease's keys, through the log", new TimeToLiveOperation(LargeLease, HasKeys: true), 10),
        new("gets of large values", Then([Put, .. Enumerable.Repeat(GetLarge, 32)]), 50),
        new("comparisons of large values", Then(Put) with { Comparisons = [.. Enumerable.Repeat(Compare(KeyField.Value), 32)] }, 50),
        new("a failed creation", new TransactionOperation([Compare(KeyField.CreateRevision)], [Put], [GetLarge]), 2),
        new("a previous value", new PutOperation(Large, default) { ReturnsPrevious = true }, 2),
        new("a kept value", new PutOperation(Large, default) { KeepsValue = true }, 8),
    ];

    /// <summary>How far the store is filled, from 0 to 1.</summary>
    public double Filled => Math.Clamp((double)(run.Agenda.Now - fillStart) / FillMilliseconds, 0, 1);

    public StoreTotals Totals => new(1 + Scale(QueueKeys + LeaseKeys), KeyBytes, KeyBytes + Scale(ValueBytes), HasColdValues: false);

    /// <summary>The transaction with which etcd's clients ask for a lock.</summary>
    public static Operation LockOf(string name) => Then(Put, OldestOf(name));

    public RangeSize Measure(KeyRange range, long revision)
    {
        var keys = range.From.Span.SequenceEqual(Oldest.Key.Span) ? Scale(QueueKeys) : 0;
        return range.From.Span.SequenceEqual(Large)
            ? new(1, 1, 0, Scale(ValueBytes))
            : new(keys, keys, revision > 0 ? keys : 0, keys * KeyBytes);
    }

    public long CountKeysOf(long lease) => lease == LargeLease ? Scale(LeaseKeys) : 0;

    private static TransactionOperation Then(params Operation[] steps) => new([], steps, []);

    private static Comparison Compare(KeyField field) => new(Large, default, field, Relation.Equal, 0, default);

    private static RangeOperation OldestOf(string prefix)
    {
        var range = KeyRange.OfPrefix(System.Text.Encoding.UTF8.GetBytes(prefix));
        return new(range.From, range.RangeEnd, Limit: 1, 0, 0) { SortBy = KeyField.CreateRevision };
    }

    private long Scale(long full) => (long)(full * Filled);
}
