using Google.Protobuf;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.Protos.Etcd;
using Paxos.Primitives;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Views;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>The bytes that a learner encodes are those that the protobuf library makes of the store's ordinary results.</summary>
public sealed class ViewEncodingTests
{
    [Theory]
    [InlineData(1, 16)]
    [InlineData(2, 17)]
    [InlineData(3, 100)]
    [InlineData(4, 5_000)]
    public void Slices_in_any_order_give_the_bytes_of_the_ordinary_results(ulong seed, int sliceBytes)
    {
        var prng = new Prng(seed);
        var store = Fill(prng);
        for (var round = 0; round < 150; round++)
        {
            var scans = Enumerable.Range(0, (int)prng.Next(1, 3)).Select(_ => NextScan(prng, store)).ToList();
            var expected = scans.ConvertAll(scan => Read(store, scan));
            var view = store.Snapshot();
            var reader = new ViewReader([.. scans.Select(scan => (view, scan))], sliceBytes);
            store.Apply(NextWrite(prng));

            while (reader.Measure(steps: 7).Count == 0)
            {
            }

            var all = expected.SelectMany(it => it.Entries).ToList();
            var ends = all.Select((_, index) => all.Take(index + 1).Sum(entry => entry.Length)).ToList();
            var slices = all.SelectMany(entry => entry).Chunk(sliceBytes).Index().Reverse();
            Assert.Equal(expected.Select(it => it.Size), reader.Measure(0));
            foreach (var (index, bytes) in slices)
            {
                var slice = (SliceResult)OperationResultCodec.Decode(reader.ReadSlice(index));
                var end = (index * sliceBytes) + bytes.Length;
                Assert.Equal(bytes, slice.Bytes.ToArray());
                Assert.Equal(ends.First(entryEnd => entryEnd >= end) - end, slice.Overhang);
            }
        }
    }

    private static KeyValueStore Fill(Prng prng)
    {
        var store = new KeyValueStore();
        store.Apply(new GrantLeaseOperation(-5, 100));
        store.Apply(new GrantLeaseOperation(1L << 40, 100));
        for (var count = 0; count < 300; count++)
        {
            store.Apply(NextWrite(prng));
        }

        store.Apply(new CompactOperation(store.Revision / 2));
        store.Sweep();
        return store;
    }

    private static byte[] NextKey(Prng prng) => [(byte)prng.Next(1, 8), (byte)prng.Next(0, 9)];

    private static Operation NextWrite(Prng prng) => prng.Chance(0.05)
        ? new DeleteRangeOperation(NextKey(prng), NextKey(prng))
        : new PutOperation(NextKey(prng), Enumerable.Repeat((byte)prng.Next(0, 3), (int)prng.Next(0, 3) * 70).ToArray())
        {
            Lease = prng.Next(0, 3) switch { 0 => -5, 1 => 1L << 40, _ => 0 },
        };

    private static Scan NextScan(Prng prng, KeyValueStore store)
    {
        var key = NextKey(prng);
        var revision = prng.Next(store.CompactRevision, store.Revision);
        var end = prng.Next(0, 5) switch { 0 => [], 1 => NextKey(prng), _ => [0] };
        return prng.Chance(0.3)
            ? new(
                new ChangesOperation(key, end, revision) { ReturnsPrevious = prng.Chance(0.7), SkipsPuts = prng.Chance(0.2) },
                Scan.EventsField)
            : new(
                new RangeOperation(key, end, prng.Chance(0.5) ? 0 : prng.Next(1, 30), revision, prng.Chance(0.2) ? revision - 30 : 0)
                {
                    SortBy = prng.Chance(0.5) ? KeyField.Key : (KeyField)prng.Next((int)KeyField.Key, (int)KeyField.Value),
                    IsDescending = prng.Chance(0.3),
                    HasKeysOnly = prng.Chance(0.2),
                    HasCountOnly = prng.Chance(0.1),
                },
                Scan.KeysField);
    }

    private static (List<byte[]> Entries, ScanSize Size) Read(KeyValueStore store, Scan scan)
    {
        var result = store.Read(scan.Source);
        List<byte[]> entries = result is RangeResult range
            ? [.. range.KeyValues.Select(pair => new RangeResponse { Kvs = { EtcdResponses.ToKeyValue(pair) } }.ToByteArray())]
            :
            [
                .. ((ChangesResult)result).Changes.Where(change => change.Current.ModRevision == scan.Revision)
                    .Select(change => new WatchResponse { Events = { WatchEncodingTests.ToEvent(change) } }.ToByteArray()),
            ];
        var (more, count) = result is RangeResult keys ? (keys.More, keys.Count) : default;
        return (entries, new(entries.Sum(entry => entry.Length), more, count));
    }
}
