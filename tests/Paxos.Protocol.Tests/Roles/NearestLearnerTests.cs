using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

public sealed class NearestLearnerTests
{
    private static readonly string[] Learners = ["a", "b", "c"];

    private Client client = null!;
    private double?[] milliseconds = [];
    private string? silent;
    private long now = 1;

    [Theory]
    [InlineData(1.3, 1.3, 0.3, "ac")]
    [InlineData(80.0, 30.0, 1.0, "ac")]
    [InlineData(1.3, 0.3, null, "ab")]
    [InlineData(0.4, 0.1, 0.1, "a")]
    [InlineData(30.0, 25.0, 25.0, "a")]
    [InlineData(1.3, null, null, "a")]
    public void It_moves_once_and_only_for_a_large_gain(double? a, double? b, double? c, string expected)
    {
        Start("client1");

        Assert.Equal(expected, Run(seconds: 10, a, b, c));
        Assert.Empty(Run(seconds: 700, a, b, c));
    }

    [Theory]
    [InlineData("client1", "ab")]
    [InlineData("client4", "ac")]
    public void Client_nodes_spread_over_equally_near_learners(string name, string expected)
    {
        Start(name);

        Assert.Equal(expected, Run(seconds: 10, 2, 0.3, 0.2));
    }

    [Fact]
    public void A_short_gain_moves_nothing()
    {
        Start("client1");

        Assert.Equal("a", string.Concat(Enumerable.Range(0, 10).Select(_ => Run(seconds: 5, 2, 2, 2) + Run(seconds: 3, 2, 0.2, 2))));
    }

    [Fact]
    public void A_learner_that_became_slow_is_left_only_after_minutes()
    {
        Start("client1");
        Run(seconds: 5, 0.2, 0.2, 0.2);

        Assert.Empty(Run(seconds: 300, 20, 0.2, 0.2));
        Assert.Equal("b", Run(seconds: 310, 20, 0.2, 0.2));
    }

    [Fact]
    public void A_near_learner_that_fell_silent_is_avoided_for_a_minute()
    {
        Start("client1");
        silent = "a";
        Assert.Equal("ab", Run(seconds: 60, 0.2, 2, 2));

        silent = null;
        Assert.Equal("a", Run(seconds: 10, 0.2, 2, 2));
    }

    [Theory]
    [InlineData("client1", "a", "ab")]
    [InlineData("client2", "b", "bc")]
    public void A_learner_that_returns_gets_its_share_of_the_client_nodes_again(string name, string own, string failover)
    {
        Start(name);
        silent = own;
        Assert.StartsWith(failover, Run(seconds: 60, 0.2, 0.2, 0.2), StringComparison.Ordinal);

        silent = null;
        Assert.Equal(own, Run(seconds: 700, 0.2, 0.2, 0.2));
    }

    [Fact]
    public void A_learner_that_was_only_slow_to_start_gets_its_share_within_seconds()
    {
        Start("client1");
        silent = "a";
        Assert.Equal("ab", Run(seconds: 10, null, 0.2, 0.2));

        silent = null;
        Assert.Equal("a", Run(seconds: 10, 0.2, 0.2, 0.2));
    }

    [Theory]
    [InlineData(0.2, "abababab")]
    [InlineData(50, "ab")]
    public void A_learner_that_stays_silent_is_tried_ever_less_often_and_not_over_a_slow_link(double roundTrip, string expected)
    {
        Start("client1");
        var chosen = Run(seconds: 5, 0.2, 0.2, 0.2);
        silent = "a";

        Assert.Equal(expected, chosen + Run(seconds: 800, roundTrip, 0.2, 0.2));
    }

    [Theory]
    [InlineData("client1", "a")]
    [InlineData("client2", "b")]
    [InlineData("client3", "c")]
    [InlineData("client4", "a")]
    public void After_random_faults_a_client_node_returns_to_its_own_learner_and_stays(string name, string own)
    {
        double?[] roundTrips = [null, 0.1, 0.3, 2, 50];
        for (var seed = 1; seed <= 10; seed++)
        {
            var random = new Random(seed);
            Start(name);
            for (var phase = 0; phase < 10; phase++)
            {
                silent = Learners.ElementAtOrDefault(random.Next(Learners.Length + 1));
                Run(random.Next(1, 30), random.GetItems(roundTrips, Learners.Length));
            }

            // Round trips are remembered for up to ten minutes.
            silent = null;
            Run(seconds: 620, 1, 1.2, 1.1);

            Assert.Equal((seed, own), (seed, client.LearnerName));
            Assert.Equal((seed, ""), (seed, Run(seconds: 310, 1.2, 1, 1.1)));
        }
    }

    private void Start(string name)
    {
        var others = Learners.Select(learner => new NodeId(learner, Role.Learner))
            .Concat(Enumerable.Range(1, 4).Select(number => new NodeId($"client{number}", Role.Client)).Where(it => it.Name != name));
        var context = Context(name, Role.Client, 1, [.. others]) with
        {
            ReadLearnerRoundTrip = member => milliseconds[Array.IndexOf(Learners, member.Name)] * TimeSpan.FromMilliseconds(1),
        };
        client = new Client(context, new Prng(5), carriesGossip: false);
        Adopt(client);
    }

    // Returns the learners that it chose meanwhile.
    private string Run(int seconds, params double?[] roundTrips)
    {
        milliseconds = roundTrips;
        var chosen = string.Empty;
        for (var end = now + (seconds * 1_000); now < end;)
        {
            now += 50;
            client.Tick(new Instant(now));
            var effects = client.TakeEffects();
            chosen += string.Concat(effects.Events.OfType<LearnerChosen>().Select(it => it.Learner));
            if (effects.All<SubscribeRequest>().LastOrDefault() is { } request && client.LearnerName != silent)
            {
                client.Receive(new NodeId(client.LearnerName, Role.Learner), new SubscribeResponse(request.Generation, Slot.None, "p"));
            }
        }

        return chosen;
    }
}
