using Paxos.Consensus.Log;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Views;
using Paxos.Store.Work;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.FlowControl;

/// <summary>The estimate of a write, beside the work that a real store then does.</summary>
[Trait("Rule", "S7")]
public sealed class WriteWorkTests
{
    private const int Keys = 4_000;
    private const int LargeBytes = 1 << 20;

    private static readonly RangeOperation Oldest = Range("q/", "q0", limit: 1) with { SortBy = KeyField.CreateRevision };

    private static readonly Dictionary<string, Operation> Heavy = new()
    {
        ["oldest key"] = After(Oldest),
        ["nested, in the other branch"] = Transaction([If("x", KeyField.Version, Relation.Equal, 9)], [], After(Oldest)),
        ["all keys"] = After(Range("q/", "q0")),
        ["filter"] = After(Range("q/", "q0", limit: 1, minModRevision: long.MaxValue)),
        ["first key behind deleted ones"] = After(Range("gone/", "gone0", limit: 1)),
        ["deleted keys at an old revision"] = After(Range("gone/", "gone0", revision: 2 * Keys)),
        ["count at an old revision"] = After(Range("q/", "q0", revision: 2) with { HasCountOnly = true }),
        ["comparison of a range"] = Transaction([If("q/", KeyField.Version, Relation.Greater, 0, "q0")], [Put("a", "1")]),
        ["deletion"] = Delete("q/", "q0"),
        ["revocation"] = new RevokeLeaseOperation(1),
        ["keys of a lease"] = new TimeToLiveOperation(1, HasKeys: true),
        ["failed creation"] = Transaction([If("large", KeyField.CreateRevision, Relation.Equal, 0)], [Put("large", "1")], Range("large")),
        ["overwritten value"] = After(Range("shrunk", revision: (2 * Keys) + 3)),
        ["comparison of a value"] = Transaction([If("large", KeyField.Value, Relation.Equal, 0)], [Put("a", "1")]),
        ["sort by value"] = After(Range("l", "m", limit: 1) with { SortBy = KeyField.Value, HasKeysOnly = true }),
        ["previous value"] = Put("large", "1") with { ReturnsPrevious = true },
        ["kept value"] = Put("large", "") with { KeepsValue = true },
        ["deleted value"] = Delete("large") with { ReturnsPrevious = true },
        ["failed swap"] = CompareAndSet("large", "1", expectedModRevision: 1),
    };

    private static readonly Dictionary<string, Operation> Light = new()
    {
        ["lock with a new name"] = After(Range("lock/", "lock0", limit: 1) with { SortBy = KeyField.CreateRevision }),
        ["Kubernetes' update"] =
            Transaction([If("q/0001", KeyField.ModRevision, Relation.Equal, 3)], [Put("q/0001", "1")], Range("q/0001")),
        ["first keys"] = After(Range("q/", "q0", limit: 10) with { HasKeysOnly = true }),
        ["count"] = After(Range("q/", "q0") with { HasCountOnly = true }),
        ["key of a large value"] = After(Range("large") with { HasKeysOnly = true }),
        ["revocation of another lease"] = new RevokeLeaseOperation(2),
    };

    private readonly KeyValueStore store = new();

    public static TheoryData<string> HeavyNames => [.. Heavy.Keys];

    public static TheoryData<string> LightNames => [.. Light.Keys];

    [Theory]
    [MemberData(nameof(HeavyNames))]
    public void A_write_is_light_in_an_empty_store_and_weighs_about_its_work_in_a_filled_one(string name)
    {
        var write = Heavy[name];
        Assert.InRange(Estimate(write), 0, WorkLimits.LightVisits);
        Fill();

        var estimate = Estimate(write);
        var worst = WriteWork.Estimate(write, store.Sizes.Totals);
        var before = store.Budget.Meter.Visits;
        var resultBytes = OperationResultCodec.Encode(store.Apply(write)).Length;

        Assert.True(WorkLimits.MayBeHeavy(write));
        Assert.InRange(estimate, WorkLimits.LightVisits + 1, worst);
        Assert.InRange(store.Budget.Meter.Visits - before + (resultBytes / 64), 0, 3 * estimate);
    }

    [Theory]
    [MemberData(nameof(LightNames))]
    public void An_ordinary_write_is_light_beside_large_values_and_ranges(string name)
    {
        Fill();

        Assert.InRange(Estimate(Light[name]), 0, WorkLimits.LightVisits);
    }

    [Fact]
    public void A_write_whose_work_follows_from_its_size_is_never_weighed()
    {
        var create = Transaction([If("a", KeyField.ModRevision, Relation.Equal, 0)], [Put("a", "1")]);
        Operation[] plain = [Put("a", "1"), Delete("a"), new RenewLeaseOperation(1), new CompactOperation(1), create, Range("a", "b")];

        Assert.DoesNotContain(plain, WorkLimits.MayBeHeavy);
    }

    [Fact]
    public void Thousands_of_nested_steps_are_heavy_and_take_a_bounded_time_to_weigh()
    {
        Fill();
        var write = Transaction([], [.. Enumerable.Repeat(Transaction([], [.. Enumerable.Repeat(Range("q/0001"), 64)]), 64)]);
        var before = store.Budget.Meter.Visits;

        Assert.InRange(Estimate(write), WorkLimits.CostlyVisits, WriteWork.VisitsMax);
        Assert.InRange(store.Budget.Meter.Visits - before, 0, WorkBudget.UsualVisits / 2);
    }

    [Fact]
    public void A_question_and_its_answer_survive_their_encoding_and_a_malformed_write()
    {
        Fill();
        var write = Transaction([], [Put("a", new string('v', 1_000)), Oldest]);
        var stripped = OperationCodec.Encode(WriteWork.WithoutValues(write));
        var question = OperationCodec.Encode(new WeighOperation([new byte[] { 99 }, stripped]));

        var encoded = OperationResultCodec.Encode(store.Sizes.Weigh((WeighOperation)OperationCodec.Decode(question)));

        var answer = Assert.IsType<WeightsResult>(OperationResultCodec.Decode(encoded));
        Assert.Equal([0, Estimate(write)], answer.Visits);
        Assert.Equal(new((2 * Keys) + 2, "gone/0000".Length, "shrunk".Length + LargeBytes, HasColdValues: false), answer.Totals);
        Assert.InRange(question.Length, 0, 100);
    }

    [Fact]
    public void The_work_that_a_learner_reports_reaches_its_client_node_and_ordinary_responses_do_not_grow()
    {
        var plain = new CommandResponse(new CommandKey(SessionId.Of(new Slot(1), 0), 1), CommandResponseKind.Executed, new byte[] { 1 });
        var before = MessageCodec.Encode(new CommandResponses([plain, plain]));
        var after = MessageCodec.Encode(new CommandResponses([plain, plain with { Visits = 400_000 }]));

        Assert.Equal([0, 400_000], ((CommandResponses)MessageCodec.Decode(after)).Responses.Select(response => response.Visits));
        Assert.Equal(before.ToArray(), after[..before.Length].ToArray());
        Assert.True(after.Length > before.Length);
    }

    private static TransactionOperation After(Operation step) => Transaction([], [Put("a", "1"), step]);

    private long Estimate(Operation write) => WriteWork.Estimate(write, store.Sizes);

    private void Fill()
    {
        store.Apply(new GrantLeaseOperation(1, 60));
        for (var number = 0; number < Keys; number++)
        {
            store.Apply(Put($"q/{number:D4}", "1") with { Lease = 1 });
            store.Apply(Put($"gone/{number:D4}", "1"));
        }

        store.Apply(new PutOperation(Bytes("large"), new byte[LargeBytes]));
        store.Apply(new PutOperation(Bytes("shrunk"), new byte[LargeBytes]));
        store.Apply(Put("shrunk", "1"));
        store.Apply(Delete("gone/", "gone0"));
    }
}
