using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

// Lamport, "Paxos Made Simple" (2001), section 2.2: an acceptor may always ignore a request, and answers only what keeps its promises.
public sealed class AcceptorTests
{
    private static readonly Batch X = BatchOf("x");

    private static readonly Batch Y = BatchOf("y");

    // Section 2.2, P1a: "An acceptor can accept a proposal numbered n iff it has not responded to a prepare request having a number
    // greater than n."
    [Fact]
    [Trait("Rule", "A2")]
    public void Accept_below_the_promise_is_nacked_with_the_promised_ballot()
    {
        var acceptor = ActiveAcceptor();
        acceptor.Receive(Leader, new Prepare(Round(5), Slot.First));
        acceptor.TakeEffects();

        acceptor.Receive(Leader, Accepting(Round(4), 1, X));

        var effects = acceptor.TakeEffects();
        Assert.Equal([new Nack(Round(4), Round(5), Disks[0])], effects.All<Nack>());
        Assert.Empty(effects.Records);
        Assert.Equal(0, acceptor.VoteCount);
    }

    [Fact]
    [Trait("Rule", "A1")]
    public void Prepare_below_the_promise_is_nacked_with_the_promised_ballot()
    {
        var acceptor = ActiveAcceptor();
        acceptor.Receive(Leader, new Prepare(Round(5), Slot.First));
        acceptor.TakeEffects();

        acceptor.Receive(Leader, new Prepare(Round(4), Slot.First));

        Assert.Equal([new Nack(Round(4), Round(5), Disks[0])], acceptor.Sent<Nack>());
        Assert.Equal(Round(5), acceptor.Promised);
    }

    // Section 2.5: an acceptor records its intended response in stable storage before actually sending it. Rule D1.
    [Fact]
    [Trait("Rule", "D1")]
    public void Promise_waits_for_its_record()
    {
        var acceptor = ActiveAcceptor();

        acceptor.Receive(Leader, new Prepare(Round(1), Slot.First));

        var effects = acceptor.TakeEffects();
        Assert.Equal([new PromiseRecord(Round(1))], effects.Records);
        Assert.Single(effects.AfterDurable);
        Assert.Empty(effects.AtOnce);
    }

    [Fact]
    [Trait("Rule", "D1")]
    public void Vote_waits_for_its_record()
    {
        var acceptor = ActiveAcceptor();

        acceptor.Receive(Leader, Accepting(Round(1), 1, X));

        var effects = acceptor.TakeEffects();
        Assert.Equal([new VoteRecord(Round(1), At(1), X, Slot.None)], effects.Records);
        Assert.Equal([new Accepted(Round(1), Disks[0], Range(1, 1), 1)], effects.AfterDurable.Select(sent => sent.Message));
        Assert.Empty(effects.AtOnce);
    }

    // Schedule S4: the answer to a repeated request waits for the same disk write as the first one.
    [Fact]
    public void Answers_to_repeated_prepare_and_accept_append_nothing_and_wait_for_the_disk()
    {
        var acceptor = ActiveAcceptor();
        acceptor.Receive(Leader, new Prepare(Round(1), Slot.First));
        acceptor.Receive(Leader, Accepting(Round(1), 1, X));
        acceptor.TakeEffects();

        acceptor.Receive(Leader, new Prepare(Round(1), Slot.First));
        acceptor.Receive(Leader, Accepting(Round(1), 1, X));

        var effects = acceptor.TakeEffects();
        Assert.Empty(effects.Records);
        Assert.Equal(2, effects.AfterDurable.Count);
        Assert.Empty(effects.AtOnce);
    }

    // Section 2.2, phase 1(b): the response names the highest-numbered proposal accepted.
    [Fact]
    public void Promise_lists_the_newest_vote_of_every_slot_above_the_watermark()
    {
        var acceptor = ActiveAcceptor();
        acceptor.Receive(Leader, Accepting(Round(1), 1, X));
        acceptor.Receive(Leader, Accepting(Round(1), 2, X));
        acceptor.Receive(Leader, new Accept(Round(2), At(2), [Y], At(1), Slot.None, 2));
        acceptor.TakeEffects();

        acceptor.Receive(Leader, new Prepare(Round(3), Slot.First));

        var promise = Assert.Single(acceptor.Sent<Promise>());
        Assert.Equal(At(1), promise.ChosenTo);
        Assert.Equal([new Vote(At(2), Round(2), Y, false)], promise.Votes);
        Assert.Equal(new SlotRange(Slot.First, new Slot(ulong.MaxValue)), promise.Covers);
    }

    // Schedule Live4: a promise is as short as what is in flight, even for a proposer that knows of nothing chosen.
    [Fact]
    public void Long_promise_comes_in_chunks_that_cover_every_slot()
    {
        var acceptor = ActiveAcceptor();
        var big = new string('v', 600_000);
        for (var slot = 1UL; slot <= 4; slot++)
        {
            acceptor.Receive(Leader, Accepting(Round(1), slot, BatchOf(big, slot)));
        }

        acceptor.TakeEffects();
        acceptor.Receive(Leader, new Prepare(Round(2), Slot.First));

        var chunks = acceptor.Sent<Promise>();
        Assert.True(chunks.Count > 1, $"one chunk of {chunks.Sum(chunk => chunk.Votes.Count)} votes");
        Assert.Equal(Slot.First, chunks[0].Covers.First);
        Assert.Equal(ulong.MaxValue, chunks[^1].Covers.Last.Number);
        for (var index = 1; index < chunks.Count; index++)
        {
            Assert.Equal(chunks[index - 1].Covers.Last.Next, chunks[index].Covers.First);
        }
    }

    // Rule A1, across restarts too.
    [Fact]
    [Trait("Rule", "A1")]
    public void Promise_and_votes_survive_a_restart()
    {
        var acceptor = ActiveAcceptor(0, new PromiseRecord(Round(3)), new VoteRecord(Round(4), At(7), X, At(6)));

        acceptor.Receive(Leader, Accepting(Round(3), 8, Y));

        Assert.Equal([new Nack(Round(3), Round(4), Disks[0])], acceptor.Sent<Nack>());
        acceptor.Receive(Leader, new Prepare(Round(5), Slot.First));
        var promise = Assert.Single(acceptor.Sent<Promise>());
        Assert.Equal(At(6), promise.ChosenTo);
        Assert.Equal([new Vote(At(7), Round(4), X, false)], promise.Votes);
    }

    // Rule A3.
    [Fact]
    [Trait("Rule", "A3")]
    public void Another_batch_for_the_same_ballot_and_slot_is_a_bug()
    {
        var acceptor = ActiveAcceptor();
        acceptor.Receive(Leader, Accepting(Round(1), 1, X));

        var broken = Assert.Throws<InvariantException>(() => acceptor.Receive(Leader, Accepting(Round(1), 1, Y)));

        Assert.StartsWith("A3", broken.Message, StringComparison.Ordinal);
    }

    // Rule R1 rests on it: a heartbeat that raised the promise without a record would be a promise that a restart forgets (S4).
    [Fact]
    public void Confirm_is_answered_at_once_and_changes_no_promise()
    {
        var acceptor = ActiveAcceptor();

        acceptor.Receive(Leader, new Confirm(Round(9), 3, Slot.None));

        var effects = acceptor.TakeEffects();
        Assert.Equal([new Confirmed(Round(9), Disks[0], 3)], effects.AtOnce.Select(sent => sent.Message));
        Assert.Empty(effects.Records);
        Assert.Equal(Ballot.Zero, acceptor.Promised);
    }

    [Fact]
    public void Confirm_of_a_deposed_leader_is_nacked()
    {
        var acceptor = ActiveAcceptor();
        acceptor.Receive(Leader, new Prepare(Round(5), Slot.First));
        acceptor.TakeEffects();

        acceptor.Receive(Leader, new Confirm(Round(4), 1, Slot.None));

        Assert.Equal([new Nack(Round(4), Round(5), Disks[0])], acceptor.Sent<Nack>());
    }

    // Ongaro's thesis, section 9.6: a server that receives messages of a leader rejects pre-votes.
    [Fact]
    public void Pre_election_is_rejected_while_there_is_a_leader_and_granted_after_its_silence()
    {
        var acceptor = ActiveAcceptor();
        acceptor.Tick(new Instant(10_000));
        acceptor.Receive(Leader, new Confirm(Round(1), 1, Slot.None));
        acceptor.TakeEffects();

        acceptor.Tick(new Instant(10_499));
        acceptor.Receive(Leader, new PreElectionRequest(1, 7));
        Assert.Equal([new PreElectionResponse(1, Disks[0], false, Ballot.Zero)], acceptor.Sent<PreElectionResponse>());

        acceptor.Tick(new Instant(10_500));
        acceptor.Receive(Leader, new PreElectionRequest(2, 7));
        Assert.Equal([new PreElectionResponse(2, Disks[0], true, Ballot.Zero)], acceptor.Sent<PreElectionResponse>());
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(1, true)]
    [Trait("Rule", "Q9")]
    public void Only_the_promised_candidate_is_protected_while_it_waits_for_the_promise(ulong ownerOffset, bool isRivalGranted)
    {
        var acceptor = ActiveAcceptor();
        acceptor.Tick(new Instant(10_000));
        acceptor.Receive(Leader, new Prepare(Round(1), Slot.First));
        acceptor.Tick(new Instant(10_400));
        acceptor.Receive(Leader, new PreElectionRequest(PreElectionRequest.WhilePreparing, Round(1).Owner + ownerOffset));
        acceptor.TakeEffects();

        acceptor.Tick(new Instant(10_800));
        acceptor.Receive(Leader with { Name = "proposer2" }, new PreElectionRequest(1, 99));

        Assert.Equal(isRivalGranted, Assert.Single(acceptor.Sent<PreElectionResponse>()).Granted);
    }

    [Theory]
    [InlineData("acceptor1", true)]
    [InlineData("proposer1", false)]
    public void Sole_acceptor_lets_only_its_own_process_campaign_at_its_start(string candidate, bool isGranted)
    {
        var one = Configuration.Form([Three.Acceptors[0]]);
        var acceptor = new Acceptor(Context("acceptor1", Role.Acceptor), new Prng(2), carriesGossip: false);
        acceptor.Recover(new IdentityRecord(DiskState.Active, Disks[0], one));
        acceptor.Tick(new Instant(1));

        acceptor.Receive(new Envelope(new(candidate, Role.Proposer), acceptor.Id, one.ClusterId, 0, new PreElectionRequest(1, 7)));

        Assert.Equal(isGranted, Assert.Single(acceptor.Sent<PreElectionResponse>()).Granted);
    }

    [Fact]
    public void Lost_link_to_the_leader_ends_its_protection()
    {
        var acceptor = ActiveAcceptor();
        acceptor.Receive(Leader, new Confirm(Round(1), 1, Slot.None));
        acceptor.TakeEffects();

        acceptor.ReceiveFromHost(new LinkLost(Leader.Name));
        acceptor.Receive(Leader, new PreElectionRequest(1, 7));

        Assert.True(Assert.Single(acceptor.Sent<PreElectionResponse>()).Granted);
    }

    [Fact]
    public void Nominated_successor_is_granted_a_pre_election()
    {
        var acceptor = ActiveAcceptor();
        acceptor.Receive(Leader, new Prepare(Round(1), Slot.First));
        acceptor.Receive(Leader, new NominateSuccessor(Round(1), 42));
        acceptor.Receive(Leader, new PreElectionRequest(1, 41));
        acceptor.Receive(Leader, new PreElectionRequest(2, 42));

        Assert.Equal([false, true], acceptor.Sent<PreElectionResponse>().Select(response => response.Granted));
    }

    [Fact]
    public void Acceptor_with_a_full_disk_promises_and_does_not_vote()
    {
        var acceptor = ActiveAcceptor();
        acceptor.ReceiveFromHost(new DiskSpaceChanged(HasSpace: false));

        acceptor.Receive(Leader, Accepting(Round(1), 1, X));
        acceptor.Receive(Leader, new Prepare(Round(2), Slot.First));

        var effects = acceptor.TakeEffects();
        Assert.Equal([new NoSpace(Round(1), Disks[0], 1)], effects.All<NoSpace>());
        Assert.Single(effects.All<Promise>());
        Assert.Equal([new PromiseRecord(Round(2))], effects.Records);
    }

    // Protocol-Aware Recovery (Alagappan et al., FAST 2018): a damaged entry is not a missing one.
    [Fact]
    public void Damaged_slot_is_listed_as_faulty_and_never_as_no_vote()
    {
        var acceptor = ActiveAcceptor(
            0, new VoteRecord(Round(1), At(1), X, Slot.None), new FaultyRecord(Range(1, 2), Round(3)));

        acceptor.Receive(Leader, new Prepare(Round(4), Slot.First));

        var promise = Assert.Single(acceptor.Sent<Promise>());
        Assert.Empty(promise.Votes);
        Assert.Equal([Range(1, 2)], promise.Faulty);
    }

    [Fact]
    public void Ballot_in_a_damaged_group_still_binds()
    {
        var acceptor = ActiveAcceptor(0, new FaultyRecord(Range(1, 1), Round(3)));

        acceptor.Receive(Leader, new Prepare(Round(2), Slot.First));

        Assert.Equal([new Nack(Round(2), Round(3), Disks[0])], acceptor.Sent<Nack>());
    }

    [Fact]
    public void Damaged_slot_is_repaired_from_a_learner_and_then_beats_every_vote()
    {
        var acceptor = ActiveAcceptor(0, new FaultyRecord(Range(1, 1), Round(1)));
        acceptor.Tick(new Instant(1_000));
        Assert.Equal([new FetchRequest(Range(1, 1), 1)], acceptor.Sent<FetchRequest>());

        acceptor.Receive(LearnerNode, new FetchResponse(At(1), [X], true));

        Assert.Equal([new ChosenRecord(At(1), X)], acceptor.TakeEffects().Records);
        acceptor.Receive(Leader, new Prepare(Round(2), Slot.First));
        var vote = Assert.Single(Assert.Single(acceptor.Sent<Promise>()).Votes);
        Assert.True(vote.IsChosen);
        Assert.Equal(X, vote.Batch);
    }

    [Fact]
    public void New_vote_repairs_a_damaged_slot()
    {
        var acceptor = ActiveAcceptor(0, new FaultyRecord(Range(1, 1), Round(1)));

        acceptor.Receive(Leader, Accepting(Round(2), 1, Y));

        Assert.Equal(0, acceptor.FaultyCount);
        Assert.Equal(1, acceptor.VoteCount);
    }

    [Fact]
    public void Leader_that_is_silent_for_an_election_time_is_not_named()
    {
        var acceptor = ActiveAcceptor();
        acceptor.Receive(Leader, new Confirm(Round(1), 1, Slot.None));
        var before = acceptor.Leader;

        acceptor.Tick(new Instant(1 + new ProtocolOptions().ElectionMaximumMilliseconds));

        Assert.Equal((Leader.Name, string.Empty), (before, acceptor.Leader));
    }

    [Fact]
    public void Quarantined_acceptor_neither_promises_nor_votes_nor_confirms()
    {
        var acceptor = ActiveAcceptor(0, new QuarantineRecord("two bad neighbours"));

        acceptor.Receive(Leader, new Prepare(Round(1), Slot.First));
        acceptor.Receive(Leader, Accepting(Round(1), 1, X));
        acceptor.Receive(Leader, new Confirm(Round(1), 1, Slot.None));
        acceptor.Receive(Leader, new PreElectionRequest(1, 7));

        Assert.True(acceptor.TakeEffects().IsEmpty);
        Assert.Contains("two bad neighbours", acceptor.NotReadyReason, StringComparison.Ordinal);
    }

    [Fact]
    public void Another_cluster_is_reported_and_an_unknown_epoch_is_asked_for_and_neither_gets_a_promise()
    {
        var acceptor = ActiveAcceptor();

        acceptor.Receive(new Envelope(Leader, acceptor.Id, Three.ClusterId + 1, 0, new Prepare(Round(1), Slot.First)));
        acceptor.Receive(new Envelope(Leader, acceptor.Id, Three.ClusterId, 1, new Prepare(Round(1) with { Epoch = 1 }, Slot.First)));

        var effects = acceptor.TakeEffects();
        Assert.Empty(effects.Records);
        Assert.Empty(effects.AfterDurable);
        Assert.Single(effects.Events.OfType<ForeignFrameDropped>());
        Assert.Single(effects.All<IdentityRequest>());
    }

    // Schedule S3: a learner reads durable votes only; the answer waits for the disk like a promise.
    [Fact]
    public void Votes_are_sent_to_a_learner_after_their_records_are_durable()
    {
        var acceptor = ActiveAcceptor();
        acceptor.Receive(Leader, Accepting(Round(1), 1, X));
        acceptor.Receive(LearnerNode, new VotesRequest(5, Range(1, 1), 1));

        var effects = acceptor.TakeEffects();

        Assert.Single(effects.Records);
        Assert.Empty(effects.AtOnce);
        var read = Assert.Single(effects.All<VotesResponse>());
        Assert.Equal([new Vote(At(1), Round(1), X, false)], read.Votes);
    }

    private static Accept Accepting(Ballot ballot, ulong slot, Batch batch) =>
        new(ballot, At(slot), [batch], Slot.None, Slot.None, 1);
}
