using Paxos.Primitives;
using Paxos.Store.Engine;
using Paxos.Testing.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

/// <summary>
/// Thousands of random operations on the store and on <see cref="ModelStore"/>, which must agree on every answer.
/// </summary>
public class KeyValueStoreModelTests
{
    private static readonly string[] Answers =
    [
        "changes", "compacted", "compared", "deleted", "failed", "lease", "leases", "left", "range", "revoked", "transaction", "written",
    ];

    [Theory]
    [InlineData(11)]
    [InlineData(12)]
    [InlineData(13)]
    public void Every_answer_is_that_of_the_model(ulong seed)
    {
        var prng = new Prng(seed);
        var store = new KeyValueStore();
        var model = new ModelStore();
        var any = new AnyOperation(prng, model);
        var answers = new SortedDictionary<string, int>();
        var time = 0L;
        for (var step = 0; step < 3_000; step++)
        {
            if (prng.Chance(0.2))
            {
                time += prng.Next(0, 3_000);
                store.PassTime(time);
                model.PassTime(time);
                store.Sweep();
            }

            var operation = any.Next();

            var answer = Line(store.Apply(operation));

            Assert.Equal($"step {step}: {Line(model.Execute(operation))}", $"step {step}: {answer}");
            Assert.Equal(model.Revision, store.Revision);
            Assert.Equal(model.CompactRevision, store.CompactRevision);
            store.CheckShape();
            if (step % 50 == 0)
            {
                AssertKeepsTheSame(store, model);
            }

            var kind = answer.Split(' ')[0];
            answers[kind] = answers.GetValueOrDefault(kind) + 1;
        }

        // A run that never reached one of the answers would prove little about it.
        Assert.Equal(Answers, answers.Keys);
        Assert.All(answers, entry => Assert.True(entry.Value >= 10, $"only {entry.Value} answers were {entry.Key}"));
    }

    [Theory]
    [Trait("Rule", "M7")]
    [InlineData(1)]
    [InlineData(40)]
    public void Pauses_change_no_answer_and_show_no_part_of_an_operation(int visitsPerStep)
    {
        var store = new KeyValueStore();
        var model = new ModelStore();
        var any = new AnyOperation(new Prng(14), model);
        var pauses = 0;
        for (var step = 0; step < 2_000; step++)
        {
            var operation = any.Next();
            store.Budget.BeginStep(visitsPerStep);
            var work = store.ApplyInSteps(operation, long.MaxValue);
            for (; !work.IsCompleted; pauses++)
            {
                var read = any.Next() is var drawn && OperationRules.IsReadOnly(drawn) ? drawn : Range("\0", "\0");
                Assert.Equal(Line(model.Execute(read)), Line(store.Read(read)));
                store.Budget.BeginStep(visitsPerStep);
                store.Budget.Resume();
            }

            Assert.Equal(Line(model.Execute(operation)), Line(work.GetResult()));
            store.Sweep();
        }

        AssertKeepsTheSame(store, model);
        Assert.InRange(pauses, 50, int.MaxValue);
    }

    // The number comes from a run on version 0.6.0. Learners of both versions compare their states during an upgrade.
    [Theory]
    [Trait("Rule", "M7")]
    [InlineData(50)]
    [InlineData(int.MaxValue)]
    public void Large_operations_and_sweeps_give_the_state_of_the_released_version(int visitsPerStep)
    {
        var store = new KeyValueStore();
        store.Budget.BeginStep(visitsPerStep);

        Assert.Equal(0x6D9FC9CA4460CB21UL, LargeStoreTrace.Run(store));
    }

    private static void AssertKeepsTheSame(KeyValueStore store, ModelStore model)
    {
        var view = store.Snapshot();
        Assert.Equal(model.Kept().Select(Line), view.Export().Select(Line));
        Assert.Equal(model.Leases, view.Leases.Select(lease => lease.Id));

        var imported = Imports.ToStore(view.Metadata, view.Leases, view.ExportAll());
        imported.CheckShape();
        Assert.Equal(store.Digest(), imported.Digest());
        Assert.Equal(store.Bytes, imported.Bytes);
        Assert.Equal(store.KeyCount, imported.KeyCount);
        var everything = Changes("", "\0", Math.Max(store.CompactRevision, 1));
        Assert.Equal(Line(store.Read(everything)), Line(imported.Read(everything)));
    }
}
