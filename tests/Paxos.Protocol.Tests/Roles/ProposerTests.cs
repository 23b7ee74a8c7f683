using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

// Lamport, "Paxos Made Simple", section 3: one distinguished proposer runs phase 1 once for all slots.
public sealed class ProposerTests : ProposerFixture
{
    [Fact]
    public void Silence_leads_to_a_pre_election_and_a_granting_quorum_to_phase_1()
    {
        var proposer = Ready();

        var request = Campaign(proposer);
        Grant(proposer, request, 0);
        Assert.Equal(ProposerActivity.Standby, proposer.Activity);
        Grant(proposer, request, 1);

        Assert.Equal(ProposerActivity.Preparing, proposer.Activity);
        Assert.Equal(3, proposer.Sent<Prepare>().Count);
    }

    [Theory]
    [InlineData("acceptor1", 1)]
    [InlineData("proposer1", 0)]
    public void Only_the_process_of_the_sole_acceptor_campaigns_at_its_start(string name, int requests)
    {
        var one = Configuration.Form([Three.Acceptors[0]]);
        var context = new NodeContext(name, 1, Disks[0], ["acceptor1"], 0, Context(name, Role.Proposer).Membership, new ProtocolOptions());
        var proposer = new Proposer(context, new Prng(4), carriesGossip: false);
        Pass(proposer, 0);
        proposer.Receive(new Envelope(AcceptorNode(0), proposer.Id, 0, 0, new IdentityResponse(1, DiskState.Active, Disks[0], one)));

        Pass(proposer, 10);

        Assert.Equal(requests, proposer.Sent<PreElectionRequest>().Count);
    }

    // Schedule Live3.
    [Fact]
    public void Ballot_beats_every_promise_that_a_rejection_names()
    {
        var proposer = Ready();
        var request = Campaign(proposer);
        proposer.Receive(AcceptorNode(2), new PreElectionResponse(request.Nonce, Disks[2], false, Round(41)));
        var repeated = proposer.Sent<PreElectionRequest>()[0];
        Grant(proposer, repeated, 0);
        Grant(proposer, repeated, 1);

        Assert.Equal(42UL, proposer.Sent<Prepare>()[0].Ballot.Round);
    }

    [Fact]
    public void Grants_of_one_acceptor_are_no_quorum()
    {
        var proposer = Ready();
        var request = Campaign(proposer);
        Grant(proposer, request, 0);
        Grant(proposer, request, 0);

        Assert.Equal(ProposerActivity.Standby, proposer.Activity);
    }

    // Schedule Live2.
    [Fact]
    public void Prepare_is_sent_again_to_every_acceptor_that_has_not_answered()
    {
        var (proposer, ballot) = Preparing();
        proposer.Receive(AcceptorNode(0), Promised(ballot, 0));
        proposer.TakeEffects();

        Pass(proposer, 100);

        Assert.Equal(2, proposer.Sent<Prepare>().Count);
    }

    [Fact]
    public void Phase_1_that_reaches_no_quorum_ends()
    {
        var (proposer, _) = Preparing();

        for (var step = 0; step < 25; step++)
        {
            Pass(proposer, 100);
        }

        Assert.Equal(ProposerActivity.Standby, proposer.Activity);
    }

    [Fact]
    [Trait("Rule", "P2")]
    public void Recovered_slots_are_proposed_before_new_commands()
    {
        var (proposer, ballot) = Preparing();
        var old = BatchOf("old");
        proposer.Receive(AcceptorNode(0), Promised(ballot, 0, new Vote(At(2), Round(1), old, false)));
        proposer.Receive(AcceptorNode(1), Promised(ballot, 1));

        var accepts = proposer.Sent<Accept>();
        Assert.Equal(ProposerActivity.Leading, proposer.Activity);
        Assert.Equal(3, accepts.Count);
        Assert.Equal(At(1), accepts[0].First);
        Assert.Equal([Batch.Noop, old], accepts[0].Batches);
        Assert.Equal(At(3), proposer.NextSlot);
    }

    [Fact]
    [Trait("Rule", "L1")]
    public void Slot_is_chosen_by_a_quorum_at_this_ballot_alone()
    {
        var (proposer, ballot) = Leading();
        proposer.Receive(ClientNode, new Submit([Command(1)]));
        proposer.TakeEffects();

        proposer.Receive(AcceptorNode(0), new Accepted(ballot, Disks[0], Range(1, 1), 1));
        proposer.Receive(AcceptorNode(1), new Accepted(Round(1), Disks[1], Range(1, 1), 1));
        Assert.Equal(Slot.None, proposer.ChosenTo);
        proposer.Receive(AcceptorNode(2), new Accepted(ballot, Disks[2], Range(1, 1), 1));

        Assert.Equal(At(1), proposer.ChosenTo);
    }

    [Fact]
    [Trait("Rule", "G1")]
    public void Votes_are_counted_by_disk_and_never_by_name()
    {
        var (proposer, ballot) = Leading();
        proposer.Receive(ClientNode, new Submit([Command(1)]));
        proposer.TakeEffects();

        proposer.Receive(AcceptorNode(0), new Accepted(ballot, Disks[0], Range(1, 1), 1));
        proposer.Receive(AcceptorNode(1), new Accepted(ballot, Disks[0], Range(1, 1), 1));
        proposer.Receive(AcceptorNode(2), new Accepted(ballot, new DiskId(8, 8), Range(1, 1), 1));

        Assert.Equal(Slot.None, proposer.ChosenTo);
    }

    [Fact]
    public void Watermark_stops_at_the_first_slot_that_is_not_chosen()
    {
        var (proposer, ballot) = Leading();
        for (var sequence = 1UL; sequence <= 2; sequence++)
        {
            proposer.Receive(ClientNode, new Submit([Command(sequence)]));
            proposer.TakeEffects();
        }

        VoteFor(proposer, ballot, 2);
        Assert.Equal(Slot.None, proposer.ChosenTo);
        VoteFor(proposer, ballot, 1);

        Assert.Equal(At(2), proposer.ChosenTo);
    }

    [Theory]
    [InlineData(100, 1, 100)]
    [InlineData(1 << 20, 1, 200)]
    [InlineData(1 << 20, 2, 300)]
    public void Accept_is_sent_again_later_the_more_bytes_are_before_and_in_it(int bytes, ulong slots, long expectedMilliseconds)
    {
        var (proposer, ballot) = Leading();
        for (var sequence = 1UL; sequence <= slots; sequence++)
        {
            proposer.Receive(ClientNode, new Submit([Command(sequence) with { Payload = new byte[bytes] }]));
            proposer.TakeEffects();
        }

        var start = Now;
        while (Now < start + 1_000 && !proposer.Sent<Accept>().Any(accept => accept.First == At(slots)))
        {
            Confirm(proposer, ballot);
            Pass(proposer, 10);
        }

        Assert.Equal(expectedMilliseconds, Now - start);
    }

    [Fact]
    public void Commands_wait_until_they_are_as_many_as_those_in_flight()
    {
        var (proposer, _) = Leading();
        var batches = new List<int>();
        for (var sequence = 1UL; sequence <= 9; sequence++)
        {
            proposer.Receive(ClientNode, new Submit([Command(sequence)]));
            batches.AddRange(proposer.Sent<Accept>().Take(1).Select(accept => Assert.Single(accept.Batches).Commands.Count));
        }

        Assert.Equal([1, 1, 2, 4], batches);
        Assert.Equal(1, proposer.QueuedCount);
    }

    [Fact]
    public void Waiting_commands_are_proposed_when_nothing_is_in_flight()
    {
        var (proposer, ballot) = Leading();
        for (var sequence = 1UL; sequence <= 3; sequence++)
        {
            proposer.Receive(ClientNode, new Submit([Command(sequence)]));
            proposer.TakeEffects();
        }

        Assert.Equal((2, 1), (proposer.InFlightCount, proposer.QueuedCount));
        VoteFor(proposer, ballot, 1);
        VoteFor(proposer, ballot, 2);
        proposer.TakeEffects();

        Assert.Equal((1, 0), (proposer.InFlightCount, proposer.QueuedCount));
    }

    [Fact]
    public void Leader_steps_down_on_a_nack_and_rejects_waiting_commands()
    {
        var (proposer, ballot) = Leading();
        for (var sequence = 1UL; sequence <= 6; sequence++)
        {
            proposer.Receive(ClientNode, new Submit([Command(sequence)]));
            proposer.TakeEffects();
        }

        proposer.Receive(AcceptorNode(0), new Nack(ballot, new Ballot(0, 99, 3), Disks[0]));

        Assert.Equal(ProposerActivity.Standby, proposer.Activity);
        Assert.Equal(2, Assert.Single(proposer.Sent<Rejected>()).Commands.Count);
    }

    [Fact]
    public void Leader_without_a_quorum_of_answers_steps_down()
    {
        var (proposer, _) = Leading();

        Pass(proposer, 600);

        Assert.Equal(ProposerActivity.Standby, proposer.Activity);
    }

    // Schedule Live6.
    [Fact]
    public void Leader_without_learners_steps_down_and_waits_before_it_campaigns_again()
    {
        var (proposer, ballot) = Leading();
        proposer.Receive(ClientNode, new Submit([Command(1)]));
        proposer.TakeEffects();
        VoteFor(proposer, ballot, 1);

        for (var step = 0; step < 25; step++)
        {
            Confirm(proposer, ballot);
            Pass(proposer, 100);
        }

        Assert.Equal(ProposerActivity.Standby, proposer.Activity);
        proposer.TakeEffects();
        for (var step = 0; step < 40; step++)
        {
            Pass(proposer, 100);
        }

        Assert.Empty(proposer.Sent<PreElectionRequest>());
    }

    // Rule R1's second part: what an earlier leader answered must be chosen before a read is captured.
    [Fact]
    [Trait("Rule", "R1")]
    public void Read_index_waits_for_recovered_slots()
    {
        var (proposer, ballot) = Preparing();
        proposer.Receive(AcceptorNode(0), Promised(ballot, 0, new Vote(At(1), Round(1), BatchOf("old"), false)));
        proposer.Receive(AcceptorNode(1), Promised(ballot, 1));
        proposer.Receive(LearnerNode, new ReadIndexRequest(5));
        proposer.TakeEffects();
        Confirm(proposer, ballot);
        Assert.Empty(proposer.Sent<ReadIndexResponse>());

        VoteFor(proposer, ballot, 1);
        proposer.TakeEffects();
        Confirm(proposer, ballot);

        Assert.Equal([new ReadIndexResponse(5, At(1)) { ClusterTime = 10 }], proposer.Sent<ReadIndexResponse>());
    }

    [Fact]
    [Trait("Rule", "R1")]
    public void Reads_are_confirmed_by_the_fastest_quorum_and_by_the_next_heartbeat_if_that_fails()
    {
        var (proposer, ballot) = Leading();
        Answer(counter: 1, 2, 0, 1);

        proposer.Receive(LearnerNode, new ReadIndexRequest(5));
        var asked = proposer.TakeEffects().AtOnce.Where(envelope => envelope.Message is Confirm).ToList();
        Assert.Equal([AcceptorNode(0), AcceptorNode(2)], asked.Select(envelope => envelope.To));
        Answer(((Confirm)asked[0].Message).Counter, 0);
        Assert.Empty(proposer.Sent<ReadIndexResponse>());

        Pass(proposer, 100);
        var heartbeats = proposer.Sent<Confirm>();
        Answer(heartbeats[0].Counter, 1);

        Assert.Equal(3, heartbeats.Count);
        Assert.Equal([new ReadIndexResponse(5, Slot.None) { ClusterTime = 0 }], proposer.Sent<ReadIndexResponse>());

        void Answer(ulong counter, params int[] acceptors) =>
            Array.ForEach(acceptors, index => proposer.Receive(AcceptorNode(index), new Confirmed(ballot, Disks[index], counter)));
    }

    [Fact]
    public void Proposer_that_does_not_lead_rejects_commands_and_names_the_leader()
    {
        var proposer = Ready();
        proposer.Receive(Other, new Heartbeat(Round(3), Slot.None));
        proposer.Receive(ClientNode, new Submit([Command(1)]));

        var rejected = Assert.Single(proposer.Sent<Rejected>());
        Assert.Equal(RejectionReason.NotLeader, rejected.Reason);
        Assert.Equal("proposer2", rejected.Leader);
    }

    [Fact]
    public void Leader_that_is_silent_for_several_election_times_is_not_named()
    {
        var proposer = Ready();
        proposer.Receive(Other, new Heartbeat(Round(3), Slot.None));
        Assert.Equal((Other.Name, string.Empty), (proposer.Leader, proposer.NotReadyReason));

        for (var silence = 0; silence < 3; silence++)
        {
            Pass(proposer, 2 * proposer.Options.ElectionMaximumMilliseconds);
        }

        Assert.Equal((string.Empty, "no leader is known"), (proposer.Leader, proposer.NotReadyReason));
    }

    [Fact]
    public void Leader_rejects_commands_while_too_many_acceptors_are_full()
    {
        var (proposer, ballot) = Leading();
        proposer.Receive(ClientNode, new Submit([Command(1)]));
        proposer.TakeEffects();
        proposer.Receive(AcceptorNode(0), new NoSpace(ballot, Disks[0], 1));
        proposer.Receive(AcceptorNode(1), new NoSpace(ballot, Disks[1], 1));
        proposer.TakeEffects();

        proposer.Receive(ClientNode, new Submit([Command(2)]));
        Assert.Equal(RejectionReason.NoSpace, Assert.Single(proposer.Sent<Rejected>()).Reason);
        proposer.Receive(AcceptorNode(0), new Accepted(ballot, Disks[0], Range(1, 1), 1));
        proposer.Receive(ClientNode, new Submit([Command(3)]));

        Assert.Empty(proposer.Sent<Rejected>());
    }

    [Fact]
    public void Copy_of_a_command_in_flight_is_not_rejected_for_lack_of_space()
    {
        var (proposer, ballot) = Leading();
        proposer.Receive(ClientNode, new Submit([Command(1)]));
        proposer.TakeEffects();
        proposer.Receive(AcceptorNode(0), new NoSpace(ballot, Disks[0], 1));
        proposer.Receive(AcceptorNode(1), new NoSpace(ballot, Disks[1], 1));
        proposer.TakeEffects();

        proposer.Receive(ClientNode, new Submit([Command(1), Command(2)]));

        Assert.Equal([new CommandKey(SessionId.Of(Slot.First, 0), 2)], Assert.Single(proposer.Sent<Rejected>()).Commands);
    }
}
