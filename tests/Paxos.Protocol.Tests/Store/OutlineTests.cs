using Paxos.Primitives;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Views;
using Paxos.Testing.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

[Trait("Rule", "S8")]
public sealed class OutlineTests
{
    [Theory]
    [InlineData(21)]
    [InlineData(22)]
    public void An_outline_and_its_scans_give_the_result_of_the_model(ulong seed)
    {
        var prng = new Prng(seed);
        var store = new KeyValueStore();
        var model = new ModelStore();
        var any = new AnyOperation(prng, model);
        var (outlines, withinRevision) = (0, 0);
        for (var step = 0; step < 2_000; step++)
        {
            var operation = prng.Chance(0.7) ? any.Next() : Transaction([], [Write(any), Wide(any), Write(any), Wide(any), Write(any)]);
            var usefulBytes = OutlineResult.Suits(operation) ? prng.Next(-10, 30) : long.MaxValue;

            var result = store.Budget.Finish(store.ApplyInSteps(operation, long.MaxValue, usefulBytes));
            if (result is OutlineResult { Outline: var outline })
            {
                var cut = new CutAnswer(operation, outline, store.Revision);
                var sent = (OpenViewOperation)OperationCodec.Decode(OperationCodec.Encode(new OpenViewOperation(cut.Scans, 100)));
                result = cut.Complete([.. sent.Scans.Select(scan => Read(store, scan))]);
                outlines++;
                withinRevision += cut.Scans.Count(scan => scan.LaterChanges > 0);
                Assert.InRange(OperationResultCodec.Encode(result).Length, usefulBytes + 1, long.MaxValue);
            }

            Assert.Equal($"step {step}: {Line(model.Execute(operation))}", $"step {step}: {Line(result)}");
        }

        Assert.InRange(outlines, 100, int.MaxValue);
        Assert.InRange(withinRevision, 10, int.MaxValue);
    }

    [Fact]
    public void A_learner_that_lacks_the_transaction_reads_no_range_within_it()
    {
        var store = new KeyValueStore().With(Put("a", "1"));
        Scan[] scans = [new(Range("a", "z", revision: store.Revision), Scan.KeysField) { LaterChanges = 1 }];
        var views = new ViewTable(ViewLimits.Default, new Prng(1));

        var (result, _) = views.Serve(store, default, null, new OpenViewOperation(scans, 100), default);

        Assert.Equal("failed FutureRevision", Line(result!));
    }

    private static Operation Write(AnyOperation any) => Draw(any).First(operation => operation is PutOperation or DeleteRangeOperation);

    private static RangeOperation Wide(AnyOperation any) =>
        Draw(any).OfType<RangeOperation>().First() with { Key = Bytes("k"), Revision = 0 };

    private static IEnumerable<Operation> Draw(AnyOperation any) => Enumerable.Repeat(any, int.MaxValue).Select(source => source.Next());

    private static RangeResult Read(KeyValueStore store, Scan scan)
    {
        var reader = ScanReader.Create(store.Snapshot(), scan);
        KeyValue[] keys = [.. reader.Walk().Where(entry => !entry.IsEmpty).Select(entry => StoreView.ToKeyValue(entry.Key, entry.Version))];
        return new RangeResult(0, keys, reader.More, reader.Count);
    }
}
