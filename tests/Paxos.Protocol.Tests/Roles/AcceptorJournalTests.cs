using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

// Votes that have left an acceptor's memory. The test plays the host that reads the journal.
public sealed class AcceptorJournalTests
{
    private static readonly Batch X = BatchOf("x");

    private static readonly Batch Y = BatchOf("y");

    private static readonly ProtocolOptions NoTail = new() { VoteTailBytesMax = 0 };

    [Theory]
    [Trait("Rule", "V1")]
    [InlineData(10, 200_000)]
    [InlineData(100_000, 1_000)]
    public void Memory_stays_within_the_tail_while_voting_and_while_starting(int valueBytes, int slots)
    {
        var options = new ProtocolOptions { VoteTailBytesMax = 1 << 20 };
        var batch = BatchOf(new string('x', valueBytes));
        var running = ActiveAcceptor(options);
        var starting = ActiveAcceptor(options);

        for (var slot = Slot.First; slot <= At((ulong)slots); slot = slot.Next)
        {
            running.Receive(Leader, new Accept(Round(1), slot, [batch], slot.Previous, Slot.None, 1));
            starting.Recover(Assert.Single(running.TakeEffects().Records));
            Assert.InRange(Math.Max(running.VoteBytesInMemory, starting.VoteBytesInMemory), 1, options.VoteTailBytesMax);
        }

        Assert.All([running, starting], acceptor => Assert.Equal((slots, At((ulong)slots)), (acceptor.VoteCount, acceptor.HighestVote)));
    }

    [Fact]
    [Trait("Rule", "V1")]
    public void Votes_that_are_not_known_to_be_chosen_are_promised_without_a_read()
    {
        var acceptor = Voted(count: 5, chosenTo: 3);

        acceptor.Receive(Leader, new Prepare(Round(2), Slot.First));

        var effects = acceptor.TakeEffects();
        Assert.Equal([Old(4), Old(5)], Assert.Single(effects.All<Promise>()).Votes);
        Assert.Empty(effects.All<JournalReadRequest>());
    }

    [Fact]
    [Trait("Rule", "V2")]
    public void A_learner_gets_evicted_votes_after_one_read_that_waits_for_the_journal()
    {
        var acceptor = Voted(count: 5, chosenTo: 3);

        acceptor.Receive(LearnerNode, new VotesRequest(7, Range(1, 4), 4));
        var read = Assert.Single(acceptor.TakeEffects().AfterDurable);
        acceptor.ReceiveFromHost(new JournalReadResponse(Range(1, 3), [Old(1), Old(2), Old(3)], []));

        Assert.Equal((NodeId.Host, Range(1, 3)), (read.To, Assert.IsType<JournalReadRequest>(read.Message).Slots));
        Assert.Equal([Old(1), Old(2), Old(3), Old(4)], Assert.Single(acceptor.Sent<VotesResponse>()).Votes);
    }

    [Fact]
    [Trait("Rule", "V2")]
    public void An_answer_ends_where_the_read_ended()
    {
        var acceptor = Reading(Range(1, 3));

        acceptor.ReceiveFromHost(new JournalReadResponse(Range(1, 2), [Old(1), Old(2)], []));

        Assert.True(Assert.Single(acceptor.Sent<VotesResponse>()) is { Covers.Last.Number: 2, IsLast: true });
    }

    [Theory]
    [Trait("Rule", "V2")]
    [InlineData(true)]
    [InlineData(false)]
    public void A_vote_that_the_read_does_not_bring_is_damaged_and_gets_repaired(bool isReported)
    {
        var acceptor = Reading(Range(1, 3));

        acceptor.ReceiveFromHost(new JournalReadResponse(Range(1, 3), [Old(1), Old(3)], isReported ? [Range(2, 2)] : []));
        acceptor.Tick(new Instant(1_000));

        var effects = acceptor.TakeEffects();
        Assert.Equal([Range(2, 2)], Assert.Single(effects.All<VotesResponse>()).Faulty);
        Assert.Contains(new VotesDamaged(Range(1, 3), 1), effects.Events);
        Assert.Equal([new FetchRequest(Range(2, 2), 1)], effects.All<FetchRequest>());
        acceptor.Receive(LearnerNode, new FetchResponse(At(2), [X], true));
        Assert.Equal([new ChosenRecord(At(2), X)], acceptor.TakeEffects().Records);
        Assert.Equal(0, acceptor.FaultyCount);
    }

    [Fact]
    [Trait("Rule", "V2")]
    public void Slots_that_are_trimmed_during_a_read_are_trimmed_and_not_damaged()
    {
        var acceptor = Reading(Range(1, 3));

        acceptor.Receive(Leader, new Trim(Round(1), At(3), At(2)));
        acceptor.ReceiveFromHost(new JournalReadResponse(Range(1, 3), [Old(3)], [Range(1, 2)]));

        var response = Assert.Single(acceptor.Sent<VotesResponse>());
        Assert.Equal((At(2), 0, 0), (response.TrimmedTo, response.Faulty.Count, acceptor.FaultyCount));
        acceptor.Receive(LearnerNode, new VotesRequest(2, Range(3, 3), 1));
        Assert.Equal([Old(3)], Assert.Single(acceptor.Sent<VotesResponse>()).Votes);
    }

    [Fact]
    [Trait("Rule", "V2")]
    public void A_read_that_a_repair_has_overtaken_is_made_again()
    {
        var acceptor = Voted(count: 3, chosenTo: 3, new FaultyRecord(Range(2, 2), Round(1)));
        acceptor.Receive(LearnerNode, new VotesRequest(7, Range(1, 3), 1));
        acceptor.TakeEffects();

        acceptor.Receive(LearnerNode, new FetchResponse(At(2), [X], true));
        acceptor.ReceiveFromHost(new JournalReadResponse(Range(1, 3), [Old(1), Old(3)], [Range(2, 2)]));

        var effects = acceptor.TakeEffects();
        Assert.Equal(0, acceptor.FaultyCount);
        Assert.Empty(effects.All<VotesResponse>());
        Assert.Single(effects.All<JournalReadRequest>());
    }

    [Fact]
    public void A_read_that_fails_for_lack_of_a_descriptor_is_repeated_and_damages_nothing()
    {
        var acceptor = Reading(Range(1, 3));

        acceptor.ReceiveFromHost(new JournalReadFailed("too many open files"));
        Assert.Empty(acceptor.Sent<JournalReadRequest>());
        acceptor.Tick(new Instant(1 + NoTail.ResendMilliseconds));

        Assert.Single(acceptor.Sent<JournalReadRequest>());
        Assert.Equal(0, acceptor.FaultyCount);
    }

    [Fact]
    public void A_learner_that_asks_again_of_a_slow_disk_causes_no_second_read()
    {
        var acceptor = Reading(Range(1, 3));

        acceptor.Receive(LearnerNode, new VotesRequest(8, Range(1, 3), 1));
        acceptor.ReceiveFromHost(new JournalReadResponse(Range(1, 3), [Old(1), Old(2), Old(3)], []));
        acceptor.Receive(LearnerNode, new VotesRequest(9, Range(1, 3), 1));

        var effects = acceptor.TakeEffects();
        Assert.Equal([8UL, 9UL], effects.All<VotesResponse>().Select(response => response.Nonce));
        Assert.Empty(effects.All<JournalReadRequest>());
        acceptor.Tick(new Instant(2 + NoTail.VotePageMilliseconds));
        acceptor.Receive(LearnerNode, new VotesRequest(10, Range(1, 3), 1));
        Assert.Single(acceptor.Sent<JournalReadRequest>());
    }

    [Fact]
    [Trait("Rule", "V3")]
    public void An_accept_for_evicted_slots_is_voted_for_as_far_as_they_are_read()
    {
        var acceptor = Voted(count: 3, chosenTo: 3);

        acceptor.Receive(Leader, new Accept(Round(2), At(1), [X, X, X], Slot.None, Slot.None, 1));
        Assert.Empty(acceptor.Sent<Accepted>());
        acceptor.ReceiveFromHost(new JournalReadResponse(Range(1, 2), [Old(1), Old(2)], []));
        var first = acceptor.TakeEffects();
        acceptor.ReceiveFromHost(new JournalReadResponse(Range(3, 3), [Old(3)], []));

        Assert.Equal([new VoteRecord(Round(2), At(1), X, At(3)), new VoteRecord(Round(2), At(2), X, At(3))], first.Records);
        Assert.Equal(Range(1, 2), Assert.Single(first.All<Accepted>()).Slots);
        Assert.Equal(Range(3, 3), Assert.Single(acceptor.Sent<Accepted>()).Slots);
    }

    [Fact]
    [Trait("Rule", "V3")]
    [Trait("Rule", "A3")]
    public void Another_batch_at_the_ballot_of_an_evicted_vote_breaks_the_rule()
    {
        var acceptor = Voted(count: 1, chosenTo: 1);
        acceptor.Receive(Leader, new Accept(Round(1), At(1), [Y], Slot.None, Slot.None, 1));
        acceptor.TakeEffects();

        var broken = Assert.Throws<InvariantException>(() => acceptor.ReceiveFromHost(new JournalReadResponse(Range(1, 1), [Old(1)], [])));

        Assert.Contains("A3", broken.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Rule", "V3")]
    [Trait("Rule", "A2")]
    public void An_accept_that_a_promise_overtakes_while_it_waits_is_nacked()
    {
        var acceptor = Voted(count: 1, chosenTo: 1);
        acceptor.Receive(Leader, new Accept(Round(2), At(1), [X], Slot.None, Slot.None, 1));
        acceptor.Receive(Leader, new Prepare(Round(3), Slot.First));
        acceptor.TakeEffects();

        acceptor.ReceiveFromHost(new JournalReadResponse(Range(1, 1), [Old(1)], []));

        var effects = acceptor.TakeEffects();
        Assert.Equal([new Nack(Round(2), Round(3), Disks[0])], effects.All<Nack>());
        Assert.Empty(effects.Records);
    }

    [Fact]
    public void Accepts_that_wait_for_a_disk_that_hangs_are_bounded_by_bytes()
    {
        var acceptor = Voted(count: 1, chosenTo: 1);
        var large = BatchOf(new string('x', NoTail.ChunkBytesMax));
        for (var count = 0; count < 100; count++)
        {
            acceptor.Receive(Leader, new Accept(Round(2), At(1), [large], Slot.None, Slot.None, 1));
        }

        acceptor.Receive(Leader, new Prepare(Round(3), Slot.First));
        acceptor.TakeEffects();
        acceptor.ReceiveFromHost(new JournalReadResponse(Range(1, 1), [Old(1)], []));

        Assert.Equal(NoTail.FetchResponsesMax, acceptor.Sent<Nack>().Count);
    }

    [Fact]
    public void A_rescue_gets_evicted_votes_of_an_unconfirmed_disk_and_passes_over_damaged_ones()
    {
        var acceptor = StartedAcceptor(NoTail, 0, [.. Records(count: 3, chosenTo: 3)]);
        IReadOnlyList<Vote>? page = null;

        acceptor.ReadVotes(Slot.First, votes => page = votes);
        acceptor.TakeEffects();
        acceptor.ReceiveFromHost(new JournalReadResponse(Range(1, 1), [], [Range(1, 1)]));
        acceptor.TakeEffects();
        acceptor.ReceiveFromHost(new JournalReadResponse(Range(2, 3), [Old(2), Old(3)], []));

        Assert.Equal([Old(2), Old(3)], page);
    }

    private static Vote Old(ulong slot) => new(At(slot), Round(1), X, IsChosen: false);

    private static IEnumerable<DurableRecord> Records(int count, ulong chosenTo) =>
        Enumerable.Range(1, count).Select(slot => new VoteRecord(Round(1), At((ulong)slot), X, At(chosenTo)));

    private static Acceptor Voted(int count, ulong chosenTo, params DurableRecord[] later) =>
        ActiveAcceptor(NoTail, 0, [.. Records(count, chosenTo), .. later]);

    private static Acceptor Reading(SlotRange slots)
    {
        var acceptor = Voted((int)slots.Last.Number, slots.Last.Number);
        acceptor.Receive(LearnerNode, new VotesRequest(7, slots, 1));
        Assert.Single(acceptor.Sent<JournalReadRequest>());
        return acceptor;
    }
}
