using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Disk;
using Paxos.Disk.Segments;
using Paxos.Disk.Storage;
using Paxos.Testing.Disks;

namespace Paxos.Node.Tests.Disk;

/// <summary>Deleting segments whose slots are no longer needed (rule T2; schedule S5).</summary>
[Trait("Rule", "T2")]
public sealed class TrimTests
{
    private const int RecordBytes = 15_000;

    private static readonly DataFolderOwner Acceptor1 = new("acceptor1", "acceptor");

    // A segment of this journal holds three of these groups.
    [Fact]
    public void Only_whole_segments_go_and_never_the_last()
    {
        var disk = new BlockDisk();
        var storage = Written(disk, groups: 9);
        var before = disk.List().Count(SegmentFile.IsSegment);

        storage.Trim(new Slot(45));

        Assert.Equal(before - 1, disk.List().Count(SegmentFile.IsSegment));
        storage.Trim(new Slot(10_000));
        Assert.Single(disk.List(), SegmentFile.IsSegment);
        Assert.Equal(JournalBench.Options().SegmentBytes, storage.Journal.Bytes);
    }

    [Fact]
    public void What_the_deleted_segments_promised_stays_promised()
    {
        var disk = new BlockDisk();
        Written(disk, groups: 9).Trim(new Slot(63));

        var again = Opened(disk.AfterKill(), out var votes);

        Assert.Equal(63UL, again.Superblock.TrimmedTo);
        Assert.Equal(new Ballot(0, 6, 5), RoleStorage.PromisedFloorOf(again.Superblock));
        Assert.Equal(70UL, votes[0].Slot.Number);
    }

    [Fact]
    public void An_older_trim_changes_nothing()
    {
        var storage = Written(new BlockDisk(), groups: 9);
        storage.Trim(new Slot(63));
        var superblock = storage.Superblock;

        storage.Trim(new Slot(20));

        Assert.Equal(superblock, storage.Superblock);
    }

    // S5: a segment that is gone while trimmedTo is not durable would read as "no vote".
    [Fact]
    public void A_power_loss_at_any_change_of_a_trim_loses_no_slot_that_is_not_trimmed_and_no_promise()
    {
        for (var crashAt = 0; ; crashAt++)
        {
            var disk = new BlockDisk();
            var storage = Written(disk, groups: 9);
            var changes = 0;
            disk.BeforeChange = (_, _) =>
            {
                if (changes++ == crashAt)
                {
                    throw new ProcessDiedException();
                }
            };
            try
            {
                storage.Trim(new Slot(63));
                Assert.True(crashAt > 8);
                return;
            }
            catch (ProcessDiedException)
            {
                for (var folder = 0; folder <= disk.UnsyncedFolderChanges; folder++)
                {
                    Check(disk.AfterPowerLoss(block => block % 2 * Blocks.Size, folder));
                }
            }
        }
    }

    [Fact]
    public void A_journal_continues_after_a_trim_and_is_found_whole()
    {
        var disk = new BlockDisk();
        var storage = Written(disk, groups: 9);
        storage.Trim(new Slot(63));
        for (var number = 10; number <= 15; number++)
        {
            JournalBench.AppendVote(storage.Journal, number, RecordBytes);
        }

        storage.Trim(new Slot(103));
        Opened(disk.AfterKill(), out var votes);

        Assert.Equal(
            Enumerable.Range(10, 6).Select(number => (ulong)number * 10),
            votes.Select(vote => vote.Slot.Number).Where(slot => slot >= 100));
    }

    private static void Check(BlockDisk disk)
    {
        var storage = Opened(disk, out var votes);
        for (var number = 1; number <= 9; number++)
        {
            var summary = JournalBench.Summary(number);
            var isThere = votes.Exists(vote => vote.Slot == summary.Slots!.Value.First);
            Assert.True(isThere || summary.Slots!.Value.Last.Number <= storage.Superblock.TrimmedTo, $"group {number} is lost");
            Assert.True(isThere || RoleStorage.PromisedFloorOf(storage.Superblock) >= summary.HighestBallot, $"promise {number} is lost");
        }
    }

    private static RoleStorage Written(BlockDisk disk, int groups)
    {
        var storage = Opened(disk, out _);
        for (var number = 1; number <= groups; number++)
        {
            JournalBench.AppendVote(storage.Journal, number, RecordBytes);
        }

        return storage;
    }

    private static RoleStorage Opened(BlockDisk disk, out List<VoteRecord> votes)
    {
        var recovered = RoleStorage.Open(disk, Acceptor1, JournalBench.Options());
        Assert.Null(recovered.QuarantineReason);
        votes = [.. recovered.JournalRecords.OfType<VoteRecord>()];
        return recovered.Storage!;
    }
}
