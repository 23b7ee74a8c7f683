using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Reports;
using Paxos.Primitives;
using Paxos.Primitives.Timing;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Serving.Routing;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>A client node begins with the learner a, which responds to its subscription and to nothing else.</summary>
public sealed class LaggingLearnerTests
{
    private readonly Client client = new(
        Context("client1", Role.Client, 1, new("a", Role.Learner), new("b", Role.Learner)), new Prng(5), carriesGossip: false);

    private long now;

    public LaggingLearnerTests() => Adopt(client);

    [Theory]
    [InlineData(0, 100, "b")]
    [InlineData(20, 100, "b")]
    [InlineData(95, 100, "a")]
    [InlineData(20, 20, "a")]
    public void A_learner_is_left_only_for_one_that_is_far_ahead(ulong rateOfA, ulong rateOfB, string expected)
    {
        Run(seconds: 5, rateOfA, rateOfB, HealthReport.None);

        Assert.Equal(expected, client.LearnerName);
    }

    // A combined node learns of chosen slots at once, so all gossiped slots seem to lag.
    [Theory]
    [InlineData(20, "b")]
    [InlineData(100, "a")]
    public void A_lagging_learner_is_left_as_soon_as_old_gossip_shows_another_ahead(ulong rateOfA, string expected)
    {
        Run(seconds: 3, rateOfA, rateOfB: 100, HealthReport.None, gossipAge: 1_500);

        Assert.Equal(expected, client.LearnerName);
    }

    // Two seconds pass in four steps, of which the roles' clock counts 0.4 s.
    [Theory]
    [InlineData("a", "b")]
    [InlineData("client1", "a")]
    public void The_stalls_of_a_process_count_only_towards_the_lag_of_its_own_learner(string process, string expected)
    {
        NodeId[] others = [new("a", Role.Learner), new("b", Role.Learner)];
        var role = process == "a" ? Role.Learner : Role.Client;
        var context = Context(process, role, 1, [.. others.Where(other => other.Name != process)]);
        var stalling = new Client(context, new Prng(5), carriesGossip: false);
        Adopt(stalling);
        var ahead = stalling.Context.Membership.Find("b")! with { HintsVersion = 1, Hints = MemberHints.None with { Applied = new(9) } };
        stalling.Context.Membership.Receive("b", new ExchangeResponse(ahead, []));
        var clock = new RoleClock(start: default);
        var generation = 0UL;

        for (var milliseconds = 500; milliseconds <= 2_000; milliseconds += 500)
        {
            var instant = clock.Tick(new Instant(milliseconds));
            stalling.ObserveStalls(clock, instant);
            stalling.Tick(instant);
            generation = stalling.TakeEffects().All<SubscribeRequest>().LastOrDefault()?.Generation ?? generation;
            stalling.Receive(new NodeId("a", Role.Learner), new SubscribeResponse(generation, new Slot(1), "p"));
        }

        Assert.Equal(expected, stalling.LearnerName);
    }

    [Theory]
    [Trait("Rule", "J2")]
    [InlineData(false, 5, true)]
    [InlineData(true, 25, false)]
    [InlineData(true, 35, true)]
    public void A_busy_learner_in_another_process_excuses_failing_calls_for_a_bounded_time(bool isBusy, int seconds, bool fails)
    {
        Run(seconds, 0, 0, new() { IsLearnerBusy = isBusy });

        Assert.Equal(fails, client.Calls.Evidence.Reads == CallOutcome.Fails);
    }

    // The rates are slots a second.
    private void Run(int seconds, ulong rateOfA, ulong rateOfB, HealthReport health, long gossipAge = 0)
    {
        while (now < seconds * 1_000)
        {
            now += 50;
            if (now % 1_000 == 0)
            {
                Gossip("a");
                Gossip("b");
            }

            if (gossipAge > 0)
            {
                client.Context.Lag.Observe(new Instant(now), AppliedBy("b"), []);
            }

            client.Tick(new Instant(now));
            if (client.TakeEffects().All<SubscribeRequest>().LastOrDefault() is { } request)
            {
                var response = new SubscribeResponse(request.Generation, AppliedBy(client.LearnerName), "p");
                client.Receive(new NodeId(client.LearnerName, Role.Learner), response);
            }
        }

        Slot AppliedBy(string learner, long age = 0) =>
            new(1 + ((learner == "a" ? rateOfA : rateOfB) * (ulong)Math.Max(0, now - age) / 1_000));

        void Gossip(string learner)
        {
            var hints = MemberHints.None with { Applied = AppliedBy(learner, gossipAge), Health = health };
            var member = client.Context.Membership.Find(learner)! with { HintsVersion = (ulong)now, Hints = hints };
            client.Context.Membership.Receive(learner, new ExchangeResponse(member, []));
        }
    }
}
