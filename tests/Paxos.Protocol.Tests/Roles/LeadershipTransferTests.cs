using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>A leader nominates its successor, which campaigns at once.</summary>
public sealed class LeadershipTransferTests : ProposerFixture
{
    // Schedule Live7.
    [Fact]
    public void Leader_goes_on_leading_if_its_successor_does_not_take_over()
    {
        var (proposer, ballot) = Leading();
        proposer.ReceiveFromHost(new TransferLeadership("proposer2"));
        Assert.Equal(4, proposer.Sent<NominateSuccessor>().Count);
        proposer.Receive(ClientNode, new Submit([Command(1)]));
        Assert.Single(proposer.Sent<Rejected>());

        for (var step = 0; step < 11; step++)
        {
            Confirm(proposer, ballot);
            Pass(proposer, 100);
        }

        proposer.TakeEffects();
        proposer.Receive(ClientNode, new Submit([Command(2)]));
        Assert.Equal(3, proposer.Sent<Accept>().Count);
    }

    [Fact]
    public void Nominated_successor_campaigns_at_once()
    {
        var proposer = Ready();

        proposer.Receive(Other, new NominateSuccessor(Round(3), proposer.Owner));

        Assert.Equal(3, proposer.Sent<PreElectionRequest>().Count);
    }

    // A nomination may be lost, or reach an acceptor after the successor's request, which is then rejected.
    [Fact]
    public void Nomination_is_repeated()
    {
        var (proposer, ballot) = Leading();
        proposer.ReceiveFromHost(new TransferLeadership("proposer2"));
        proposer.TakeEffects();

        Confirm(proposer, ballot);
        Pass(proposer, 100);

        Assert.Equal(4, proposer.Sent<NominateSuccessor>().Count);
    }

    // The old leader sends heartbeats and nominations until a higher ballot shows up.
    [Fact]
    public void Grants_to_a_successor_stay_valid_through_heartbeats_and_repeated_nominations()
    {
        var proposer = Ready();
        proposer.Receive(Other, new Heartbeat(Round(3), Slot.None));
        proposer.Receive(Other, new NominateSuccessor(Round(3), proposer.Owner));
        var request = proposer.Sent<PreElectionRequest>()[0];

        Grant(proposer, request, 0);
        proposer.Receive(Other, new Heartbeat(Round(3), Slot.None));
        proposer.Receive(Other, new NominateSuccessor(Round(3), proposer.Owner));
        Assert.All(proposer.Sent<PreElectionRequest>(), again => Assert.Equal(request, again));
        Grant(proposer, request, 1);

        Assert.Equal(ProposerActivity.Preparing, proposer.Activity);
    }

    [Fact]
    public void Nomination_that_was_not_used_in_time_ends_at_the_next_heartbeat()
    {
        var proposer = Ready();
        proposer.Receive(Other, new NominateSuccessor(Round(3), proposer.Owner));
        var request = proposer.Sent<PreElectionRequest>()[0];
        Grant(proposer, request, 0);

        for (var step = 0; step < 10; step++)
        {
            proposer.Receive(Other, new Heartbeat(Round(3), Slot.None));
            Pass(proposer, 100);
        }

        proposer.Receive(Other, new Heartbeat(Round(3), Slot.None));
        Grant(proposer, request, 1);

        Assert.Equal(ProposerActivity.Standby, proposer.Activity);
    }
}
