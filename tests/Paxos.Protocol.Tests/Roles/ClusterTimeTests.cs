using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>The time that a leader writes on its batches, by which leases and sessions expire.</summary>
public sealed class ClusterTimeTests : ProposerFixture
{
    private const long YearMilliseconds = 365L * 86_400_000;
    private const ulong ChosenBefore = 100;

    private static readonly ulong Fence = (ulong)new ProtocolOptions().FenceSlots;

    private ulong sequence;

    [Fact]
    [Trait("Rule", "C1")]
    public void A_report_that_comes_after_the_election_raises_the_clock()
    {
        var (proposer, ballot) = Fenced();

        proposer.Receive(LearnerNode, new ProgressReport(default, At(ChosenBefore), ChainHash.Empty, YearMilliseconds));
        Lead(proposer, ballot, 300);

        Assert.Equal(YearMilliseconds + 300, Propose(proposer).Batches[0].ClusterTime);
    }

    [Fact]
    [Trait("Rule", "C2")]
    public void No_command_is_proposed_before_no_ops_are_chosen_in_the_slots_that_a_former_leader_may_have_used()
    {
        var (proposer, ballot) = Successor();
        Assert.Empty(proposer.Sent<Accept>());

        var fence = Propose(proposer);
        Choose(proposer, ballot, Range(ChosenBefore + 1, ChosenBefore + Fence - 1));
        Assert.Empty(proposer.Sent<Accept>());
        VoteFor(proposer, ballot, ChosenBefore + Fence);

        Assert.Equal(At(ChosenBefore + 1), fence.First);
        Assert.Equal(Enumerable.Repeat(Batch.Noop, (int)Fence), fence.Batches);
        Assert.Equal(At(ChosenBefore + Fence + 1), proposer.Sent<Accept>()[0].First);
    }

    [Fact]
    [Trait("Rule", "C2")]
    public void The_fence_covers_every_slot_that_a_leader_has_in_flight()
    {
        var options = new ProtocolOptions();

        // A leader before 0.6.0 wrote its time on a change of the acceptors and on the start of an epoch too.
        Assert.InRange(options.InFlightSlotsMax + 2, 1, options.FenceSlots);
    }

    [Fact]
    [Trait("Rule", "C2")]
    public void A_batch_between_two_ticks_bears_no_time_from_before_its_commands_arrived()
    {
        var (proposer, _) = Fenced();

        proposer.AdvanceClock(new Instant(Now + 49));

        Assert.Equal(49, Propose(proposer).Batches[0].ClusterTime);
    }

    [Fact]
    [Trait("Rule", "C4")]
    public void The_clock_stands_while_a_long_batch_occupies_the_local_learner()
    {
        var (proposer, ballot) = Fenced();

        Local.IsLearnerBusy = true;
        Lead(proposer, ballot, 5_000);
        Local.IsLearnerBusy = false;
        Lead(proposer, ballot, 300);

        Assert.InRange(Propose(proposer).Batches[0].ClusterTime, 200, 300);
    }

    [Fact]
    [Trait("Rule", "C4")]
    public void The_clock_stands_while_the_oldest_slot_is_overdue()
    {
        var (proposer, ballot) = Fenced();
        var stalled = Propose(proposer);

        Lead(proposer, ballot, 20_000);
        VoteFor(proposer, ballot, stalled.First.Number);
        proposer.TakeEffects();

        Assert.Equal(new ProtocolOptions().OverdueMilliseconds, Propose(proposer).Batches[0].ClusterTime);
    }

    [Fact]
    [Trait("Rule", "C3")]
    public void The_clock_runs_where_every_commit_is_slow()
    {
        var (proposer, ballot) = Fenced();
        var times = new List<long>();

        for (var commit = 0; commit < 5; commit++)
        {
            var accept = Propose(proposer);
            times.Add(accept.Batches[0].ClusterTime);
            Lead(proposer, ballot, 2_000);
            VoteFor(proposer, ballot, accept.First.Number);
            proposer.TakeEffects();
        }

        Assert.Equal(2_000, times[4] - times[3]);
    }

    [Fact]
    [Trait("Rule", "C4")]
    public void The_clock_stands_while_too_few_acceptors_have_disk_space()
    {
        var (proposer, ballot) = Fenced();

        Lead(proposer, ballot, 10_000, hasSpace: false);
        Confirm(proposer, ballot);

        Assert.Equal(0, Propose(proposer).Batches[0].ClusterTime);
    }

    private static void Choose(Proposer proposer, Ballot ballot, SlotRange slots)
    {
        proposer.Receive(AcceptorNode(0), new Accepted(ballot, Disks[0], slots, 1));
        proposer.Receive(AcceptorNode(1), new Accepted(ballot, Disks[1], slots, 1));
    }

    // It has heard of no learner, and the acceptors list no vote, because they know that all their slots are chosen.
    private (Proposer Proposer, Ballot Ballot) Successor()
    {
        var (proposer, ballot) = Preparing();
        proposer.Receive(AcceptorNode(0), Promised(ballot, 0) with { ChosenTo = At(ChosenBefore) });
        proposer.Receive(AcceptorNode(1), Promised(ballot, 1) with { ChosenTo = At(ChosenBefore) });
        return (proposer, ballot);
    }

    private (Proposer Proposer, Ballot Ballot) Fenced()
    {
        var (proposer, ballot) = Successor();
        Propose(proposer);
        Choose(proposer, ballot, Range(ChosenBefore + 1, ChosenBefore + Fence));
        VoteFor(proposer, ballot, proposer.Sent<Accept>()[0].First.Number);
        proposer.TakeEffects();
        return (proposer, ballot);
    }

    private Accept Propose(Proposer proposer)
    {
        proposer.Receive(ClientNode, new Submit([Command(++sequence)]));
        return proposer.Sent<Accept>()[0];
    }

    // Acceptors confirm and a learner reports, so the leader stays.
    private void Lead(Proposer proposer, Ballot ballot, long milliseconds, bool hasSpace = true)
    {
        for (var passed = 0; passed < milliseconds; passed += 100)
        {
            for (var index = 0; index < Disks.Count; index++)
            {
                var disk = Disks[index];
                proposer.Receive(AcceptorNode(index), hasSpace ? new Confirmed(ballot, disk, 1) : new NoSpace(ballot, disk, 1));
            }

            proposer.Receive(LearnerNode, new ProgressReport(default, Slot.First, ChainHash.Empty, 0));
            Pass(proposer, 100);
            proposer.TakeEffects();
        }
    }
}
