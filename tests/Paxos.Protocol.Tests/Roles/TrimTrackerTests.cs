using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Proposing;
using Paxos.Primitives;
using Paxos.Serving;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>Rule T1: which learners count for how far acceptors may forget their votes.</summary>
[Trait("Rule", "T1")]
public sealed class TrimTrackerTests
{
    private static readonly NodeId One = LearnerNode;

    private static readonly NodeId Two = new("learner2", Role.Learner);

    private static readonly NodeId Three = new("learner3", Role.Learner);

    private readonly TrimTracker trimming = new(new ProtocolOptions());

    private Instant now = new(1_000);

    [Fact]
    public void An_order_is_not_repeated_after_a_copy_is_lost()
    {
        Answer(One, Disks[0], 50);
        Answer(Two, Disks[1], 50);
        Assert.Equal((At(50), At(50)), (Advanced(), trimming.TrimPoint));

        Pass(3_000, () => Answer(One, Disks[0], 50));

        Assert.Equal(Slot.None, trimming.TrimPoint);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(42)]
    public void Late_answer_of_a_lost_disk_does_not_count_beside_that_of_its_successor(ulong successorHolds)
    {
        var late = new TrimTracker(new ProtocolOptions());
        var first = late.BeginRequest(new Instant(0));
        var second = late.BeginRequest(new Instant(1));
        late.OnSnapshotStatus(LearnerNode, new(Round(1), second, Disks[1], At(successorHolds), default, false));
        late.OnSnapshotStatus(LearnerNode, new(Round(1), first, Disks[0], At(42), default, false));
        late.OnSnapshotStatus(new("learner2", Role.Learner), new(Round(1), second, Disks[2], At(42 - successorHolds), default, false));

        late.Advance(new Instant(2), At(50), []);

        Assert.Equal(Slot.None, late.TrimTo);
    }

    [Fact]
    public void As_many_learners_as_copies_must_hold_it()
    {
        Answer(One, Disks[0], 50);
        Assert.Equal(Slot.None, Advanced());

        Answer(Two, Disks[1], 30);
        Answer(Three, Disks[2], 40);

        Assert.Equal(At(40), Advanced());
    }

    [Fact]
    public void Never_above_the_watermark_and_never_lower_than_before()
    {
        Answer(One, Disks[0], 50);
        Answer(Two, Disks[1], 50);

        Assert.Equal(At(45), Advanced(chosenTo: 45));
        Answer(Two, Disks[1], 10);
        Assert.Equal(At(45), Advanced(chosenTo: 60));
    }

    // A copied folder gives one disk two names.
    [Fact]
    public void One_disk_counts_once()
    {
        Answer(One, Disks[0], 50);
        Answer(Two, Disks[0], 50);

        Assert.Equal(Slot.None, Advanced());
    }

    // Schedule S6: a copy that an emptied learner no longer has.
    [Fact]
    public void Old_disk_of_a_learner_that_answers_for_another_one_does_not_count()
    {
        Answer(One, Disks[0], 50);
        Answer(Two, Disks[2], 0);
        Answer(Two, Disks[1], 50);
        Answer(One, new DiskId(9, 9), 0);

        Assert.Equal(Slot.None, Advanced());
    }

    [Fact]
    public void Silent_learner_does_not_count()
    {
        Answer(One, Disks[0], 50);
        now = now.Plus(2_000);
        Answer(Two, Disks[1], 50);

        Assert.Equal(Slot.None, Advanced());
    }

    [Fact]
    public void Learner_of_a_lost_process_does_not_count()
    {
        Answer(One, Disks[0], 50);
        Answer(Two, Disks[1], 50);
        trimming.Forget("learner2");

        Assert.Equal(Slot.None, Advanced());
    }

    // A message may be held back for long while its sender loses its disk, so an answer is as old as its request.
    [Fact]
    public void Answer_to_an_old_request_does_not_count()
    {
        var old = trimming.BeginRequest(now);
        now = now.Plus(2_500);
        Answer(Two, Disks[1], 50);
        trimming.OnSnapshotStatus(One, new SnapshotStatusResponse(Round(1), old, Disks[0], At(50), ChainHash.Empty, IsBehind: false));

        Assert.Equal(Slot.None, Advanced());
    }

    [Fact]
    public void Answer_that_was_overtaken_by_a_newer_one_does_not_count()
    {
        var old = trimming.BeginRequest(now);
        Answer(One, Disks[0], 0);
        Answer(Two, Disks[1], 50);
        trimming.OnSnapshotStatus(One, new SnapshotStatusResponse(Round(1), old, Disks[0], At(50), ChainHash.Empty, IsBehind: false));

        Assert.Equal(Slot.None, Advanced());
    }

    [Fact]
    public void Learner_that_does_not_answer_is_named_after_a_while()
    {
        Answer(One, Disks[0], 50);
        Advanced();
        Assert.Empty(trimming.WaitsFor);

        Pass(10_000, () => Answer(One, Disks[0], 50));

        Assert.Equal("learner2", trimming.WaitsFor);
    }

    [Fact]
    public void Learner_that_cannot_make_its_next_snapshot_is_named()
    {
        Pass(11_000, () =>
        {
            Answer(One, Disks[0], 50);
            Answer(Two, Disks[1], 20, isBehind: true);
        });

        Assert.Equal("learner2", trimming.WaitsFor);
        Pass(100, () => Answer(Two, Disks[1], 51));
        Assert.Empty(trimming.WaitsFor);
    }

    [Fact]
    public void Missing_learner_without_a_name_is_described()
    {
        Pass(11_000, () => Answer(One, Disks[0], 50), known: []);

        Assert.Contains("2 must hold a snapshot", trimming.WaitsFor, StringComparison.Ordinal);
    }

    private void Answer(NodeId learner, DiskId disk, ulong slot, bool isBehind = false) =>
        trimming.OnSnapshotStatus(
            learner, new SnapshotStatusResponse(Round(1), trimming.BeginRequest(now), disk, At(slot), ChainHash.Empty, isBehind));

    private Slot Advanced(ulong chosenTo = 100)
    {
        trimming.Advance(now, At(chosenTo), ["learner1", "learner2"]);
        return trimming.TrimTo;
    }

    private void Pass(long milliseconds, Action each, string[]? known = null)
    {
        for (var passed = 0L; passed <= milliseconds; passed += 100)
        {
            now = now.Plus(100);
            each();
            trimming.Advance(now, At(100), known ?? ["learner1", "learner2"]);
        }
    }
}
