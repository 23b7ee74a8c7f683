using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>Rule T2: what an acceptor forgets, and what it answers afterwards.</summary>
[Trait("Rule", "T2")]
public sealed class AcceptorTrimmingTests
{
    private static readonly Batch X = BatchOf("x");

    // Schedule S5.
    [Fact]
    public void Trim_is_durable_before_it_is_reported()
    {
        var acceptor = Voted(3);

        acceptor.Receive(Leader, new Trim(Round(1), At(3), At(2)));

        var effects = acceptor.TakeEffects();
        Assert.Equal([new TrimRecord(At(2))], effects.Records);
        Assert.Equal([new Trimmed(Round(1), Disks[0], At(2))], effects.AfterDurable.Select(envelope => envelope.Message));
        Assert.DoesNotContain(effects.AtOnce, envelope => envelope.Message is Trimmed);
        Assert.Equal(1, acceptor.VoteCount);
    }

    [Fact]
    public void Accept_trims_too()
    {
        var acceptor = Voted(3);

        acceptor.Receive(Leader, new Accept(Round(1), At(4), [X], At(3), At(3), 9));

        Assert.Equal(At(3), acceptor.TrimmedTo);
        Assert.Equal([At(4)], acceptor.TakeEffects().Records.OfType<VoteRecord>().Select(record => record.Slot));
    }

    [Fact]
    public void Accept_of_trimmed_slots_is_answered_trimmed_and_never_a_vote()
    {
        var acceptor = Voted(3, new TrimRecord(At(2)));

        acceptor.Receive(Leader, new Accept(Round(2), At(1), [X, X, X], At(3), Slot.None, 9));
        var partly = acceptor.TakeEffects();
        acceptor.Receive(Leader, new Accept(Round(2), At(1), [X], At(3), Slot.None, 9));
        var wholly = acceptor.TakeEffects();

        Assert.Equal([new Trimmed(Round(2), Disks[0], At(2))], partly.All<Trimmed>());
        Assert.Equal([Range(3, 3)], partly.All<Accepted>().Select(accepted => accepted.Slots));
        Assert.Single(wholly.All<Trimmed>());
        Assert.Empty(wholly.All<Accepted>());
        Assert.Empty(wholly.Records);
    }

    [Fact]
    public void Promise_below_what_is_trimmed_says_so_and_lists_only_what_is_above()
    {
        var acceptor = ActiveAcceptor(0, new TrimRecord(At(2)), Vote(1), Vote(2), Vote(3));

        acceptor.Receive(Leader, new Prepare(Round(2), Slot.First));

        var promise = Assert.Single(acceptor.Sent<Promise>());
        Assert.Equal((At(2), At(2)), (promise.TrimmedTo, promise.ChosenTo));
        Assert.Equal([At(3)], promise.Votes.Select(vote => vote.Slot));
    }

    [Fact]
    public void A_learner_that_asks_for_trimmed_votes_is_told_so_and_sent_no_later_ones()
    {
        var acceptor = Voted(3, new TrimRecord(At(2)));

        acceptor.Receive(LearnerNode, new VotesRequest(1, Range(1, 3), 1));

        var read = Assert.Single(acceptor.Sent<VotesResponse>());
        Assert.Equal(At(2), read.TrimmedTo);
        Assert.Equal((Range(1, 2), 0, true), (read.Covers, read.Votes.Count, read.IsLast));
    }

    // Bad input: a trim beyond its own watermark would forget slots that may not be chosen.
    [Fact]
    public void Trim_beyond_the_watermark_is_rejected_and_reported()
    {
        var acceptor = Voted(3);

        acceptor.Receive(Leader, new Trim(Round(1), At(2), At(3)));

        var effects = acceptor.TakeEffects();
        Assert.Equal([new TrimRefused("proposer1", At(3), At(2))], effects.Events);
        Assert.Empty(effects.Records);
        Assert.Equal(3, acceptor.VoteCount);
    }

    [Fact]
    public void Older_trim_changes_nothing()
    {
        var acceptor = Voted(3, new TrimRecord(At(2)));

        acceptor.Receive(Leader, new Trim(Round(1), At(3), At(1)));

        Assert.Equal([new Trimmed(Round(1), Disks[0], At(2))], acceptor.Sent<Trimmed>());
        Assert.Equal(At(2), acceptor.TrimmedTo);
    }

    // A leader of an older ballot would take Trimmed for "chosen as I know it", but it does not know what was chosen since its phase 1. So
    // the acceptor must have promised the trimming leader's ballot by then, durably.
    [Fact]
    public void Trim_promises_its_ballot_so_that_an_older_leader_is_rejected()
    {
        var acceptor = Voted(3);

        acceptor.Receive(Leader, new Trim(Round(5), At(3), At(3)));
        Assert.Equal([new PromiseRecord(Round(5)), new TrimRecord(At(3))], acceptor.TakeEffects().Records);
        acceptor.Receive(Leader, new Accept(Round(4), At(2), [X], At(1), Slot.None, 9));

        Assert.Equal([new Nack(Round(4), Round(5), Disks[0])], acceptor.Sent<Nack>());
    }

    [Fact]
    public void Trim_below_the_promise_is_rejected()
    {
        var acceptor = Voted(3, new PromiseRecord(Round(7)));

        acceptor.Receive(Leader, new Trim(Round(6), At(3), At(3)));

        Assert.Single(acceptor.Sent<Nack>());
        Assert.Equal(Slot.None, acceptor.TrimmedTo);
    }

    // What follows the oldest segment's damage may be about slots that were trimmed: they need no repair.
    [Fact]
    public void Damaged_slots_that_were_trimmed_are_not_faulty()
    {
        var acceptor = ActiveAcceptor(0, new TrimRecord(At(2)), new FaultyRecord(Range(1, 3), Round(1)));

        Assert.Equal(1, acceptor.FaultyCount);
        acceptor.Receive(Leader, new Trim(Round(1), At(3), At(3)));
        Assert.Equal(0, acceptor.FaultyCount);
    }

    private static VoteRecord Vote(ulong slot) => new(Round(1), At(slot), X, Slot.None);

    private static Acceptor Voted(ulong slots, params DurableRecord[] records)
    {
        var votes = Enumerable.Range(1, (int)slots).Select(slot => (DurableRecord)Vote((ulong)slot));
        return ActiveAcceptor(0, [.. records, .. votes]);
    }
}
