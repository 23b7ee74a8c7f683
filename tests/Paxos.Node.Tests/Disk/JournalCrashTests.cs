using Paxos.Disk;
using Paxos.Disk.Segments;
using Paxos.Primitives;
using Paxos.Testing.Disks;
using static Paxos.Node.Tests.Disk.JournalBench;

namespace Paxos.Node.Tests.Disk;

/// <summary>
/// Power is lost before every single change that the journal makes, and any subset of the unsynced blocks survives:
/// every acknowledged group is found intact, and of the one in flight all or nothing.
/// </summary>
public sealed class JournalCrashTests
{
    private const int SubsetsTried = 12;
    private static readonly int[] Lengths = [10, 9000, 50, 15000, 200, 12000, 0, 15000, 9000, 15000, 15000, 70];

    [Fact]
    public void Every_subset_of_the_blocks_of_the_group_in_flight_keeps_the_acknowledged_ones()
    {
        // Three full blocks, each lost, whole, or torn at one of two sectors.
        const int Length = (3 * Blocks.Size) - GroupHeader.Size - GroupBody.RecordOverhead;
        int[] kept = [0, 512, 2048, 4096];
        for (var subset = 0; subset < 64; subset++)
        {
            var disk = Written(100, 5000);
            using (var journal = Open(disk).Journal)
            {
                CrashAt(disk, 1, () => Append(journal, 3, Length));
            }

            Assert.Equal(3, disk.UnsyncedBlocks);
            var after = disk.AfterPowerLoss(block => kept[(subset >> (2 * block)) & 3], 0);

            var found = Open(after);
            Assert.Empty(found.Faulty);
            Assert.Equal(subset == 63 ? 3 : 2, found.Records.Count);
        }
    }

    [Fact]
    [Trait("Area", "slow")]
    public void A_power_loss_at_any_change_loses_no_acknowledged_group()
    {
        var changes = CountChanges(Write);
        Assert.True(changes > 70, $"{changes} changes");
        for (var crashAt = 0; crashAt < changes; crashAt++)
        {
            var (disk, acknowledged) = CrashDuring(new BlockDisk(), 0, crashAt, Write);
            foreach (var survivor in Survivors(disk, seed: (ulong)crashAt))
            {
                AssertHolds(survivor, acknowledged);
            }
        }
    }

    [Fact]
    public void A_power_loss_at_any_change_of_a_start_loses_no_acknowledged_group()
    {
        var torn = Written(Lengths[..7]);
        Flip(torn, SegmentFile.NameOf(6), SegmentHeader.DataOffset + GroupBytes(Lengths[5]) + 3);
        var changes = CountChanges((disk, _) => Open(disk).Journal.Dispose(), torn.AfterKill());
        Assert.True(changes > 8, $"{changes} changes");
        for (var first = 0; first < changes; first++)
        {
            var (disk, _) = CrashDuring(torn.AfterKill(), 6, first, (start, _) => Open(start).Journal.Dispose());
            foreach (var survivor in Survivors(disk, seed: (ulong)first))
            {
                // And once more, in the start after that: what the first one left half done must not confuse the
                // second.
                var (again, _) = CrashDuring(
                    survivor.AfterKill(), 6, (first * 7) % changes, (start, _) => Open(start).Journal.Dispose());
                AssertHolds(again.AfterPowerLoss(block => block % 2 * Blocks.Size, again.UnsyncedFolderChanges), 6);
                AssertHolds(survivor, 6);
            }
        }
    }

    [Fact]
    public void A_power_loss_at_any_change_of_a_start_leaves_only_zeroes_in_prepared_segments()
    {
        var written = Written(Lengths[..7]);
        var changes = CountChanges((disk, _) => Open(disk).Journal.Dispose(), written.AfterKill());

        for (var crashAt = 0; crashAt < changes; crashAt++)
        {
            var (disk, _) = CrashDuring(written.AfterKill(), 7, crashAt, (start, _) => Open(start).Journal.Dispose());
            foreach (var survivor in Survivors(disk, seed: (ulong)crashAt))
            {
                var prepared = survivor.List().Where(name => name.StartsWith("prepared-", StringComparison.Ordinal));
                Assert.All(prepared, name => Assert.Equal(-1, survivor.ContentOf(name).AsSpan().IndexOfAnyExcept((byte)0)));
            }
        }
    }

    [Fact]
    public void Groups_after_a_start_are_not_lost_with_the_file_that_the_start_replaced()
    {
        // Segments are prepared beyond what the next start uses, so that it has no other reason to sync the folder.
        var disk = Written(15000, 15000);
        disk.Create("prepared-1").Allocate(Options().SegmentBytes);
        disk = disk.AfterKill();
        Append(Open(disk).Journal, 3, 100);

        Open(disk.AfterPowerLoss(_ => 0, 0)).AssertRecords((1, 15000), (2, 15000), (3, 100));
    }

    private static void Write(BlockDisk disk, Action acknowledge)
    {
        using var journal = Open(disk).Journal;
        for (var index = 0; index < Lengths.Length; index++)
        {
            Append(journal, index + 1, Lengths[index]);
            acknowledge();
            if (index % 3 == 1)
            {
                journal.AppendSeal();
            }

            if (index % 2 == 0)
            {
                journal.PrepareStep();
            }
        }
    }

    private static void AssertHolds(BlockDisk disk, int acknowledged)
    {
        var found = Open(disk);
        Assert.Empty(found.Faulty);
        Assert.InRange(found.Records.Count, acknowledged, acknowledged + 1);
        found.AssertRecords(
            [.. Enumerable.Range(1, found.Records.Count).Select(number => (number, Lengths[number - 1]))]);

        // And it can be written and started again.
        Append(found.Journal, 99, 100);
        found.Journal.Dispose();
        var again = Open(disk.AfterKill());
        Assert.Equal(found.Records.Count + 1, again.Records.Count);
        Assert.Empty(again.Faulty);
        again.Journal.Dispose();
    }

    private static IEnumerable<BlockDisk> Survivors(BlockDisk disk, ulong seed)
    {
        var prng = new Prng(seed);
        for (var folder = 0; folder <= disk.UnsyncedFolderChanges; folder++)
        {
            yield return disk.AfterPowerLoss(_ => 0, folder);
            yield return disk.AfterPowerLoss(_ => Blocks.Size, folder);
            for (var subset = 0; disk.UnsyncedBlocks > 0 && subset < SubsetsTried; subset++)
            {
                var kept = Enumerable.Range(0, disk.UnsyncedBlocks).Select(_ => (int)prng.Next(0, 8) * 585).ToList();
                yield return disk.AfterPowerLoss(block => Math.Min(Blocks.Size, kept[block]), folder);
            }
        }
    }

    private static int CountChanges(Action<BlockDisk, Action> work, BlockDisk? disk = null)
    {
        disk ??= new BlockDisk();
        var changes = 0;
        disk.BeforeChange = (_, _) => changes++;
        work(disk, () => { });
        return changes;
    }

    private static (BlockDisk Disk, int Acknowledged) CrashDuring(
        BlockDisk disk, int acknowledged, int crashAt, Action<BlockDisk, Action> work)
    {
        CrashAt(disk, crashAt, () => work(disk, () => acknowledged++));
        return (disk, acknowledged);
    }

    private static void CrashAt(BlockDisk disk, int crashAt, Action work)
    {
        var changes = 0;
        disk.BeforeChange = (_, _) =>
        {
            if (changes++ >= crashAt)
            {
                throw new ProcessDiedException();
            }
        };
        try
        {
            work();
        }
        catch (ProcessDiedException)
        {
            // The process is gone; the test continues with what the disk kept.
        }

        disk.BeforeChange = null;
    }
}
