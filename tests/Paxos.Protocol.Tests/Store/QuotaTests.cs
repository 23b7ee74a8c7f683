using Paxos.Primitives;
using Paxos.Serving.Snapshots;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using static Paxos.Protocol.Tests.Snapshots.SnapshotSamples;
using static Paxos.Protocol.Tests.Store.UserSamples;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

[Trait("Rule", "M5")]
public sealed class QuotaTests
{
    // A key of three bytes with a value of seven.
    private const int Entry = 250;
    private const string Seven = "1234567";

    private readonly KeyValueStore store = new();

    [Fact]
    public void A_full_prefix_stops_only_itself_and_recovers_by_a_deletion()
    {
        store.With(Put("a/1", Seven), Quota("a/", 2 * Entry), Put("a/2", Seven));

        var refusal = Assert.IsType<FailedResult>(store.Apply(Put("a/3", Seven)));

        Assert.Equal((StoreError.PrefixFull, 3), (refusal.Error, store.Revision));
        Assert.Contains("\"a/\"", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(StoreError.PrefixFull, store.ErrorOf(CompareAndSet("a/3", Seven, 0)));
        store.With(Put("a", Seven), Put("b/1", Seven), Put("a/2", "7654321"), Delete("a/1"), Put("a/3", Seven));
        Assert.Equal("a/=500/500", List());
    }

    [Fact]
    public void Appends_and_leases_count()
    {
        store.With(Quota("values/", 300), Quota("a/", Entry), new AppendOperation(default), new GrantLeaseOperation(1, 5));
        store.With(Put("a/1", Seven) with { Lease = 1 });

        Assert.Equal(StoreError.PrefixFull, store.ErrorOf(new AppendOperation(default)));
        store.PassTime(6_000);
        Assert.Equal("a/=0/250 values/=267/300", List());
    }

    [Fact]
    public void Below_what_is_stored_only_growth_is_refused()
    {
        store.With(Put("a/1", Seven), Put("a/2", Seven), Quota("a/", 1));

        store.With(Put("a/1", "7654321"), Put("a/1", "short"), Put("a/2", "") with { KeepsValue = true });

        Assert.Equal(StoreError.PrefixFull, store.ErrorOf(Put("a/1", "longer")));
        store.With(Quota("a/", 0), Put("a/1", "longer"));
        Assert.Empty(store.Quotas);
    }

    [Fact]
    public void A_transaction_counts_as_a_whole_and_frees_a_key_only_once()
    {
        store.With(Quota("a/", 2 * Entry), Put("a/1", Seven), Put("a/2", Seven));
        Operation[] twice = [Delete("a/1"), Delete("a/0", "a/2"), Put("a/3", Seven), Put("b/1", Seven)];

        Assert.Equal(StoreError.PrefixFull, store.ErrorOf(Transaction([], [.. twice, Transaction([], [Put("a/4", Seven)])])));
        Assert.Equal(3, store.Revision);
        store.With(Transaction([], twice, Put("a/5", Seven), Put("a/6", Seven)));
        Assert.Equal("a/=500/500", List());
    }

    [Fact]
    public void Nested_quotas_count_as_a_plain_sum_does_whatever_their_order()
    {
        var random = new Prng(1);
        for (var step = 0; step < 3_000; step++)
        {
            var name = string.Concat(Enumerable.Range(0, (int)random.Next(1, 4)).Select(_ => (char)random.Next('a', 'c')));
            var before = store.Quotas.ToList();
            var operation = random.Next(1, 10) switch
            {
                1 => Quota(name, random.Chance(0.4) ? 0 : random.Next(1, 4_000)),
                <= 3 => Delete(name, $"{name}b"),
                _ => (Operation)Put(name, new string('v', (int)random.Next(0, 200))),
            };

            store.Apply(operation);

            var keys = store.Snapshot().ListNewest().Select(key => key.Read()).Where(key => !key.IsTombstone).ToList();
            Assert.All(store.Quotas, use => Assert.Equal(
                keys.Where(key => key.Key.Span.StartsWith(use.Quota.Prefix.Span)).Sum(key => 240 + key.Key.Length + key.Value.Length),
                use.Bytes));
            Assert.True(operation is SetQuotaOperation
                || before.Zip(store.Quotas).All(it => it.Second.Bytes <= Math.Max(it.First.Bytes, it.First.Quota.BytesMax)));
        }
    }

    [Fact]
    public void Only_root_sets_one_and_a_user_sees_those_of_what_it_may_read_whole()
    {
        store.With(AddUsers).With(Enable, Grant(KeyAccess.ReadWrite, "a/", "b/5"), Quota("a/", 9), Quota("b/", 9));

        Assert.Equal(StoreError.PermissionDenied, store.ErrorOf(Quota("a/", 0).By(Ann)));
        Assert.Equal("a/=0/9", Line(store.Read(new QuotasOperation().By(Ann))));
        Assert.Equal("a/=0/9 b/=0/9", List());
    }

    [Fact]
    public void Limits_are_refused()
    {
        store.With(Enumerable.Range(0, PrefixQuota.CountMax).Select(number => Quota($"{number}/", 1)));
        SetQuotaOperation[] wrong = [Quota("", 1), Quota(new('x', 257), 1), Quota("0/", -1), Quota("0/", long.MaxValue), Quota("x", 1)];

        Assert.All(wrong, change => Assert.Equal(StoreError.QuotaLimit, store.ErrorOf(change)));
        store.With(Quota("0/", 2), Quota("x", 0));
    }

    [Fact]
    public void They_are_in_snapshots_of_format_5_which_ends_with_the_last_one()
    {
        var machine = Machine(2);
        var managed = new SetQuotaOperation(new(Bytes("a/"), Entry) { IsManaged = true });
        machine.Store.With(Put("a/1", "old"), OperationCodec.Decode(OperationCodec.Encode(managed)), Put("a/1", Seven));

        var (manifest, chunks) = Encode(Source(machine), chunkBytes: 16, itemsMax: 1);
        var restored = Decode(SnapshotManifest.Decode(manifest.Bytes), chunks).Machine;

        Assert.Equal((5, DigestOf(machine)), (manifest.Bytes.Span[8], DigestOf(restored)));
        Assert.True(restored.Store.Quotas.Single() is { Bytes: Entry, Quota.IsManaged: true });
        OriginStep.Prepare(restored.Store, nextRevision: 1_000, keepsTimeLeft: false);
        Assert.Equal(StoreError.PrefixFull, restored.Store.ErrorOf(Put("a/2", "")));
        machine.Store.With(Quota("a/", 0));
        Assert.Equal(2, Encode(Source(machine)).Manifest.Bytes.Span[8]);
    }

    private static SetQuotaOperation Quota(string prefix, long bytes) => new(new(Bytes(prefix), bytes));

    private string List() => Line(OperationResultCodec.Decode(OperationResultCodec.Encode(store.Read(new QuotasOperation().By(Root)))));
}
