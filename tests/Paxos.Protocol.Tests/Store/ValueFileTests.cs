using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Serving.Snapshots;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Values;
using Paxos.Store.Views;

namespace Paxos.Protocol.Tests.Store;

/// <summary>A store whose large values are all in files, beside one that has them in memory.</summary>
public sealed class ValueFileTests
{
    private const int Keys = 30;

    private static readonly Configuration Cluster = Configuration.Form([new ConfiguredAcceptor("acceptor1", new DiskId(1, 1))]);

    private readonly MemoryValueFiles files = new();
    private readonly KeyValueStore cached = new();
    private readonly KeyValueStore cold = new();
    private readonly ValueLog log;
    private readonly Prng random = new(7);

    public ValueFileTests()
    {
        log = new ValueLog(files, fileBytes: 4_000);
        cold.Values.Attach(log);
        cold.Values.StartPlacing();
        for (var count = 0; count < 3 * Keys; count++)
        {
            Apply(new PutOperation(Key(count % Keys), Value()));
        }
    }

    [Fact]
    [Trait("Rule", "W4")]
    public void W4_Every_operation_gives_the_same_result_whatever_is_cached()
    {
        for (var count = 0; count < 2_000; count++)
        {
            Apply(Draw());
        }

        Assert.Equal(0, cold.Values.CachedBytes);
        Assert.InRange(cold.Values.BlockingReads, 1_000, long.MaxValue);
    }

    [Fact]
    public void What_an_operation_reads_is_known_beforehand_so_that_it_waits_for_no_disk()
    {
        for (var count = 0; count < 2_000; count++)
        {
            var operation = Draw();
            while (cold.FindUncached([operation], long.MaxValue) is [_, ..] needs)
            {
                needs.ForEach(value => cold.Values.Cache(value.Name, value.Place.ReadFrom(files)!));
            }

            Apply(operation);
        }

        Assert.Equal(0, cold.Values.BlockingReads);
    }

    [Fact]
    public void A_put_that_keeps_its_value_neither_reads_nor_writes_it()
    {
        var written = log.AppendedBytes;

        Apply(new PutOperation(Key(0), default) { KeepsValue = true });

        Assert.Equal((0, written), (cold.Values.BlockingReads, log.AppendedBytes));
        Apply(new CompactOperation(cached.Revision));
        Apply(Get(0));
    }

    [Fact]
    public void An_update_of_Kubernetes_that_succeeds_reads_no_value()
    {
        var revision = cold.Current().ListNewest().First().ReadWithoutValue().ModRevision;

        Assert.Empty(cold.FindUncached([Update(revision)], long.MaxValue));
        Assert.Single(cold.FindUncached([Update(revision - 1)], long.MaxValue));

        TransactionOperation Update(long expected) => new(
            [new(Key(0), default, KeyField.ModRevision, Relation.Equal, expected, default)], [new PutOperation(Key(0), Value())], [Get(0)]);
    }

    [Fact]
    public void The_hash_of_a_store_is_the_same_without_its_files()
    {
        files.Files.Clear();

        Assert.Equal(cached.Snapshot().Hash(0), cold.Snapshot().Hash(0));
    }

    [Fact]
    [Trait("Rule", "W3")]
    public void W3_No_changed_bit_of_any_file_is_answered()
    {
        foreach (var file in files.Files.Values)
        {
            for (var at = 0; at < file.Count; at += 97)
            {
                file[at] ^= (byte)(1 << (at % 8));
                Assert.Throws<ValueUnreadableException>(() => cold.Snapshot().ExportAll().ToList());
                file[at] ^= (byte)(1 << (at % 8));
            }
        }
    }

    // No other learner has a compacted value, so a call that went on in the other view would meet it again and again.
    [Fact]
    public void A_damaged_value_closes_all_views_of_its_state_so_that_a_compacted_list_ends()
    {
        var views = new ViewTable(ViewLimits.Default, random);
        var client = new NodeId("client1", Role.Client);
        var all = Get(0) with { RangeEnd = Key(Keys), Revision = cold.Revision };
        var open = new OpenViewOperation([new Scan(all, Scan.KeysField)], SliceBytes: 1_000);
        var first = (ViewResult)OperationResultCodec.Decode(Work(open).Result);
        Apply(new DeleteRangeOperation(Key(0), Key(Keys)));
        Apply(new CompactOperation(cold.Revision));
        Work(open);
        files.Files.Clear();

        Assert.NotNull(Work(new ReadSliceOperation(first.View, 0)).Unreadable);

        var reopened = views.Serve(cold, new(client, 1), null, open, default).Result;
        Assert.Equal(StoreError.Compacted, Assert.IsType<FailedResult>(reopened).Error);

        ViewWorkDone Work(ViewOperation operation)
        {
            var done = views.Serve(cold, new(client, 1), null, operation, default).Work!.Run();
            views.OnDone(done);
            return done;
        }
    }

    [Theory]
    [InlineData(100)]
    [InlineData(3_000)]
    public void A_snapshot_without_values_expands_to_the_very_one_that_has_them(int chunkBytes)
    {
        var (index, chunks, addresses) = Encode(cold, chunkBytes, separatesValues: true);
        var (whole, wholeChunks, _) = Encode(cached, chunkBytes, separatesValues: false);
        var expander = new SnapshotExpander(index, number => chunks[number], new(addresses, 0), files);

        while (expander.Manifest is null)
        {
            expander.HashNext();
        }

        Assert.Equal(whole.Id, expander.Manifest.Id);
        Assert.InRange(index.Length, 1, whole.Length / 8);
        int[] order = [.. Enumerable.Range(0, wholeChunks.Count), .. Enumerable.Range(0, wholeChunks.Count).Reverse()];
        Assert.All(order, number => Assert.Equal(wholeChunks[number].Hash, expander.ReadChunk(number).Hash));
        files.Files.Clear();
        Assert.Throws<DamagedValueException>(() => expander.ReadChunk(wholeChunks.Count / 2));
    }

    [Fact]
    public void A_snapshot_without_values_gives_a_store_that_misses_all_it_is_not_told_about()
    {
        var (index, chunks, addresses) = Encode(cold, 1_000, separatesValues: true);
        var known = new Queue<long>(addresses.Select((address, at) => at < 5 ? 0 : address));
        var decoder = new SnapshotDecoder(index, Cluster.ClusterId, 1_000) { Locate = (_, _) => (known.Peek(), known.Dequeue() == 0) };

        chunks.ForEach(decoder.Add);

        var store = decoder.Finish().Machine.Store;
        store.Values.Attach(log);
        Assert.Equal((true, 5, cached.Bytes), (store.SeparatesValues, store.Values.MissingCount, store.Bytes));
        Assert.Equal(cached.Bytes - cached.Values.Bytes, store.IndexBytes);
        Assert.Equal(Encoded(cached.Read(Get(Keys - 1))), Encoded(store.Read(Get(Keys - 1))));
    }

    [Fact]
    public void A_load_keeps_its_memory_within_the_bound_and_fails_clearly_on_a_full_disk()
    {
        var spilled = new MemoryValueFiles();
        var importer = new StoreImporter(new StoreMetadata(1_000, 1_000), new ValueSpill(new ValueLog(spilled, 1 << 20), 1 << 20));

        Enumerable.Range(0, 100).ToList().ForEach(Add);
        spilled.Failure = "the disk is full";

        Assert.InRange(importer.Finish().Values.CachedBytes, 0, 3 << 20);
        Assert.InRange(spilled.Found.Sum(file => file.Bytes), 8_000_000, 10_000_000);
        Assert.Equal("the disk is full", Assert.Throws<ValueWriteException>(() => Enumerable.Range(100, 20).ToList().ForEach(Add)).Message);

        void Add(int key) => importer.Add(new KeyValue(Key(key), new byte[100_000], 2 + key, 2 + key, 1));
    }

    private static byte[] Key(long number) => System.Text.Encoding.ASCII.GetBytes($"key{number:D3}");

    private static RangeOperation Get(long key) => new(Key(key), default, Limit: 0, Revision: 0, MinModRevision: 0);

    private static byte[] Encoded(OperationResult result) => OperationResultCodec.Encode(result).ToArray();

    private static (SnapshotManifest, List<SnapshotChunk>, List<long>) Encode(KeyValueStore store, int chunkBytes, bool separatesValues)
    {
        var source = new SnapshotSource(Cluster, Slot.First, ChainHash.Empty, 0, store.Snapshot(), [])
        {
            HasSeparatedValues = separatesValues,
        };
        var encoder = new SnapshotEncoder(source, chunkBytes);
        var chunks = new List<SnapshotChunk>();
        while (encoder.NextChunk(int.MaxValue) is { } chunk)
        {
            chunks.Add(new SnapshotChunk(chunk));
        }

        return (encoder.Manifest!, chunks, encoder.Addresses);
    }

    // Around the length from which a value is large, and alike in their first bytes, so that sorting must read on.
    private byte[] Value() =>
        [.. Enumerable.Range(0, (int)random.Next(250, 600)).Select(at => (byte)(at is > 0 and < 9 ? 0 : random.Next(0, 2) * 127))];

    private Operation Draw()
    {
        var key = random.Next(0, Keys);
        var other = random.Next(0, Keys);
        var range = Get(key) with { RangeEnd = Key(key + 4), Limit = random.Next(0, 3) };
        return random.Next(1, 12) switch
        {
            1 => new PutOperation(Key(key), default) { KeepsValue = true },
            2 => new DeleteRangeOperation(Key(key), Key(key + 2)) { ReturnsPrevious = true },
            3 => range with { Revision = cached.Revision - random.Next(0, 9) },
            4 => range with { SortBy = KeyField.Value, IsDescending = random.Chance(0.5) },
            5 => new CompareAndSetOperation(Key(key), Value(), 0),
            6 => new ChangesOperation(Key(0), Key(Keys), cached.Revision - random.Next(0, 9)) { ReturnsPrevious = true },
            7 => new CompactOperation(cached.Revision - 5),
            8 => new TransactionOperation(
                [new(Key(other), Key(other + 2), KeyField.Value, Relation.Greater, 0, Value())],
                [new PutOperation(Key(key), Value()) { ReturnsPrevious = true }],
                [range]),
            _ => new PutOperation(Key(key), Value()) { ReturnsPrevious = random.Chance(0.5) },
        };
    }

    private void Apply(Operation operation)
    {
        Assert.Equal(Encoded(cached.Apply(operation)), Encoded(cold.Apply(operation)));
        cached.Sweep();
        cold.Sweep();
        log.Flush();
        cold.Values.Evict(0);
    }
}
