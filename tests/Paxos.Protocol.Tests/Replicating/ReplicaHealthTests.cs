using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Protocol.Tests.Replicating;

/// <summary>How old a replica takes its feeder's last report to be.</summary>
public sealed class ReplicaHealthTests
{
    private const long Start = 1_800_000_000_000;

    private static readonly ReplicaState Streaming = new() { Stage = ReplicaStage.Streaming, SourceId = 2 };

    private readonly FeederContext context = new(new("node", "")) { ClusterId = 1, Date = Start };

    [Fact]
    public void A_command_that_is_no_report_does_not_end_the_lag()
    {
        var reported = Streaming with { Report = new() { CurrentAt = Start } };
        Observe(Streaming, afterSeconds: 0);
        Assert.Equal(ReplicaCondition.Streaming, Observe(reported, afterSeconds: 0));

        Assert.Equal(ReplicaCondition.Lagging, Observe(reported with { Feeder = "other", Epoch = 1 }, afterSeconds: 60));

        Assert.Equal(ReplicaCondition.Streaming, Observe(reported with { Report = new() { CurrentAt = context.Date } }, afterSeconds: 1));
    }

    [Fact]
    public void The_time_as_a_primary_is_no_lag()
    {
        Observe(ReplicaState.Initial, afterSeconds: 0);

        Assert.Equal(ReplicaCondition.Streaming, Observe(Streaming, afterSeconds: 3_600));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_waiting_primary_advises_force_only_where_that_is_accepted(bool isDenied)
    {
        var waiting = new ReplicaState { Partner = new("west", 2), AwaitsPartner = true };
        var failure = isDenied ? ReplicaProblem.LoginRequired("west") : new(ReplicaCondition.SourceUnreachable, "silent");
        context.Probes = [new() { Failure = failure }];

        var condition = Observe(waiting, afterSeconds: 0);

        var sentence = PrimaryHealth.Of(context).Sentence;
        var advice = ReplicaHealth.Advise(condition, context.Mode, isPaired: true, isDenied: context.IsDenied);
        var plan = PromotionPlans.Promote(context.Known!, new(IsForced: true), new(context.Probes[0], [], AgeMilliseconds: 0));
        Assert.Equal((ReplicaCondition.AwaitingPartner, isDenied), (condition, plan.IsRefused));
        Assert.Equal((isDenied, !isDenied), (advice.Contains(ReplicaAdvice.GiveLogin), advice.Contains(ReplicaAdvice.ForcePromote)));
        Assert.Contains(isDenied ? "replica-password-file" : "--failover", sentence, StringComparison.Ordinal);
        Assert.DoesNotContain(isDenied ? "--failover" : "replica-password-file", sentence, StringComparison.Ordinal);
    }

    private ReplicaCondition Observe(ReplicaState state, long afterSeconds)
    {
        context.Now = context.Now.Plus(1_000 * afterSeconds);
        context.Date += 1_000 * afterSeconds;
        context.Observe(new ReplicaResult(40, Keys: 7, state with { Sequence = context.State.Sequence + 1 }, true, false, false));
        return ReplicaHealth.Of(context, new FeederElection(context)).Condition;
    }
}
