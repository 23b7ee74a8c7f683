using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

[Trait("Rule", "R2")]
public sealed class LocalConfirmationTests : ProposerFixture
{
    private static readonly Ballot Higher = Round(99);

    [Fact]
    public void Acceptors_beside_the_learner_and_the_leader_confirm_a_read_without_a_round()
    {
        var (proposer, ballot) = LeadingBeside(ActiveAcceptor());

        var effects = Ask(proposer, new Confirmation(ballot, Disks[1]));

        Assert.Equal(new ReadIndexResponse(7, Slot.None) { ClusterTime = 0 }, Assert.Single(effects.AtOnce).Message);
    }

    // A learner of 0.8.0 cannot decode a read index with a time.
    [Theory]
    [Trait("Rule", "C5")]
    [InlineData("0.8.0", false)]
    [InlineData("0.9.0", true)]
    public void The_leaders_clock_goes_only_to_a_learner_that_can_read_it(string version, bool hasTime)
    {
        var (proposer, ballot) = LeadingBeside(ActiveAcceptor());
        var details = new MemberDetails(RoleSet.Of(Role.Learner), "learner:1", "", "", version, 99);
        var learner = new Member(LearnerNode.Name, details, 9, MemberState.Alive, 0, 0, 0, MemberHints.None);
        proposer.Context.Membership.Receive(learner.Name, new ExchangeResponse(learner, []));

        var response = Assert.Single(Ask(proposer, new Confirmation(ballot, Disks[1])).All<ReadIndexResponse>());

        Assert.Equal(hasTime, response.ClusterTime is not null);
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(9, false)]
    [InlineData(2, true)]
    public void Confirmation_of_the_same_acceptor_a_stranger_or_another_ballot_does_not_count(ulong disk, bool isHigher)
    {
        var (proposer, ballot) = LeadingBeside(ActiveAcceptor());

        AssertNeedsRound(Ask(proposer, new Confirmation(isHigher ? Higher : ballot, disk == 0 ? Disks[0] : new DiskId(disk, disk))));
    }

    [Fact]
    public void Local_acceptor_that_has_promised_a_higher_ballot_confirms_nothing()
    {
        var acceptor = ActiveAcceptor();
        var (proposer, ballot) = LeadingBeside(acceptor);

        acceptor.Receive(Other, new Prepare(Higher, Slot.First));

        AssertNeedsRound(Ask(proposer, new Confirmation(ballot, Disks[1])));
    }

    [Fact]
    public void Local_acceptor_whose_disk_may_have_been_restored_confirms_nothing()
    {
        var acceptor = StartedAcceptor();
        Local = acceptor.Context.LocalRoles;
        var (proposer, ballot) = Leading();

        acceptor.Recover(new PromiseRecord(ballot));

        AssertNeedsRound(Ask(proposer, new Confirmation(ballot, Disks[1])));
    }

    [Fact]
    public void Confirmed_read_waits_for_the_slots_that_an_earlier_leader_left()
    {
        var acceptor = ActiveAcceptor();
        Local = acceptor.Context.LocalRoles;
        var (proposer, ballot) = Preparing();
        acceptor.Receive(Leader, new Prepare(ballot, Slot.First));
        proposer.Receive(AcceptorNode(0), Promised(ballot, 0, new Vote(Slot.First, Ballot.Zero, BatchOf("a"), IsChosen: false)));
        proposer.Receive(AcceptorNode(1), Promised(ballot, 1));

        Assert.Equal(ProposerActivity.Leading, proposer.Activity);
        Assert.Empty(Ask(proposer, new Confirmation(ballot, Disks[1])).All<ReadIndexResponse>());
    }

    private static Effects Ask(Proposer proposer, Confirmation confirmation)
    {
        proposer.Receive(LearnerNode, new ReadIndexRequest(7) { Confirmation = confirmation });
        return proposer.TakeEffects();
    }

    private static void AssertNeedsRound(Effects effects)
    {
        Assert.Empty(effects.All<ReadIndexResponse>());
        Assert.NotEmpty(effects.All<Confirm>());
    }

    private (Proposer Proposer, Ballot Ballot) LeadingBeside(Acceptor acceptor)
    {
        Local = acceptor.Context.LocalRoles;
        var (proposer, ballot) = Leading();
        acceptor.Receive(Leader, new Prepare(ballot, Slot.First));
        return (proposer, ballot);
    }
}
