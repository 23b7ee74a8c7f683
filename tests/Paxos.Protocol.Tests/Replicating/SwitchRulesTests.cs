using Paxos.Protocol.Replicating;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Tests.Replicating;

/// <summary>The limits of a fence's deadline and age, and the kinds of forced promotion.</summary>
public sealed class SwitchRulesTests
{
    private const long Date = 1_800_000_000_000;

    private static readonly FenceOrder Order = new("http://west:1,http://west:2") { TimeoutMilliseconds = 10_000, Promotes = true };

    private static readonly ReplicaState Fenced = new()
    {
        Stage = ReplicaStage.Fenced,
        SourceId = 1,
        Term = 3,
        OwnUrls = Order.Encode(),
        Report = new() { Kind = SourceKind.Paxos, Members = Order.EncodeStart(["http://east:1"], Date) },
    };

    [Fact]
    public void An_order_is_read_back_from_the_state()
    {
        Assert.Equal(Order, FenceOrder.Of(Fenced));
        Assert.Equal(["http://east:1"], FenceOrder.MembersOf(Fenced));
        Assert.Equal("http://west:1", new FenceOrder("http://west:1").Encode());
    }

    [Theory]
    [Trait("Rule", "Y7")]
    [InlineData(4_000, 4_000, 6_000)]
    [InlineData(0, 86_400_000, 0)]
    [InlineData(10_000, -86_400_000, 0)]
    public void A_deadline_comes_by_either_clock(long elapsed, long dateChange, long expected)
    {
        var context = new FeederContext(new("node", "")) { Date = Date };
        context.Observe(At(Fenced));
        var fence = new Tenure(context).Fence;
        Assert.Equal(10_000, fence.FindTimeLeft());

        context.Now = context.Now.Plus(elapsed);
        context.Date += dateChange;

        Assert.Equal(expected, fence.FindTimeLeft());
    }

    [Theory]
    [InlineData(0, 5_000)]
    [InlineData(5_000, 0)]
    public void An_observation_ages_by_either_clock(long elapsed, long dateChange)
    {
        var context = new FeederContext(new("node", "")) { Date = Date };
        context.Observe(At(Fenced));
        var tenure = new Tenure(context);
        tenure.AddSample(context.Revision, context.Now);

        context.Now = context.Now.Plus(elapsed);
        context.Date += dateChange;

        Assert.Equal(context.Date - 5_000, tenure.CreateReport().CurrentAt);
    }

    [Theory]
    [Trait("Rule", "Y8")]
    [InlineData(180_000, 0, false)]
    [InlineData(180_001, 0, true)]
    [InlineData(180_001, 40, false)]
    [InlineData(0, 41, true)]
    public void A_silent_source_needs_a_recent_fence_or_its_last_revision(long age, long revision, bool isRefused)
    {
        var plan = PromotionPlans.Promote(At(Fenced), new(false, SourceRevision: revision), Ask(ReplicaCondition.SourceUnreachable, age));

        Assert.Equal(isRefused, plan.IsRefused);
    }

    [Theory]
    [Trait("Rule", "Y9")]
    [InlineData(ReplicaCondition.SourceUnreachable, false, true)]
    [InlineData(ReplicaCondition.SourceUnreachable, true, false)]
    [InlineData(ReplicaCondition.SourceDenied, false, false)]
    public void Only_a_promotion_in_the_absence_of_the_source_supersedes_it(ReplicaCondition failure, bool detaches, bool supersedes)
    {
        var plan = PromotionPlans.Promote(At(Fenced with { Stage = ReplicaStage.Streaming }), new(true, detaches), Ask(failure, age: 0));

        Assert.IsType<ForcePromotion>(plan.Command);
        Assert.Equal(supersedes, plan.Supersession is not null);
    }

    private static ReplicaResult At(ReplicaState state) => new(Revision: 40, Keys: 7, state, true, false, false);

    private static SourceEvidence Ask(ReplicaCondition failure, long age) => new(new() { Failure = new(failure, "") }, [], age);
}
