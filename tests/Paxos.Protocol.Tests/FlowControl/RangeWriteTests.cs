using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Sessions;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Tests.FlowControl;

[Trait("Rule", "S7")]
public sealed class RangeWriteTests
{
    private static readonly RangeOperation Prefix = new("q/"u8.ToArray(), "q0"u8.ToArray(), 1, 0, 0);
    private static readonly RangeOperation Single = Prefix with { RangeEnd = default };

    [Fact]
    public void Only_a_write_with_a_range_has_a_shape_and_single_keys_do_not_change_it()
    {
        Operation[] without = [Prefix, new DeleteRangeOperation(Prefix.Key, default), Then(Single)];
        Operation[] different =
        [
            Then(Prefix),
            Then(Prefix with { SortBy = KeyField.CreateRevision }),
            Then(Prefix with { Key = "q/1"u8.ToArray() }),
            new DeleteRangeOperation(Prefix.Key, Prefix.RangeEnd),
            new TransactionOperation([new(Prefix.Key, Prefix.RangeEnd, KeyField.Version, Relation.Equal, 0, default)], [], []),
        ];

        Assert.All(without, operation => Assert.Null(RangeWrite.Of(operation)));
        Assert.Distinct(different.Select(operation => RangeWrite.Of(operation)!.Shape));
        Assert.Equal(RangeWrite.Of(Then(Prefix))!.Shape, RangeWrite.Of(new TransactionOperation([], [Single], [Then(Prefix)]))!.Shape);
    }

    [Fact]
    public void A_shape_is_charged_what_it_took_and_one_cheap_run_does_not_make_it_cheap()
    {
        var costs = new RangeWriteCosts();
        RangeWrite first = new(7), second = new(7);
        costs.OnSent(first);
        costs.OnSent(second);
        Assert.True(first.ExpectedVisits < RangeWriteCosts.CostlyVisits && second.ExpectedVisits > RangeWriteCosts.CostlyVisits);

        first.Visits = 400_000;
        costs.OnDone(first);
        Assert.Equal((400_000, 400_000), (costs.Estimate(new(7)), costs.Estimate(new(8))));

        costs.OnDone(second);
        Assert.Equal(300_000, costs.Estimate(new(7)));
    }

    [Fact]
    public void The_work_of_a_command_reaches_its_client_node_and_ordinary_responses_do_not_grow()
    {
        var plain = new CommandResponse(new CommandKey(SessionId.Of(new Slot(1), 0), 1), CommandResponseKind.Executed, new byte[] { 1 });
        var before = MessageCodec.Encode(new CommandResponses([plain, plain]));
        var after = MessageCodec.Encode(new CommandResponses([plain, plain with { Visits = 400_000 }]));

        Assert.Equal([0, 400_000], ((CommandResponses)MessageCodec.Decode(after)).Responses.Select(response => response.Visits));
        Assert.Equal(before.ToArray(), after[..before.Length].ToArray());
        Assert.True(after.Length > before.Length);
    }

    private static TransactionOperation Then(Operation operation) => new([], [operation], []);
}
