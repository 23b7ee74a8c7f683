using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Serving.Learning;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

// In a slot known to be chosen, the vote of the highest ballot in a phase-1 quorum is the chosen batch.
[Trait("Rule", "L5")]
public sealed class VoteCollectorTests
{
    private static readonly Batch X = BatchOf("x");

    private static readonly Batch Y = BatchOf("y");

    // Schedule S3: one vote of a quorum is not enough.
    [Fact]
    public void Votes_show_nothing_while_an_acceptor_has_promised_an_epoch_that_is_not_known()
    {
        var votes = new VoteCollector(1, Range(1, 1), new(Three), ReconfigurationState.Initial);
        var outdated = new VotesResponse(1, Disks[0], Slot.None, Range(1, 1), [new(At(1), Round(1), Batch.Noop, false)], [], true);

        votes.Add(outdated);

        Assert.Empty(votes.Add(outdated with { Acceptor = Disks[1], PromisedEpoch = 1 }));
    }

    [Fact]
    public void One_acceptor_decides_nothing()
    {
        var votes = new VoteCollector(1, Range(1, 1), new(Three), ReconfigurationState.Initial);

        Assert.Empty(votes.Add(VotesOf(0, Vote(1, 1, X))));
        Assert.Empty(votes.Add(VotesOf(0, Vote(1, 1, X))));
    }

    [Fact]
    public void Highest_vote_of_a_quorum_is_the_chosen_batch()
    {
        var votes = new VoteCollector(1, Range(1, 1), new(Three), ReconfigurationState.Initial);
        votes.Add(VotesOf(0, Vote(1, 1, X)));

        Assert.Equal([Y], votes.Add(VotesOf(1, Vote(1, 2, Y))));
    }

    [Fact]
    public void Damaged_votes_do_not_count()
    {
        var votes = new VoteCollector(1, Range(1, 1), new(Three), ReconfigurationState.Initial);
        votes.Add(VotesOf(0) with { Faulty = [Range(1, 1)] });
        Assert.Empty(votes.Add(VotesOf(1, Vote(1, 1, X))));

        Assert.Equal([X], votes.Add(VotesOf(2, Vote(1, 1, X))));
    }

    [Fact]
    public void Response_to_another_attempt_or_of_an_unknown_disk_is_ignored()
    {
        var votes = new VoteCollector(1, Range(1, 1), new(Three), ReconfigurationState.Initial);
        votes.Add(VotesOf(0, Vote(1, 1, X)));

        Assert.Empty(votes.Add(VotesOf(1, Vote(1, 1, X)) with { Nonce = 2 }));
        Assert.Empty(votes.Add(VotesOf(1, Vote(1, 1, X)) with { Acceptor = new DiskId(8, 8) }));
    }

    [Fact]
    public void Responses_that_cover_fewer_slots_decide_fewer()
    {
        var votes = new VoteCollector(1, Range(1, 2), new(Three), ReconfigurationState.Initial);
        votes.Add(VotesOf(0, Vote(1, 1, X), Vote(2, 1, Y)) with { Covers = Range(1, 2) });

        Assert.Equal([X], votes.Add(VotesOf(1, Vote(1, 1, X))));
    }

    private static VotesResponse VotesOf(int acceptor, params Vote[] votes) =>
        new(1, Disks[acceptor], Slot.None, Range(1, 1), votes, [], IsLast: true);

    private static Vote Vote(ulong slot, ulong round, Batch batch) => new(At(slot), Round(round), batch, IsChosen: false);
}
