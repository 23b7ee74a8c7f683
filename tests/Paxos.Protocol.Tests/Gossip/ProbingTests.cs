using Paxos.Consensus.Gossip;

namespace Paxos.Protocol.Tests.Gossip;

/// <summary>Direct and indirect probes (SWIM, section 3.1).</summary>
public sealed class ProbingTests : MembershipFixture
{
    // SWIM, section 4.3: in each round every member is probed once, so at the latest 2n−1 periods after the last time.
    [Fact]
    public void Every_member_is_probed_once_in_each_round_in_changing_order()
    {
        Learn("b", "c", "d", "e", "f");
        var probed = new List<string>();
        AnswerProbes(20 * 5 * 500, probed);

        var rounds = probed.Chunk(5).Where(round => round.Length == 5).Skip(1).ToList();
        Assert.All(rounds, round => Assert.Equal(["b", "c", "d", "e", "f"], round.Order()));
        Assert.True(rounds.Select(round => string.Join("", round)).Distinct().Count() > 5);
    }

    // SWIM, section 3.1: no ack within the timeout, k helpers are asked; none by the period's end, it is suspect.
    [Fact]
    public void A_silent_member_is_probed_through_helpers_and_then_suspected()
    {
        Learn("b", "c", "d", "e");
        var (target, sequence) = NextProbe();

        Run(190);
        Assert.Empty(Sent<PingRequest>());
        Run(10);
        var requests = Sent<PingRequest>();

        Assert.Equal(2, requests.Select(request => request.To).Distinct().Count());
        Assert.All(requests, request =>
        {
            Assert.Equal(sequence, request.Message.Sequence);
            Assert.Equal(target, request.Message.Target);
        });
        Assert.DoesNotContain(requests, request => request.To == target);
        Run(290);
        Assert.Equal(MemberState.Alive, Membership.Find(target)!.State);
        Run(10);
        Assert.Equal(MemberState.Suspect, Membership.Find(target)!.State);
        Assert.Contains(new MemberSuspected(target, "a"), Membership.TakeEvents());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_ack_from_the_member_or_from_a_helper_ends_the_probe(bool isDirect)
    {
        Learn("b", "c", "d");
        var (target, sequence) = NextProbe();
        Run(250);
        var helper = Sent<PingRequest>()[0].To;

        Receive(new Ack(sequence, Alive(isDirect ? target : helper), []));
        Run(260);

        Assert.Equal(MemberState.Alive, Membership.Find(target)!.State);
    }

    [Fact]
    public void A_helper_pings_the_target_and_passes_its_ack_on()
    {
        Learn("b", "c");
        Receive(new PingRequest(900, "c", Alive("b"), []));
        var relayed = Assert.Single(Sent<Ping>());
        Assert.Equal("c", relayed.To);
        Assert.NotEqual(900UL, relayed.Message.Sequence);

        Receive(new Ack(relayed.Message.Sequence, Alive("c"), []));

        var ack = Assert.Single(Sent<Ack>());
        Assert.Equal(("b", 900UL), (ack.To, ack.Message.Sequence));
    }

    // Lifeguard, LHA-Probe: at four fifths of the timeout, in time to reach the asker; the ack may still follow.
    [Fact]
    public void A_helper_without_an_ack_sends_a_nack()
    {
        Learn("b", "c");
        Receive(new PingRequest(900, "c", Alive("b"), []));
        var relayed = Assert.Single(Sent<Ping>());

        Run(150);
        Assert.Empty(Sent<ProbeNack>());
        Run(10);

        var nack = Assert.Single(Sent<ProbeNack>());
        Assert.Equal(("b", 900UL), (nack.To, nack.Message.Sequence));
        Receive(new Ack(relayed.Message.Sequence, Alive("c"), []));
        Assert.Single(Sent<Ack>());
    }

    [Fact]
    public void A_helper_takes_a_bounded_number_of_requests()
    {
        Learn("b", "c");

        for (var request = 0UL; request < 200; request++)
        {
            Receive(new PingRequest(request, "c", Alive("b"), []));
        }

        Assert.Equal(GossipLimits.RelaysMax, Sent<Ping>().Count);
    }

    // Lifeguard: silent helpers put the blame on this process; helpers that do answer put it on the target.
    [Theory]
    [InlineData(0, 3)]
    [InlineData(1, 2)]
    [InlineData(2, 1)]
    public void Missing_nacks_make_a_process_doubt_its_own_health(int nacks, int multiplier)
    {
        Learn("b", "c", "d");
        var (_, sequence) = NextProbe();
        Run(210);
        var helpers = Sent<PingRequest>().Select(request => request.To).ToList();

        foreach (var helper in helpers.Take(nacks))
        {
            Receive(new ProbeNack(sequence, Alive(helper), []));
        }

        Run(300);
        Assert.Equal(multiplier, Membership.HealthMultiplier);
    }
}
