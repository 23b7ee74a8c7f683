using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Learning;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

// Schedule S3 of docs/internals/simulator.md.
[Trait("Rule", "L4")]
public sealed class LearnWindowTests
{
    private static readonly Batch X = BatchOf("x");

    private static readonly Batch Y = BatchOf("y");

    [Fact]
    public void Proposed_batch_is_decided_by_the_watermark_of_its_own_ballot()
    {
        var window = new LearnWindow(10);
        window.Add(Learned(1, 1, 0, X), Slot.None);
        Assert.Null(window.FindDecided(At(1)));

        window.Add(Learned(1, 2, 1), Slot.None);

        Assert.Equal(X, window.FindDecided(At(1))?.Batch);
    }

    // A learner that mixes ballots applies what the old leader proposed and the new one replaced.
    [Fact]
    public void Batch_of_an_older_ballot_is_not_decided_by_a_newer_watermark()
    {
        var window = new LearnWindow(10);
        window.Add(Learned(1, 1, 0, X), Slot.None);

        window.Add(Learned(2, 2, 1), Slot.None);

        Assert.Null(window.FindDecided(At(1)));
        Assert.Equal(Range(1, 1), window.FindMissing(Slot.None, 10));
    }

    [Fact]
    public void Messages_of_an_older_leader_are_ignored()
    {
        var window = new LearnWindow(10);
        window.Add(Learned(2, 1, 0, Y), Slot.None);

        Assert.False(window.Add(Learned(1, 1, 1, X), Slot.None));
        Assert.Null(window.FindDecided(At(1)));
    }

    [Fact]
    public void Batch_received_as_chosen_is_decided_without_a_leader()
    {
        var window = new LearnWindow(10);

        window.AddChosen(At(1), X, Slot.None);

        Assert.Equal(X, window.FindDecided(At(1))?.Batch);
    }

    [Fact]
    [Trait("Rule", "L2")]
    public void Two_batches_chosen_in_one_slot_violate_an_invariant()
    {
        var window = new LearnWindow(10);
        window.AddChosen(At(1), X, Slot.None);

        Assert.Throws<InvariantException>(() => window.AddChosen(At(1), Y, Slot.None));
    }

    [Fact]
    public void Slots_beyond_the_window_are_not_held_and_are_missing_later()
    {
        var window = new LearnWindow(2);
        window.Add(Learned(1, 1, 3, X, X, X), Slot.None);

        Assert.NotNull(window.FindDecided(At(2)));
        Assert.Null(window.FindDecided(At(3)));
        window.RemoveTo(At(2));
        Assert.Equal(Range(3, 3), window.FindMissing(At(2), 10));
    }

    // If messages are lost as fast as slots are chosen, there is always a gap below the newest watermark.
    [Fact]
    public void Batches_below_a_gap_may_be_applied_up_to_an_older_watermark()
    {
        var window = new LearnWindow(10);
        window.Add(Learned(1, 1, 0, X, X, X), Slot.None);
        window.Add(Learned(1, 4, 2), Slot.None);

        window.Add(Learned(1, 5, 5, X), Slot.None);

        Assert.Equal((At(2), ChainHash.Empty), window.FindApplicable(Slot.None));
        window.RemoveTo(At(2));
        Assert.Equal((At(2), null), window.FindApplicable(At(2)));
    }

    [Fact]
    public void Batches_that_fill_the_window_may_be_applied_without_a_watermark_in_it()
    {
        var window = new LearnWindow(2);

        window.Add(Learned(1, 1, 9, X, X), Slot.None);

        Assert.Equal((At(2), null), window.FindApplicable(Slot.None));
    }

    [Fact]
    public void A_learner_that_is_behind_holds_a_bounded_size_and_the_lowest_slots_first()
    {
        var window = new LearnWindow(1_000, bytesMax: 3 * X.Bytes.Length);
        window.Add(Learned(1, 5, 500, [.. Enumerable.Repeat(X, 100)]), Slot.None);

        window.AddChosen(At(1), X, Slot.None);

        Assert.Equal(3 * X.Bytes.Length, window.Bytes);
        Assert.Equal([1, 5, 6], Enumerable.Range(1, 200).Where(slot => window.FindDecided(At((ulong)slot)) is not null));
        window.RemoveTo(At(5));
        Assert.Equal(X.Bytes.Length, window.Bytes);
    }

    [Fact]
    public void Batches_that_fill_the_window_by_their_size_may_be_applied_without_a_watermark_in_it()
    {
        var window = new LearnWindow(1_000, bytesMax: X.Bytes.Length + 1);

        window.Add(Learned(1, 1, 9, X, X, X), Slot.None);

        Assert.Equal((At(2), null), window.FindApplicable(Slot.None));
    }

    [Fact]
    public void Watermarks_of_an_older_leader_are_forgotten()
    {
        var window = new LearnWindow(10);
        window.Add(Learned(1, 1, 1, X), Slot.None);

        window.Add(Learned(2, 1, 2, Y, Y), Slot.None);

        Assert.Equal((At(2), ChainHash.Empty), window.FindApplicable(Slot.None));
    }

    private static Learn Learned(ulong round, ulong first, ulong chosenTo, params Batch[] batches) =>
        new(Round(round), At(first), batches, Slot.None, At(chosenTo), ChainHash.Empty);
}
