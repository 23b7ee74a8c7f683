using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

// Lamport, "Paxos Made Simple" (2001), section 2.5: an acceptor must remember what it promised and accepted. A disk that was restored to an
// older state does not, and cannot know it by itself (rules K1, K2).
[Trait("Rule", "K1")]
public sealed class RollbackDetectionTests
{
    private const ulong EarlierIncarnation = 77;

    private static readonly Batch X = BatchOf("x");

    private readonly Acceptor acceptor = StartedAcceptor(0, new NewestGroupRecord(40));

    [Fact]
    public void Started_acceptor_reports_its_journal_position_to_the_others()
    {
        var started = new Acceptor(Context(AcceptorNames[0], Role.Acceptor, Incarnation), new Prng(2), carriesGossip: false);
        started.Recover(new IdentityRecord(DiskState.Active, Disks[0], Three));
        started.Recover(new NewestGroupRecord(40));
        started.Tick(new Instant(1));

        var reports = started.TakeEffects().AtOnce;

        Assert.Equal([AcceptorNode(1), AcceptorNode(2)], reports.Select(envelope => envelope.To));
        var report = new JournalPositionReport(new JournalPosition(Disks[0], Incarnation, 40, 40));
        Assert.All(reports, envelope => Assert.Equal(report, envelope.Message));
    }

    // Rule K1: no request about promises and votes is answered, not even with a rejection.
    [Fact]
    public void Unconfirmed_acceptor_answers_nothing_about_promises_and_votes()
    {
        RequestEverything();

        Assert.Empty(acceptor.TakeEffects().AtOnce);
        Assert.Empty(acceptor.TakeEffects().AfterDurable);
        Assert.Equal(Ballot.Zero, acceptor.Promised);
        Assert.Contains("acceptor2, acceptor3", acceptor.NotReadyReason, StringComparison.Ordinal);
    }

    [Fact]
    public void Acceptor_votes_when_as_many_as_make_a_quorum_with_it_have_confirmed_its_disk()
    {
        Answer(1, new JournalPosition(Disks[0], EarlierIncarnation, 12, 40));

        RequestEverything();

        Assert.True(acceptor.Disk.IsConfirmed);
        Assert.Single(acceptor.Sent<Promise>());
        Assert.Empty(acceptor.NotReadyReason);
    }

    [Fact]
    public void Single_acceptor_needs_no_confirmation()
    {
        var alone = new Acceptor(Context(AcceptorNames[0], Role.Acceptor, Incarnation), new Prng(2), carriesGossip: false);
        alone.Recover(new IdentityRecord(DiskState.Active, Disks[0], Configuration.Form([new ConfiguredAcceptor("acceptor1", Disks[0])])));

        Assert.True(alone.Disk.IsConfirmed);
    }

    // Rule K1.
    [Fact]
    public void Acceptor_whose_disk_held_more_in_an_earlier_incarnation_is_quarantined_durably_and_names_both_groups()
    {
        Answer(1, new JournalPosition(Disks[0], EarlierIncarnation, 12, 41));

        var effects = acceptor.TakeEffects();
        var reason = Assert.IsType<QuarantineRecord>(Assert.Single(effects.Records)).Reason;
        Assert.Contains("acceptor2 saw its journal at commit 41", reason, StringComparison.Ordinal);
        Assert.Contains("ended at commit 40", reason, StringComparison.Ordinal);
        Assert.Equal([new Quarantined(reason)], effects.Events);
        Assert.StartsWith("This disk was restored", acceptor.NotReadyReason, StringComparison.Ordinal);
    }

    [Fact]
    public void Quarantined_acceptor_sends_nothing_and_confirms_no_other()
    {
        Answer(1, new JournalPosition(Disks[0], EarlierIncarnation, 12, 41));
        acceptor.TakeEffects();

        RequestEverything();
        acceptor.Receive(AcceptorNode(1), new JournalPositionReport(new JournalPosition(Disks[1], 5, 3, 3)));
        Answer(2);
        acceptor.Tick(new Instant(5_000));

        Assert.True(acceptor.TakeEffects().IsEmpty);
    }

    // Perhaps only one other acceptor knows that the disk was restored, and that one answers late.
    [Fact]
    public void Acceptor_that_votes_already_is_quarantined_by_a_late_answer()
    {
        Answer(2);
        RequestEverything();
        Assert.Single(acceptor.Sent<Accepted>());

        Answer(1, new JournalPosition(Disks[0], EarlierIncarnation, 12, 41));

        Assert.Single(acceptor.TakeEffects().Records.OfType<QuarantineRecord>());
    }

    // The journal has grown since the start, so a position of this incarnation may be above the one at the start.
    [Fact]
    public void Position_of_this_incarnation_shows_a_rollback_only_above_what_the_disk_holds_now()
    {
        acceptor.ReceiveFromHost(new GroupsDurable(44));
        Answer(1, new JournalPosition(Disks[0], Incarnation, 40, 44));
        Assert.True(acceptor.Disk.IsConfirmed);
        Assert.Empty(acceptor.Disk.QuarantineReason);

        // A machine whose memory was restored together with its disk: the incarnation is the same.
        Answer(1, new JournalPosition(Disks[0], Incarnation, 40, 45));

        Assert.Contains("it ends at commit 44", acceptor.Disk.QuarantineReason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a report of another incarnation", 1, 2UL)]
    [InlineData("its own disk", 0, Incarnation)]
    [InlineData("a disk of no configuration", -1, Incarnation)]
    public void Answer_of_no_other_acceptor_to_this_incarnation_counts_for_nothing(string what, int other, ulong incarnation)
    {
        var disk = other < 0 ? new DiskId(99, 99) : Disks[other];

        var newer = new JournalPosition(Disks[0], EarlierIncarnation, 12, 41);
        acceptor.Receive(AcceptorNode(1), new JournalPositionResponse(disk, incarnation, [newer]));

        Assert.False(acceptor.Disk.IsConfirmed, what);
        Assert.Empty(acceptor.Disk.QuarantineReason);
    }

    [Fact]
    public void Position_of_another_disk_shows_no_rollback()
    {
        Answer(1, new JournalPosition(Disks[2], EarlierIncarnation, 12, 41));

        Assert.True(acceptor.Disk.IsConfirmed);
        Assert.Equal([new JournalPosition(Disks[2], EarlierIncarnation, 12, 41)], acceptor.Disk.KnownPositions);
    }

    // The report may come from a restored disk, or late from an earlier incarnation.
    [Fact]
    public void Known_position_is_not_lowered_by_an_incarnation_that_begins_lower()
    {
        var known = new JournalPosition(Disks[1], EarlierIncarnation, 12, 41);
        acceptor.Receive(AcceptorNode(1), new JournalPositionReport(known));
        acceptor.TakeEffects();

        acceptor.Receive(AcceptorNode(1), new JournalPositionReport(new JournalPosition(Disks[1], 78, 40, 60)));

        var response = Assert.Single(acceptor.Sent<JournalPositionResponse>());
        Assert.Equal((Disks[0], 78UL), (response.Acceptor, response.IncarnationId));
        Assert.Equal([known], response.Positions);
    }

    [Fact]
    public void Known_position_follows_a_disk_through_its_incarnations()
    {
        acceptor.Receive(AcceptorNode(1), new JournalPositionReport(new JournalPosition(Disks[1], EarlierIncarnation, 12, 41)));
        acceptor.Receive(AcceptorNode(1), new JournalPositionReport(new JournalPosition(Disks[1], EarlierIncarnation, 12, 43)));
        acceptor.Receive(AcceptorNode(1), new JournalPositionReport(new JournalPosition(Disks[1], EarlierIncarnation, 12, 42)));
        acceptor.Receive(AcceptorNode(1), new JournalPositionReport(new JournalPosition(Disks[1], 78, 43, 43)));

        Assert.Equal([new JournalPosition(Disks[1], 78, 43, 43)], acceptor.Disk.KnownPositions);
    }

    [Fact]
    public void Positions_of_unknown_disks_and_of_its_own_are_ignored()
    {
        acceptor.Receive(AcceptorNode(1), new JournalPositionReport(new JournalPosition(new DiskId(99, 99), 5, 1, 1)));
        acceptor.Receive(AcceptorNode(0), new JournalPositionReport(new JournalPosition(Disks[0], 5, 1, 1)));

        Assert.Empty(acceptor.Disk.KnownPositions);
        Assert.Empty(acceptor.Sent<JournalPositionResponse>());
    }

    // A write of the superblock each time would cost more than the votes.
    [Fact]
    public void Known_positions_are_written_at_once_then_rarely_and_are_restored_at_the_next_start()
    {
        var first = new JournalPosition(Disks[1], 5, 3, 3);
        acceptor.Receive(AcceptorNode(1), new JournalPositionReport(first));
        acceptor.Tick(new Instant(10));
        Assert.Equal([first], Written().Single().Positions);

        var second = first with { NewestGroup = 9 };
        acceptor.Receive(AcceptorNode(1), new JournalPositionReport(second));
        acceptor.Tick(new Instant(10_009));
        Assert.Empty(Written());

        acceptor.Tick(new Instant(10_010));
        var written = Written().Single();
        Assert.Equal([second], written.Positions);
        acceptor.Tick(new Instant(30_000));
        Assert.Empty(Written());
        Assert.Equal([second], StartedAcceptor(0, written).Disk.KnownPositions);
    }

    [Fact]
    public void A_burst_of_commits_in_an_idle_cluster_costs_one_write()
    {
        var position = new JournalPosition(Disks[1], 5, 3, 3);
        var writtenAt = new List<long>();
        for (var now = 50L; now < 60_000; now += 50)
        {
            if (now % 20_000 is 250 or 500)
            {
                acceptor.Receive(AcceptorNode(1), new JournalPositionReport(position with { NewestGroup = (ulong)now }));
            }

            acceptor.Tick(new Instant(now));
            writtenAt.AddRange(Written().Select(_ => now));
        }

        Assert.Equal([250, 10_250, 21_200, 41_200], writtenAt);
    }

    [Fact]
    public void Growth_is_reported_until_it_is_confirmed()
    {
        Answer(1);
        Answer(2);
        acceptor.ReceiveFromHost(new GroupsDurable(44));
        acceptor.Tick(new Instant(1_000));
        var grown = new JournalPosition(Disks[0], Incarnation, 40, 44);
        Assert.Equal([grown, grown], acceptor.Sent<JournalPositionReport>().Select(report => report.Position));

        Answer(1, grown);
        acceptor.Tick(new Instant(2_000));
        Assert.Equal([AcceptorNode(2)], acceptor.TakeEffects().AtOnce.Select(envelope => envelope.To));

        Answer(2, grown);
        acceptor.Tick(new Instant(3_000));
        Assert.Empty(acceptor.Sent<JournalPositionReport>());
    }

    // Rule K2.
    [Fact]
    [Trait("Rule", "K2")]
    public void Host_that_reports_fewer_groups_than_before_ends_the_process()
    {
        acceptor.ReceiveFromHost(new GroupsDurable(44));

        var broken = Assert.Throws<InvariantException>(() => acceptor.ReceiveFromHost(new GroupsDurable(43)));

        Assert.Contains("K2", broken.Message, StringComparison.Ordinal);
    }

    private void RequestEverything()
    {
        acceptor.Receive(Leader, new PreElectionRequest(1, 2));
        acceptor.Receive(Leader, new Prepare(Round(5), Slot.First));
        acceptor.Receive(Leader, new Accept(Round(5), At(1), [X], Slot.None, Slot.None, 1));
        acceptor.Receive(Leader, new Confirm(Round(5), 2, Slot.None));
        acceptor.Receive(Leader, new Trim(Round(5), At(1), At(1)));
        acceptor.Receive(Leader, new Confirm(Round(1), 2, Slot.None));
        acceptor.Receive(LearnerNode, new VotesRequest(1, Range(1, 1), 1));
    }

    private void Answer(int other, params JournalPosition[] positions) =>
        acceptor.Receive(AcceptorNode(other), new JournalPositionResponse(Disks[other], Incarnation, positions));

    private KnownPositionsRecord[] Written() => [.. acceptor.TakeEffects().Records.OfType<KnownPositionsRecord>()];
}
