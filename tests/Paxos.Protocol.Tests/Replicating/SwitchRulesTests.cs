using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Protocol.Tests.Replicating;

/// <summary>The limits of a fence's deadline and age.</summary>
public sealed class SwitchRulesTests
{
    private const long Date = 1_800_000_000_000;

    private static readonly ReplicaState Fenced = new()
    {
        Stage = ReplicaStage.Fenced,
        SourceId = 1,
        Term = 3,
        FenceOptions = new() { TimeoutMilliseconds = 10_000, Promotes = true },
        Report = new() { Kind = SourceKind.Paxos, FenceDeadline = Date + 10_000 },
    };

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

    [Fact]
    public void A_url_that_several_members_advertise_stands_for_none()
    {
        var rehearsal = new Rehearsal(new FeederContext(new("node", "")), "", FenceOptions.Default, isDryRun: true);
        foreach (var call in rehearsal.Run().TakeWhile(_ => rehearsal.Members.Count == 0))
        {
            (call as ProbeSource)?.Result = new(1, 1, SourceKind.Etcd, "shared");
            (call as ReadSourceMembers)?.Members = [new(1, ["shared", "one"]), new(2, ["shared", "two"])];
            if (call is CheckMembers check)
            {
                var running = Paxos.Replication.MemberState.Running;
                check.Result = [.. check.Urls.Select(url => new MemberFinding(url, running, url == "one" ? 1U : 2U))];
            }
        }

        Assert.Equal(["one", "two"], rehearsal.Members);
    }

    private static ReplicaResult At(ReplicaState state) => new(Revision: 40, Keys: 7, state, true, false, false);

    private static SourceEvidence Ask(ReplicaCondition failure, long age) => new(new() { Failure = new(failure, "") }, [], age);
}
