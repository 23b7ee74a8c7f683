using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Disk.Segments;
using Paxos.Testing.Disks;
using static Paxos.Node.Tests.Disk.JournalBench;

namespace Paxos.Node.Tests.Disk;

// Each group of these tests takes one block, and a segment holds twelve.
[Trait("Rule", "V2")]
public sealed class VoteReaderTests : IDisposable
{
    private readonly BlockDisk disk = new();
    private Journal journal;

    public VoteReaderTests() => journal = Open(disk).Journal;

    public enum Damage
    {
        Body,
        Header,
        Unreadable,
    }

    public static TheoryData<Damage, bool> Damages => new()
    {
        { Damage.Body, false }, { Damage.Header, false }, { Damage.Unreadable, false },
        { Damage.Body, true }, { Damage.Header, true }, { Damage.Unreadable, true },
    };

    public void Dispose() => journal.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_last_record_of_a_slot_counts_across_segments(bool isRestarted)
    {
        WriteEach(first: 1, count: 30);
        Write(Voted(2, round: 2), new PromiseRecord(new Ballot(0, 3, 1)), new ChosenRecord(new Slot(3), Batch.Noop));
        RestartIf(isRestarted);

        var read = Read(1, 4);

        Assert.Equal([(1UL, 1UL), (2UL, 2UL), (3UL, 0UL), (4UL, 1UL)], read.Votes.Select(vote => (vote.Slot.Number, vote.Ballot.Round)));
        Assert.Equal([Value(1), Value(2), Batch.Noop, Value(4)], read.Votes.Select(vote => vote.Batch));
        Assert.Equal([false, false, true, false], read.Votes.Select(vote => vote.IsChosen));
        Assert.Empty(read.Faulty);
    }

    [Theory]
    [MemberData(nameof(Damages))]
    public void Damage_masks_earlier_records_and_not_later_ones(Damage damage, bool isRestarted)
    {
        WriteEach(first: 1, count: 4);
        Write(Voted(2, round: 2), Voted(3, round: 2));
        Write(Voted(3, round: 3));
        Strike(group: 5, damage);
        RestartIf(isRestarted);

        var read = Read(1, 4);

        Assert.Equal([Slots(2, 2)], read.Faulty);
        Assert.Equal([(1UL, 1UL), (3UL, 3UL), (4UL, 1UL)], read.Votes.Select(vote => (vote.Slot.Number, vote.Ballot.Round)));
    }

    [Fact]
    public void Two_neighbours_without_headers_mask_their_whole_extent()
    {
        WriteEach(first: 1, count: 14);
        Strike(group: 2, Damage.Header);
        Strike(group: 3, Damage.Header);

        var read = Read(1, 14);

        Assert.Equal([Slots(1, 12)], read.Faulty);
        Assert.Equal([13UL, 14UL], read.Votes.Select(vote => vote.Slot.Number));
    }

    [Fact]
    public void A_segment_that_is_deleted_after_the_look_up_is_never_no_vote()
    {
        WriteEach(first: 1, count: 14);
        var reader = new VoteReader(journal.Index, new JournalReadRequest(Slots(11, 14), int.MaxValue));

        journal.DeleteSegments(journal.PlanTrim(new Slot(12)));

        Assert.Equal([Slots(11, 12)], Assert.IsType<JournalReadResponse>(reader.Read(disk)).Faulty);
        Assert.Single(journal.Index.List());
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(3_500, 3)]
    public void A_response_is_cut_at_its_size_and_still_has_the_last_records(int bytesMax, ulong last)
    {
        WriteEach(first: 1, count: 20);
        Write(Voted(1, round: 2), Voted(9, round: 2));

        var read = Read(1, 20, bytesMax);

        Assert.Equal((Slots(1, last), (int)last, 2UL), (read.Covers, read.Votes.Count, read.Votes[0].Ballot.Round));
    }

    [Fact]
    public void A_lack_of_descriptors_is_no_damage()
    {
        WriteEach(first: 1, count: 1);
        var reader = new VoteReader(journal.Index, new JournalReadRequest(Slots(1, 1), int.MaxValue));
        disk.Fault = ("open", Errno.EMFILE);

        Assert.IsType<JournalReadFailed>(reader.Read(disk));
    }

    [Fact]
    public void The_index_has_an_entry_for_an_extent_and_not_for_a_group()
    {
        WriteEach(first: 1, count: 36);

        Assert.Equal([Slots(1, 12), Slots(13, 24), Slots(25, 36)], journal.Index.List().Select(extent => extent.Summary.Slots!.Value));
    }

    [Fact]
    public void A_start_reads_groups_as_they_are_taken_and_misses_no_damage_that_comes_meanwhile()
    {
        WriteEach(first: 1, count: 14);
        journal.Dispose();
        var opened = Assert.IsType<JournalOpenResult.Opened>(Journal.Open(disk, Options()));
        journal = opened.Journal;

        Strike(group: 5, Damage.Header);

        var summary = new GroupSummary(Slots(5, 5), new Ballot(0, 1, 1));
        Assert.Equal([new RecoveredGroup.Faulty(5, summary)], opened.Groups.OfType<RecoveredGroup.Faulty>());
    }

    private static SlotRange Slots(ulong first, ulong last) => new(new Slot(first), new Slot(last));

    private static Batch Value(int slot) => Batch.Of(1, [new Execute(new SessionId(1), 1, 1, Record(slot, 1_000))]);

    private static VoteRecord Voted(int slot, ulong round) => new(new Ballot(0, round, 1), new Slot((ulong)slot), Value(slot), Slot.None);

    private void WriteEach(int first, int count) => Enumerable.Range(first, count).ToList().ForEach(slot => Write(Voted(slot, round: 1)));

    private void Write(params DurableRecord[] records)
    {
        var (slots, highest) = RecordCodec.Summarise(records);
        Assert.True(journal.TryAppend([.. records.Select(RecordCodec.Encode)], new GroupSummary(slots, highest), essential: false));
    }

    private void Strike(int group, Damage damage)
    {
        var offset = SegmentHeader.DataOffset + ((group - 1) * Blocks.Size);
        if (damage == Damage.Unreadable)
        {
            disk.MakeUnreadable(FirstSegment, offset / Blocks.Size);
        }
        else
        {
            Flip(disk, FirstSegment, offset + (damage == Damage.Body ? GroupHeader.Size + 100 : 20));
        }
    }

    private void RestartIf(bool isRestarted)
    {
        if (isRestarted)
        {
            journal.Dispose();
            journal = Open(disk).Journal;
        }
    }

    private JournalReadResponse Read(ulong first, ulong last, int bytesMax = int.MaxValue) =>
        Assert.IsType<JournalReadResponse>(new VoteReader(journal.Index, new JournalReadRequest(Slots(first, last), bytesMax)).Read(disk));
}
