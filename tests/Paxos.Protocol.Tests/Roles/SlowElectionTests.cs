using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Primitives.Timing;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>Elections and leaderships where links, disks or processes are slow.</summary>
public sealed class SlowElectionTests : ProposerFixture
{
    [Theory]
    [InlineData(0)]
    [InlineData(49)]
    public void The_first_standby_campaigns_at_the_tick_after_it_loses_its_link_to_the_leader(int sinceTick)
    {
        var proposer = Ready();
        proposer.Receive(Other, new Heartbeat(Round(1), default));
        proposer.Tick(new Instant(50));

        proposer.AdvanceClock(new Instant(50 + sinceTick));
        proposer.Receive(NodeId.Host, new LinkLost(Other.Name));
        proposer.Tick(new Instant(100));

        Assert.NotEmpty(proposer.Sent<PreElectionRequest>());
    }

    [Fact]
    [Trait("Rule", "Q1")]
    public void Grants_count_after_the_pre_election_was_repeated()
    {
        var proposer = Ready();
        var first = Campaign(proposer);
        Campaign(proposer);

        Grant(proposer, first, 0);
        Grant(proposer, first, 1);

        Assert.Equal(ProposerActivity.Preparing, proposer.Activity);
    }

    [Theory]
    [Trait("Rule", "Q5")]
    [InlineData(1UL, ProposerActivity.Preparing)]
    [InlineData(2UL, ProposerActivity.Standby)]
    public void Late_grants_do_not_count_once_a_refusal_shows_a_newer_leader(ulong refusedFor, ProposerActivity expected)
    {
        var proposer = Ready();
        proposer.Receive(Other, new Heartbeat(Round(1), default));
        proposer.Receive(NodeId.Host, new LinkLost(Other.Name));
        var first = Campaign(proposer);
        proposer.Receive(AcceptorNode(2), new PreElectionResponse(first.Nonce, Disks[2], Granted: false, Round(refusedFor)));
        var second = Campaign(proposer);

        Grant(proposer, second, 0);
        Grant(proposer, first, 1);

        Assert.Equal(expected, proposer.Activity);
        Grant(proposer, second, 1);
        Assert.Equal(ProposerActivity.Preparing, proposer.Activity);
    }

    [Fact]
    public void Grants_that_no_pre_election_has_asked_for_do_not_count()
    {
        var proposer = Ready();

        Grant(proposer, new PreElectionRequest(0, proposer.Owner), 0);
        Grant(proposer, new PreElectionRequest(0, proposer.Owner), 1);

        Assert.Equal(ProposerActivity.Standby, proposer.Activity);
    }

    [Theory]
    [Trait("Rule", "Q2")]
    [InlineData(2, 20_000, ProposerActivity.Preparing)]
    [InlineData(1, 2_100, ProposerActivity.Standby)]
    [InlineData(2, 30_100, ProposerActivity.Standby)]
    public void A_candidate_waits_for_a_quorum_that_writes_its_promises(int syncing, long milliseconds, ProposerActivity expected)
    {
        var (proposer, ballot) = Preparing();

        for (var passed = 0; passed < milliseconds; passed += 100)
        {
            Pass(proposer, 100);
            foreach (var request in proposer.Sent<PreElectionRequest>().Take(1))
            {
                for (var index = 0; index < syncing; index++)
                {
                    proposer.Receive(AcceptorNode(index), new PreElectionResponse(request.Nonce, Disks[index], false, ballot));
                }
            }
        }

        Assert.Equal(expected, proposer.Activity);
    }

    [Theory]
    [Trait("Rule", "Q2")]
    [InlineData(false, 0, true)]
    [InlineData(true, 0, false)]
    [InlineData(true, 31_000, true)]
    public void An_acceptor_is_more_patient_for_a_while_only_after_a_stall_that_it_shared(bool isShared, long calm, bool isGranted)
    {
        var acceptor = ActiveAcceptor();
        var clock = new RoleClock(start: default);
        Hear(acceptor, after: 10_000);
        acceptor.Stalls.Observe(clock, new Instant(Now));
        Hear(acceptor, after: 700);
        clock.Tick(new Instant(isShared ? 700 : 50));
        acceptor.Stalls.Observe(clock, new Instant(Now));
        for (var passed = 0; passed < calm; passed += 100)
        {
            Hear(acceptor, after: 100);
        }

        acceptor.Tick(new Instant(Now + 900));
        acceptor.Receive(Other, new PreElectionRequest(1, 8));

        Assert.Equal(isGranted, Assert.Single(acceptor.Sent<PreElectionResponse>()).Granted);
    }

    // Under load, every answer of an acceptor waits for a sync.
    [Fact]
    [Trait("Rule", "Q1")]
    public void A_leader_finds_a_blank_disk_whose_answers_all_take_two_seconds()
    {
        var (proposer, ballot) = Leading();
        var underWay = new Queue<(long At, IdentityRequest Request)>();
        var blank = new DiskId(4, 4);

        for (var passed = 0; passed < 6_000; passed += 100)
        {
            proposer.Receive(AcceptorNode(0), new Confirmed(ballot, Disks[0], 1));
            proposer.Receive(AcceptorNode(1), new Confirmed(ballot, Disks[1], 1));
            proposer.Receive(LearnerNode, new ProgressReport(default, Slot.None, ChainHash.Empty, 0));
            Pass(proposer, 100);
            foreach (var request in proposer.Sent<IdentityRequest>())
            {
                underWay.Enqueue((Now + 2_000, request));
            }

            if (underWay.TryPeek(out var next) && next.At <= Now)
            {
                proposer.Receive(AcceptorNode(2), new IdentityResponse(underWay.Dequeue().Request.Nonce, DiskState.Blank, blank, null));
            }
        }

        Assert.Contains(proposer.Acceptors!.Disks, disk => disk.Disk == blank);
    }

    private void Hear(Acceptor acceptor, long after)
    {
        acceptor.Tick(new Instant(Now += after));
        acceptor.Receive(Leader, new Confirm(Round(1), 1, Slot.None));
    }
}
