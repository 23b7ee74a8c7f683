using System.Buffers.Binary;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Disk;
using Paxos.Disk.Storage;
using Paxos.Primitives;
using Paxos.Testing.Disks;

namespace Paxos.Node.Tests.Disk;

public sealed class RoleStorageTests
{
    private static readonly DataFolderOwner Acceptor1 = new("acceptor1", "acceptor");

    [Fact]
    public void The_identity_is_born_once_and_every_start_is_counted()
    {
        var disk = new BlockDisk();
        var first = Opened(disk).Superblock;
        Assert.Equal(1UL, first.OpenCount);
        Assert.NotEqual(DiskId.None, first.DiskId);

        var second = Opened(disk.AfterKill()).Superblock;

        Assert.Equal(first with { OpenCount = 2, Identity = default, PromisedFloor = default, JournalPositions = default },
            second with { Identity = default, PromisedFloor = default, JournalPositions = default });
    }

    [Fact]
    public void What_is_written_is_found_by_the_next_start()
    {
        var disk = new BlockDisk();
        var storage = Opened(disk);
        var identity = new IdentityRecord(DiskState.Blank, storage.Superblock.DiskId, null);
        JournalBench.AppendVote(storage.Journal, 1, 50);
        storage.WriteSuperblockRecord(identity);
        storage.WriteSuperblock(storage.Superblock with { ClusterId = 5, TrimmedTo = 3 });

        var again = Open(disk.AfterKill());

        Assert.Equal((5UL, 3UL), (again.Storage!.Superblock.ClusterId, again.Storage.Superblock.TrimmedTo));
        Assert.Equal(identity, again.Records[0]);
        Assert.Equal(new Slot(10), Assert.Single(again.Records.OfType<VoteRecord>()).Slot);
    }

    [Fact]
    public void A_power_loss_at_any_change_of_the_first_start_leaves_a_folder_that_starts()
    {
        for (var crashAt = 0; ; crashAt++)
        {
            var disk = new BlockDisk();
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
                Opened(disk);
                Assert.True(crashAt > 15);
                return;
            }
            catch (ProcessDiedException)
            {
                for (var folder = 0; folder <= disk.UnsyncedFolderChanges; folder++)
                {
                    Opened(disk.AfterPowerLoss(block => block % 2 * Blocks.Size, folder));
                }
            }
        }
    }

    [Theory]
    [InlineData("acceptor2", "acceptor", "The data folder disk belongs to acceptor1. This node is acceptor2.")]
    [InlineData(
        "acceptor1", "learner", "The data folder disk belongs to the acceptor acceptor1. This role is learner.")]
    public void The_folder_of_another_node_or_role_is_rejected(string name, string role, string message)
    {
        var disk = new BlockDisk();
        Opened(disk).Journal.Dispose();

        var failure = Assert.Throws<DataFolderException>(
            () => RoleStorage.Open(disk, new DataFolderOwner(name, role), JournalBench.Options()));

        Assert.Equal(message, failure.Message);
    }

    /// <summary>Amnesia: a disk that forgot what it promised must not begin again under its old name.</summary>
    [Theory]
    [InlineData("superblock", "no superblock")]
    [InlineData(JournalBench.FirstSegment, "no journal segment")]
    public void A_folder_that_lost_a_file_is_quarantined(string name, string reason)
    {
        var disk = new BlockDisk();
        Opened(disk).Journal.Dispose();
        disk.Delete(name);

        var quarantined = Open(disk);

        Assert.Contains(reason, quarantined.QuarantineReason, StringComparison.Ordinal);
        Assert.Null(quarantined.Storage);
    }

    [Fact]
    public void A_disk_never_changes_its_identity()
    {
        var storage = Opened(new BlockDisk());

        Assert.Throws<InvariantException>(() => storage.WriteSuperblock(storage.Superblock with { DiskId = new DiskId(1, 1) }));
    }

    // Rule K1: once out, always out.
    [Fact]
    [Trait("Rule", "K1")]
    public void A_quarantine_that_was_kept_is_found_by_every_later_start_and_the_journal_is_not_touched()
    {
        var disk = new BlockDisk();
        var storage = Opened(disk);
        storage.WriteSuperblockRecord(new QuarantineRecord("put back"));
        storage.Journal.Dispose();
        disk.BeforeChange = (name, _) => Assert.Fail($"{name} is changed");

        for (var start = 0; start < 2; start++)
        {
            var quarantined = Open(disk);

            Assert.Equal("put back", quarantined.QuarantineReason);
        }
    }

    [Fact]
    public void A_reason_that_is_too_long_is_kept_in_part()
    {
        var disk = new BlockDisk();
        Opened(disk).WriteSuperblockRecord(new QuarantineRecord(new string('x', 10_000)));

        Assert.Equal(Superblock.QuarantineLengthMax, Open(disk.AfterKill()).QuarantineReason!.Length);
    }

    [Fact]
    public void Journal_positions_are_recovered_before_the_groups()
    {
        var disk = new BlockDisk();
        var storage = Opened(disk);
        var mark = new JournalPosition(new DiskId(1, 2), 3, 4, 5);
        storage.WriteSuperblockRecord(new KnownPositionsRecord([mark]));

        var records = Open(disk.AfterKill()).Records;

        Assert.Equal([mark], Assert.IsType<KnownPositionsRecord>(records[0]).Positions);
        Assert.Equal(new NewestGroupRecord(0), records[1]);
    }

    // Rule K2: what was acknowledged is counted by every later start, whatever was written and lost behind it, seals or trims.
    [Theory]
    [Trait("Rule", "K2")]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    [InlineData(false, true)]
    public void The_newest_group_of_records_is_counted_by_every_later_start(bool isSealed, bool isTrimmed)
    {
        var disk = new BlockDisk();
        var last = 0UL;
        for (var incarnation = 0; incarnation < 6; incarnation++)
        {
            var storage = Opened(disk);
            var found = storage.Journal.JournalPosition;
            Assert.True(found >= last, $"incarnation {incarnation} begins with {found} and not with {last}");
            for (var number = 1; number <= 3 * incarnation; number++)
            {
                JournalBench.AppendVote(storage.Journal, (incarnation * 100) + number, 5_000);
                Assert.True(storage.Journal.JournalPosition > last);
                last = storage.Journal.JournalPosition;
            }

            if (isTrimmed)
            {
                storage.Trim(JournalBench.Summary((incarnation * 100) + (3 * incarnation)).Slots!.Value.Last);
            }

            if (isSealed)
            {
                storage.Journal.AppendSeal();
                Assert.Equal(last, storage.Journal.JournalPosition);
            }

            storage.Journal.Dispose();
            disk = disk.AfterPowerLoss(_ => 0, 0);
        }

        Assert.True(last > 40);
    }

    // A damaged seal loses no record, so the disk must not seem older than the position that it has reported.
    [Fact]
    public void A_damaged_seal_does_not_lower_the_journal_position()
    {
        var disk = JournalBench.Written(50, 60);
        using (var sealing = JournalBench.Open(disk).Journal)
        {
            Assert.Equal(2UL, sealing.JournalPosition);
        }

        JournalBench.Flip(disk, JournalBench.FirstSegment, JournalBench.OffsetOf(3, 50, 60) + 20);

        var found = JournalBench.Open(disk);
        Assert.Equal(2UL, found.Journal.JournalPosition);
    }

    [Fact]
    public void The_superblock_has_format_2_until_the_acceptors_change_and_format_3_from_then_on()
    {
        var disk = new BlockDisk();
        var storage = Opened(disk);
        var own = new ConfiguredAcceptor("acceptor1", storage.Superblock.DiskId);
        var first = Configuration.Form([own]);
        var changed = new IdentityRecord(DiskState.Active, own.Disk, first.Next([own, new("acceptor2", new(1, 2))], new Slot(9)), first);

        storage.WriteSuperblockRecord(new IdentityRecord(DiskState.Active, own.Disk, first));
        AssertFormat(2, disk);

        storage.WriteSuperblockRecord(changed);
        AssertFormat(3, disk);

        // Every start writes the superblock again.
        var restarted = disk.AfterKill();
        Assert.Equal(changed, Open(restarted).Records[0]);
        AssertFormat(3, restarted);
    }

    private static void AssertFormat(int format, BlockDisk disk)
    {
        using var file = disk.Open(SuperblockFile.Name);
        for (var copy = 0; copy < SuperblockFile.Copies; copy++)
        {
            var prefix = new byte[12];
            file.Read(copy * SuperblockFile.CopyBytes, prefix);
            Assert.Equal(format, BinaryPrimitives.ReadInt32LittleEndian(prefix.AsSpan(8)));
        }
    }

    private static RecoveredRole Open(BlockDisk disk) => RoleStorage.Open(disk, Acceptor1, JournalBench.Options()).ReadWhole();

    private static RoleStorage Opened(BlockDisk disk)
    {
        var recovered = Open(disk);
        Assert.Null(recovered.QuarantineReason);
        return recovered.Storage!;
    }
}
