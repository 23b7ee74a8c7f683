using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Primitives;

namespace Paxos.Protocol.Tests.Gossip;

/// <summary>One process, its messages written and read by hand.</summary>
public class MembershipTests : MembershipFixture
{
    [Fact]
    public void A_stranger_that_pings_is_answered_and_becomes_a_member()
    {
        Run(10);

        Receive(new Ping(77, Alive("b"), []));

        var sent = Membership.TakeMessages();
        Assert.Contains(sent, message => message is { To: "b", Message: Ack { Sequence: 77 } });
        Assert.Equal(["a", "b"], Membership.Members.Select(member => member.Name));
        Assert.Contains(new MemberJoined("b", RoleSet.Of(Role.Learner), "b:7000"), Membership.TakeEvents());
    }

    [Fact]
    public void A_message_whose_sender_claims_another_name_is_ignored()
    {
        Membership.Receive("c", new Ping(77, Alive("b"), []));

        Assert.Empty(Membership.TakeMessages());
        Assert.Null(Membership.Find("b"));
    }

    // SWIM, section 4.2: only the member itself raises its incarnation.
    [Theory]
    [InlineData(MemberState.Suspect)]
    [InlineData(MemberState.Dead)]
    [InlineData(MemberState.Left)]
    public void A_false_claim_about_this_process_is_refuted_with_a_higher_incarnation(MemberState claimed)
    {
        Receive(new Ping(5, Alive("b"), [new Rumour(Membership.Self with { State = claimed, IncarnationNumber = 7 }, "c")]));

        var ack = Assert.Single(Sent<Ack>()).Message;
        Assert.Equal((8UL, MemberState.Alive), (ack.Sender.IncarnationNumber, ack.Sender.State));
        Assert.Contains(new SelfRefuted("c", claimed, 8), Membership.TakeEvents());
        Assert.Equal(2, Membership.HealthMultiplier);
    }

    [Fact]
    public void An_old_claim_about_this_process_is_ignored()
    {
        var dead = Membership.Self with { State = MemberState.Dead };
        Receive(new Ping(5, Alive("b"), [new Rumour(dead, "c")]));

        Receive(new Ping(6, Alive("b"), [new Rumour(dead, "c")]));

        Assert.Equal(2UL, Membership.Self.IncarnationNumber);
    }

    [Fact]
    public void A_refutation_of_what_came_without_a_question_is_sent_at_once()
    {
        Learn("b");

        Receive(new Ack(5, Alive("b"), [new Rumour(Membership.Self with { State = MemberState.Dead }, "c")]));

        var ping = Assert.Single(Sent<Ping>());
        Assert.Equal(("b", 2UL), (ping.To, ping.Message.Sender.IncarnationNumber));
    }

    // Lifeguard's buddy system: whoever is believed suspect or dead hears it first, with every message.
    [Theory]
    [InlineData(MemberState.Suspect)]
    [InlineData(MemberState.Dead)]
    public void A_member_that_is_not_believed_alive_is_told_so_with_every_message(MemberState state)
    {
        Learn("b", "c");
        Receive(new Ping(5, Alive("c"), [new Rumour(Alive("b") with { State = state }, "c")]));
        Membership.TakeMessages();

        for (var sequence = 0UL; sequence < 50; sequence++)
        {
            Receive(new Ping(sequence, Alive("b"), []));

            var reported = Assert.Single(Sent<Ack>()).Message.Rumours[0];
            Assert.Equal(("b", state, "c"), (reported.Member.Name, reported.Member.State, reported.Accuser));
        }
    }

    [Fact]
    public void A_dead_member_that_refutes_is_alive_again()
    {
        Learn("b", "c");
        Receive(new Ping(5, Alive("c"), [new Rumour(Alive("b") with { State = MemberState.Dead }, "c")]));
        Assert.Contains(new MemberDied("b", "c"), Membership.TakeEvents());
        Receive(new Ping(6, Alive("b"), []));
        Assert.Equal(MemberState.Dead, Membership.Find("b")!.State);

        Receive(new Ping(7, Alive("b") with { IncarnationNumber = 2 }, []));

        Assert.Equal(MemberState.Alive, Membership.Find("b")!.State);
        Assert.Contains(new MemberReturned("b", 2), Membership.TakeEvents());
    }

    [Fact]
    public void A_dead_member_is_tried_every_reconnect_interval()
    {
        Learn("b");
        Receive(new Ping(5, Alive("c"), [new Rumour(Alive("b") with { State = MemberState.Dead }, "c")]));
        Membership.TakeMessages();
        var pings = 0;

        AnswerProbes(10_000, [], target => pings += target == "b" ? 1 : 0);

        Assert.InRange(pings, 9, 11);
    }

    // A full exchange may tell of deaths from the other side of a partition: the living get their chance to refute.
    [Fact]
    public void A_death_told_in_an_exchange_only_makes_a_living_member_suspect()
    {
        Learn("b", "c");

        Receive(new ExchangeResponse(Alive("c"), [new(Alive("b") with { State = MemberState.Dead }, "e")]));

        Assert.Equal(MemberState.Suspect, Membership.Find("b")!.State);
        Assert.Contains(new MemberSuspected("b", "e"), Membership.TakeEvents());
    }

    [Fact]
    public void An_exchange_is_answered_with_everybody_known()
    {
        Learn("b", "c");

        Receive(new Exchange(Alive("d"), [new(Alive("e"), "")]));

        var reply = Assert.Single(Sent<ExchangeResponse>());
        Assert.Equal("d", reply.To);
        Assert.Equal(["b", "c", "d", "e"], reply.Message.Rumours.Select(rumour => rumour.Member.Name));
    }

    // A stopped process wakes up to many expired deadlines. It alone was silent, so it must accuse nobody.
    [Fact]
    public void A_process_that_was_paused_suspects_no_other_member()
    {
        Learn("b", "c");
        Receive(new Ping(5, Alive("c"), [new Rumour(Alive("b") with { State = MemberState.Suspect }, "c")]));
        Run(100);

        Now += 60_000;
        Membership.Tick(new Instant(Now));

        Assert.Equal(MemberState.Suspect, Membership.Find("b")!.State);
    }

    [Fact]
    public void A_clock_that_jumps_back_changes_nothing()
    {
        Learn("b");
        Run(1_000);
        var before = Membership.Members;

        Membership.Tick(new Instant(0));

        Assert.Equal(before.Select(member => member.State), Membership.Members.Select(member => member.State));
    }

    [Fact]
    public void A_restarted_process_raises_its_incarnation_above_the_earlier_one()
    {
        var earlier = Membership.Self with { IncarnationNumber = 5, Details = Details("a", 99) };

        Receive(new ExchangeResponse(Alive("b"), [new(earlier, "")]));

        Assert.Equal(6UL, Membership.Self.IncarnationNumber);
        Assert.Equal(OwnNonce, Membership.Self.IncarnationId);
        Assert.DoesNotContain(Membership.TakeEvents(), happened => happened is NameConflict or SelfRefuted);
    }

    [Fact]
    public void A_restarted_member_learns_of_its_earlier_incarnation_at_its_new_address()
    {
        Learn("b");
        var later = Alive("b") with { Details = Details("b", 99) with { PeerAddress = "elsewhere:7000" } };

        Receive(new Ping(5, later, []));

        var reported = Assert.Single(Assert.Single(Sent<Ack>()).Message.Rumours).Member;
        Assert.Equal(("b", Alive("b").IncarnationId), (reported.Name, reported.IncarnationId));
        Assert.Equal("elsewhere:7000", Membership.AddressOf("b"));
        Receive(new Ping(6, later with { IncarnationNumber = 2 }, []));
        Assert.Equal(99UL, Membership.Find("b")!.IncarnationId);
        Assert.Contains(new MemberRestarted("b", 99), Membership.TakeEvents());
    }

    [Fact]
    public void A_member_that_leaves_announces_it_and_then_stays_silent()
    {
        Learn("b", "c");

        Membership.Leave();
        Membership.Leave();

        var farewells = Sent<Ping>();
        Assert.Equal(["b", "c"], farewells.Select(farewell => farewell.To).Order());
        Assert.All(farewells, farewell => Assert.Equal(MemberState.Left, farewell.Message.Sender.State));
        Run(30_000);
        Receive(new Ping(5, Alive("b"), []));
        Assert.Empty(Membership.TakeMessages());
        Assert.DoesNotContain("a", Membership.AliveWith(Role.Learner));
    }

    [Fact]
    public void An_announced_departure_is_believed_and_not_answered()
    {
        Learn("b");

        Receive(new Ping(5, Alive("b") with { State = MemberState.Left }, []));

        Assert.Empty(Membership.TakeMessages());
        Assert.Contains(new MemberLeft("b"), Membership.TakeEvents());
    }

    [Fact]
    public void The_dead_are_forgotten_after_long_unless_they_are_seeds()
    {
        var options = new GossipOptions { ForgetMilliseconds = 10_000 };
        var seeded = Create(["seed"], options);
        var dead = Alive("b") with { State = MemberState.Dead };
        seeded.Receive("c", new Ping(
            5, Alive("c") with { State = MemberState.Left }, [new(dead, "c"), new(dead with { Name = "seed" }, "c")]));

        for (var at = 0L; at < 12_000; at += 50)
        {
            seeded.Tick(new Instant(at));
        }

        Assert.Equal(["a", "seed"], seeded.Members.Select(member => member.Name));
        var forgotten = seeded.TakeEvents().OfType<MemberForgotten>().Select(happened => happened.Name);
        Assert.Equal(["b", "c"], forgotten);

        // Somebody who has not forgotten it yet must not bring it back.
        seeded.Receive("d", new Exchange(Alive("d"), [new(dead with { StateMilliseconds = 10_000 }, "c")]));
        Assert.Null(seeded.Find("b"));
    }

    [Fact]
    public void The_table_is_bounded_and_the_living_are_never_pushed_out()
    {
        var names = Enumerable.Range(1, 2_000).Select(number => $"n{number:0000}").ToList();
        foreach (var name in names)
        {
            Receive(new Ping(1, Alive(name), []));
        }

        Assert.Equal(GossipLimits.MembersMax, Membership.Members.Count);
        Receive(new Ping(1, Alive("n0500") with { State = MemberState.Left }, []));
        Receive(new Ping(1, Alive("newcomer"), []));
        Assert.Equal(GossipLimits.MembersMax, Membership.Members.Count);
        Assert.Null(Membership.Find("n0500"));
        Assert.NotNull(Membership.Find("newcomer"));
    }

    [Fact]
    public void Hints_change_their_version_only_when_they_change()
    {
        var facts = MemberHints.None with { Applied = new(7) };

        Membership.SetHints(facts);
        Membership.SetHints(facts with { Leader = "" });

        Assert.Equal((1UL, facts), (Membership.Self.HintsVersion, Membership.Self.Hints));
        Assert.Throws<ArgumentException>(() => Membership.SetHints(facts with { Leader = new string('x', 64) }));
    }

    [Fact]
    public void Older_hints_and_hints_of_an_earlier_incarnation_are_ignored()
    {
        var newest = Alive("b") with { HintsVersion = 5, Hints = MemberHints.None with { Leader = "New" } };
        var old = newest with { HintsVersion = 4, Hints = MemberHints.None with { Leader = "Old" } };
        Receive(new Ping(1, newest, []));

        Receive(new Ping(2, old, []));
        Receive(new Ping(3, old with { HintsVersion = 9, Details = Details("b", 99) }, []));

        Assert.Equal("New", Membership.Find("b")!.Hints.Leader);
    }

    [Fact]
    public void The_living_with_a_role_are_listed_by_name_without_the_suspects()
    {
        Learn("d", "c", "b");
        Receive(new Ping(5, Alive("c"), [new Rumour(Alive("b") with { State = MemberState.Suspect }, "c")]));

        Assert.Equal(["a", "c", "d"], Membership.AliveWith(Role.Learner));
        Assert.Empty(Membership.AliveWith(Role.Proposer));
    }

    [Theory]
    [InlineData("")]
    [InlineData("a-name-that-is-longer-than-the-sixty-three-characters-of-a-label-")]
    public void A_name_out_of_range_is_rejected(string name)
    {
        Assert.ThrowsAny<ArgumentException>(() =>
            new Membership(name, Details("a", 1), [], new GossipOptions(), new Prng(1)));
    }
}
