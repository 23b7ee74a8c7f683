using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Disk.Segments;
using Paxos.Testing.Disks;
using static Paxos.Node.Tests.Disk.JournalBench;

namespace Paxos.Node.Tests.Disk;

/// <summary>The journal across its segments.</summary>
public sealed class JournalSegmentTests
{
    // Three such groups fill a segment.
    private const int Large = (16 * 1024) - GroupHeader.Size - GroupBody.RecordOverhead;

    [Theory]
    [InlineData(400_000, true, false)]
    [InlineData(400_000, false, true)]
    [InlineData(20_000, true, true)]
    [Trait("Area", "slow")]
    public void Segments_for_large_groups_are_not_filled_with_zeroes_if_allocating_reserves_them(int length, bool reserves, bool isFilled)
    {
        var disk = new BlockDisk { Reserves = reserves };
        var options = Options() with { SegmentBytes = 2 << 20, GroupBytesMax = 1 << 19 };
        var groups = 8_000_000 / length;
        var writes = 0;
        using (var journal = Open(disk, options).Journal)
        {
            for (var number = 1; number <= groups; number++)
            {
                disk.BeforeChange = (call, name) => writes += number > groups / 2 && (call, name) == ("pwrite", "preparing") ? 1 : 0;
                Append(journal, number, length);
            }
        }

        Assert.Equal(isFilled, writes > 0);
        Open(disk.AfterPowerLoss(_ => 0, 0), options).AssertRecords([.. Enumerable.Range(1, groups).Select(number => (number, length))]);
    }

    [Fact]
    public void Groups_continue_in_the_next_segment_and_are_found_through_all_of_them()
    {
        var disk = Written(Large, Large, Large, Large, 100, Large, Large, Large);

        Assert.Equal(
            [FirstSegment, SegmentFile.NameOf(4), SegmentFile.NameOf(7)], disk.List().Where(SegmentFile.IsSegment));
        Assert.Equal(8, Open(disk).Records.Count);
    }

    [Theory]
    [InlineData(20)]
    [InlineData(5000)]
    public void Damage_in_the_last_group_of_a_segment_is_known_from_the_next_segment(int offset)
    {
        int[] lengths = [Large, Large, Large, 100];
        var disk = Written(lengths);
        Flip(disk, FirstSegment, OffsetOf(3, lengths) + offset);

        Assert.Equal([new RecoveredGroup.Faulty(3, Summary(3))], Open(disk).Faulty);
    }

    [Fact]
    public void Damage_in_the_last_group_of_a_segment_is_known_when_the_next_one_is_still_empty()
    {
        int[] lengths = [Large, Large, Large];
        var disk = Written(lengths);
        using (var journal = Open(disk).Journal)
        {
            disk.BeforeChange = (operation, name) =>
            {
                if (operation == "pwrite" && name == SegmentFile.NameOf(4))
                {
                    throw new ProcessDiedException();
                }
            };
            Assert.Throws<ProcessDiedException>(() => Append(journal, 4, Large));
        }

        disk = disk.AfterKill();
        Flip(disk, FirstSegment, OffsetOf(3, lengths) + 20);

        Assert.Equal([new RecoveredGroup.Faulty(3, Summary(3))], Open(disk).Faulty);
        Assert.Equal([new RecoveredGroup.Faulty(3, Summary(3))], Open(disk.AfterKill()).Faulty);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(Blocks.Size)]
    public void One_damaged_copy_of_a_segment_header_harms_nothing(int copy)
    {
        var disk = Written(Large, Large, Large, 100);
        Flip(disk, FirstSegment, copy + 30);
        Flip(disk, SegmentFile.NameOf(4), copy + 30);

        Assert.Equal(4, Open(disk).Records.Count);
    }

    [Theory]
    [InlineData(FirstSegment)]
    [InlineData("segment-00000000000000000004")]
    public void Two_damaged_copies_of_a_segment_header_quarantine_the_disk(string name)
    {
        var disk = Written(Large, Large, Large, 100);
        Flip(disk, name, 30);
        Flip(disk, name, Blocks.Size + 30);

        Assert.Contains("header", Quarantine(disk), StringComparison.Ordinal);
    }

    /// <summary>S5: a segment that is gone must not read as "no vote".</summary>
    [Theory]
    [InlineData(FirstSegment, "are missing")]
    [InlineData("segment-00000000000000000004", "damaged")]
    public void A_missing_segment_quarantines_the_disk(string name, string reason)
    {
        var disk = Written(Large, Large, Large, Large, Large, Large, 100);
        disk.Delete(name);

        Assert.Contains(reason, Quarantine(disk), StringComparison.Ordinal);
    }

    [Fact]
    public void A_journal_without_any_segment_is_quarantined_once_it_had_one()
    {
        var disk = new BlockDisk();

        Assert.Contains(
            "no journal segment", Quarantine(disk, Options() with { OldestSequence = 1 }), StringComparison.Ordinal);
    }

    [Fact]
    public void A_segment_of_another_folder_quarantines_the_disk()
    {
        var disk = Written(100);

        Assert.Contains(
            "different data folder", Quarantine(disk, Options() with { FolderSalt = 78 }), StringComparison.Ordinal);
    }

    /// <summary>After a downgrade the disk is good: it must not be reported as a damaged one, which a person would throw away.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_segment_of_a_newer_format_stops_the_start_and_stays_as_it_is(bool isSynced)
    {
        var disk = Written(Large, Large, Large, 100);
        var newest = SegmentFile.NameOf(4);
        disk.Damage(newest, bytes =>
        {
            var newer = SegmentHeader.Decode(bytes)! with { FormatVersion = 9 };
            return [.. newer.Encode(), .. bytes[SegmentHeader.DataOffset..]];
        });
        var before = disk.ContentOf(newest);

        var failure = Assert.Throws<DataFolderException>(() => Open(disk, Options() with { SyncEachGroup = isSynced }));

        Assert.Equal(
            $"disk/{newest} has format version 9. This program knows versions up to 1. Use the version that wrote it.", failure.Message);
        Assert.Equal(before, disk.ContentOf(newest));
    }

    [Fact]
    public void A_segment_under_the_wrong_name_quarantines_the_disk()
    {
        var disk = Written(100);
        disk.Rename(FirstSegment, SegmentFile.NameOf(2));

        Assert.Contains("begins with group 1", Quarantine(disk), StringComparison.Ordinal);
    }

    [Fact]
    public void A_group_that_no_segment_could_hold_is_rejected_and_the_journal_continues()
    {
        using var journal = Open(new BlockDisk()).Journal;

        var failure = Assert.Throws<ArgumentException>(
            () => journal.TryAppend([Record(1, Large + 1)], GroupSummary.None, essential: false));
        Assert.Contains($"{journal.BodyBytesMax}", failure.Message, StringComparison.Ordinal);
        Append(journal, 1, Large);
    }

    [Fact]
    public void A_group_is_one_write_and_one_sync()
    {
        var disk = new BlockDisk();
        using var journal = Open(disk).Journal;
        var calls = new List<string>();
        disk.BeforeChange = (operation, _) => calls.Add(operation);

        journal.TryAppend([Record(1, 100), Record(2, 5000), Record(3, 0)], Summary(1), essential: false);

        Assert.Equal(["pwrite", "fdatasync"], calls);
    }

    [Fact]
    public void Another_segment_size_applies_to_new_segments_only()
    {
        var disk = Written(Large, Large, 100);
        foreach (var bytes in new[] { 128 * 1024, 32 * 1024 })
        {
            var found = Open(disk, Options() with { SegmentBytes = bytes });
            found.AssertRecords((1, Large), (2, Large), (3, 100));
            found.Journal.Dispose();
        }
    }

    [Fact]
    public void The_next_segment_is_prepared_from_the_middle_of_one_in_bounded_steps()
    {
        var disk = new BlockDisk();
        using var journal = Open(disk).Journal;
        Append(journal, 1, Large);
        Assert.False(journal.IsPreparationDue);
        Append(journal, 2, Large);
        Assert.True(journal.IsPreparationDue);

        journal.PrepareStep();
        Assert.True(journal.IsPreparationDue);
        journal.PrepareStep();

        Assert.False(journal.IsPreparationDue);
        Assert.Equal(["prepared-0", "prepared-1", FirstSegment], disk.List());
    }

    [Fact]
    public void Under_load_the_next_segment_is_ready_in_time_and_is_synced_once()
    {
        var disk = new BlockDisk();
        using var journal = Open(disk, Options() with { SegmentBytes = 1 << 20 }).Journal;
        var syncs = 0;
        disk.BeforeChange = (operation, name) => syncs += (operation, name) is ("fdatasync", "preparing") ? 1 : 0;

        for (var slot = 1; slot <= 230; slot++)
        {
            Append(journal, slot, 100);
            if (journal.IsPreparationDue)
            {
                journal.PrepareAfterGroup();
            }
        }

        Assert.Equal(["prepared-0", "prepared-1", FirstSegment], disk.List());
        Assert.Equal(1, syncs);
    }

    [Fact]
    public void After_a_failed_sync_nothing_more_is_written()
    {
        var disk = new BlockDisk();
        using var journal = Open(disk).Journal;
        var syncs = 0;
        disk.BeforeChange = (operation, name) =>
        {
            if (operation == "fdatasync")
            {
                syncs++;
                throw new DiskException("fdatasync", name, Errno.EIO, "injected");
            }
        };

        Assert.Throws<DiskException>(() => Append(journal, 1, 100));

        Assert.Throws<Paxos.Primitives.InvariantException>(() => Append(journal, 1, 100));
        Assert.Throws<Paxos.Primitives.InvariantException>(journal.AppendSeal);
        Assert.Equal(1, syncs);
    }
}
