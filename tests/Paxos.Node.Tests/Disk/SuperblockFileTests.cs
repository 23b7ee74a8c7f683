using System.Buffers.Binary;
using System.IO.Hashing;
using Paxos.Consensus.Log;
using Paxos.Disk;
using Paxos.Disk.Storage;
using Paxos.Testing.Disks;

namespace Paxos.Node.Tests.Disk;

public sealed class SuperblockFileTests
{
    private const int PrefixBytes = 48;
    private const int TornBytes = 20;

    // A disk of this capacity has no space for a second file, so even the first write after a start is in place.
    private const long FileBytes = SuperblockFile.Copies * SuperblockFile.CopyBytes;

    [Fact]
    public void Every_field_comes_back()
    {
        var disk = new BlockDisk();
        var written = Sample(7) with
        {
            ClusterId = ulong.MaxValue,
            Identity = new byte[Superblock.IdentityBytesMax],
            PromisedFloor = new byte[] { 1, 2, 3 },
            TrimmedTo = 12,
            OldestSequence = 5,
            JournalPositions = new byte[Superblock.JournalPositionsBytesMax],
            QuarantineReason = "put back, über 5",
        };
        new SuperblockFile(disk).Create(written);

        var found = Read(disk);

        Assert.Equal(4, found.GoodCopies);
        Assert.Equal(written.Identity.ToArray(), found.Superblock.Identity.ToArray());
        Assert.Equal(written.PromisedFloor.ToArray(), found.Superblock.PromisedFloor.ToArray());
        Assert.Equal(written.JournalPositions.ToArray(), found.Superblock.JournalPositions.ToArray());
        Assert.Equal(
            written with { Identity = default, PromisedFloor = default, JournalPositions = default },
            found.Superblock with { Identity = default, PromisedFloor = default, JournalPositions = default });
    }

    [Fact]
    public void An_identity_that_does_not_fit_is_rejected()
    {
        var file = new SuperblockFile(new BlockDisk());

        Assert.Throws<ArgumentOutOfRangeException>(
            () => file.Create(Sample(1) with { Identity = new byte[Superblock.IdentityBytesMax + 1] }));
    }

    [Fact]
    public void Journal_positions_and_a_reason_that_do_not_fit_are_rejected()
    {
        var file = new SuperblockFile(new BlockDisk());

        Assert.Throws<ArgumentOutOfRangeException>(
            () => file.Create(Sample(1) with { JournalPositions = new byte[Superblock.JournalPositionsBytesMax + 1] }));
        Assert.Throws<ArgumentOutOfRangeException>(
            () => file.Create(Sample(1) with { QuarantineReason = new string('x', Superblock.QuarantineLengthMax + 1) }));
    }

    /// <summary>Every subset of the four copies is damaged: two good ones are needed, whichever they are.</summary>
    [Fact]
    public void Two_good_copies_are_enough_and_one_is_not()
    {
        var written = new BlockDisk();
        var file = new SuperblockFile(written);
        file.Create(Sample(1));
        file.Write(Sample(2));
        for (var damaged = 0; damaged < 16; damaged++)
        {
            var disk = written.AfterKill();
            for (var copy = 0; copy < SuperblockFile.Copies; copy++)
            {
                if ((damaged & (1 << copy)) != 0)
                {
                    JournalBench.Flip(disk, SuperblockFile.Name, (copy * SuperblockFile.CopyBytes) + 10 + (13 * copy));
                }
            }

            var reading = new SuperblockFile(disk).Read();
            var good = 4 - int.PopCount(damaged);
            if (good >= 2)
            {
                var found = Assert.IsType<SuperblockReadResult.Found>(reading);
                Assert.Equal((2UL, good), (found.Superblock.OpenCount, found.GoodCopies));
            }
            else
            {
                var quarantined = Assert.IsType<SuperblockReadResult.Quarantined>(reading);
                Assert.Contains($"Only {good} of the 4", quarantined.Reason, StringComparison.Ordinal);
            }
        }
    }

    [Fact]
    public void A_copy_that_cannot_be_read_and_one_in_the_wrong_place_are_damaged_copies()
    {
        var disk = new BlockDisk();
        new SuperblockFile(disk).Create(Sample(1));
        disk.MakeUnreadable(SuperblockFile.Name, 0);
        disk.Damage(SuperblockFile.Name, bytes =>
        {
            bytes.AsSpan(0, SuperblockFile.CopyBytes).CopyTo(bytes.AsSpan(SuperblockFile.CopyBytes));
            return bytes;
        });

        Assert.Equal(2, Read(disk).GoodCopies);
    }

    [Fact]
    public void A_write_repairs_damaged_copies()
    {
        var disk = new BlockDisk();
        new SuperblockFile(disk).Create(Sample(1));
        JournalBench.Flip(disk, SuperblockFile.Name, 60);
        var file = new SuperblockFile(disk);
        file.Read();

        file.Write(Sample(2));

        Assert.Equal(4, Read(disk).GoodCopies);
    }

    [Fact]
    public void A_power_loss_during_the_creation_leaves_nothing_or_a_valid_one()
    {
        foreach (var disk in Crashes(() => new BlockDisk(), disk => new SuperblockFile(disk).Create(Sample(1))))
        {
            var reading = new SuperblockFile(disk).Read();
            Assert.True(reading is SuperblockReadResult.Missing or SuperblockReadResult.Found, reading.ToString());
            if (reading is SuperblockReadResult.Missing)
            {
                new SuperblockFile(disk).Create(Sample(2));
                Assert.Equal(4, Read(disk).GoodCopies);
            }
        }
    }

    [Theory]
    [InlineData(long.MaxValue)]
    [InlineData(FileBytes)]
    public void A_power_loss_during_a_write_leaves_the_old_state_or_the_new_one(long capacity)
    {
        var start = new BlockDisk { Capacity = capacity };
        new SuperblockFile(start).Create(Sample(1));

        var counts = Crashes(start.AfterKill, disk => ReadAndWrite(disk, Sample(2))).Select(disk => Read(disk).Superblock.OpenCount);

        Assert.Equal([1UL, 2UL], counts.Distinct().Order());
    }

    /// <summary>A state that only one copy holds must not be confused with the next one written.</summary>
    [Theory]
    [Trait("Area", "slow")]
    [InlineData(long.MaxValue)]
    [InlineData(FileBytes)]
    public void A_second_power_loss_leaves_the_state_that_was_read_or_the_new_one(long capacity)
    {
        var start = new BlockDisk { Capacity = capacity };
        new SuperblockFile(start).Create(Sample(1));

        // Most disks differ only in the content of the unfinished file, which the next write truncates.
        var disks = Crashes(start.AfterKill, disk => ReadAndWrite(disk, Sample(2)))
            .DistinctBy(disk => (disk.List().Count, disk.UsedBytes, XxHash128.HashToUInt128(disk.ContentOf(SuperblockFile.Name))));
        foreach (var disk in disks)
        {
            ulong[] allowed = [Read(disk).Superblock.OpenCount, 3];
            Assert.All(
                Crashes(disk.AfterKill, other => ReadAndWrite(other, Sample(3))),
                again => Assert.Contains(Read(again).Superblock.OpenCount, allowed));
        }
    }

    /// <summary>Two rotten copies and then a crash: the write begins with the copies that hold nothing.</summary>
    [Fact]
    public void A_power_loss_during_a_write_spares_the_last_good_pair()
    {
        for (var damaged = 0; damaged < 16; damaged++)
        {
            if (int.PopCount(damaged) != 2)
            {
                continue;
            }

            var start = new BlockDisk { Capacity = FileBytes };
            new SuperblockFile(start).Create(Sample(1));
            foreach (var copy in Enumerable.Range(0, 4).Where(copy => (damaged & (1 << copy)) != 0))
            {
                JournalBench.Flip(start, SuperblockFile.Name, (copy * SuperblockFile.CopyBytes) + 50);
            }

            foreach (var disk in Crashes(start.AfterKill, other => ReadAndWrite(other, Sample(2))))
            {
                Assert.InRange(Read(disk).Superblock.OpenCount, 1UL, 2UL);
            }
        }
    }

    /// <summary>What a killed process wrote can be read by the next one, although it is not durable.</summary>
    [Theory]
    [Trait("Area", "slow")]
    [InlineData(long.MaxValue)]
    [InlineData(FileBytes)]
    public void A_power_loss_during_a_write_that_follows_a_killed_one_leaves_a_good_pair(long capacity)
    {
        var wasKilled = true;
        for (var changes = 0; wasKilled; changes++)
        {
            Assert.All(
                Crashes(() => KilledAfter(changes), disk => ReadAndWrite(disk, Sample(3))),
                disk => Assert.InRange(Read(disk).Superblock.OpenCount, 1UL, 3UL));
        }

        BlockDisk KilledAfter(int changes)
        {
            var disk = new BlockDisk { Capacity = capacity };
            var file = new SuperblockFile(disk);
            file.Create(Sample(1));
            disk.BeforeChange = (_, _) => _ = changes-- > 0 ? 0 : throw new ProcessDiedException();
            wasKilled = Record.Exception(() => file.Write(Sample(2))) is ProcessDiedException;
            return disk;
        }
    }

    [Fact]
    public void A_write_in_place_is_durable_in_a_file_that_a_killed_process_has_renamed()
    {
        var disk = new BlockDisk();
        new SuperblockFile(disk).Create(Sample(1));
        disk.BeforeChange = (operation, _) =>
        {
            if (operation == "fsync")
            {
                throw new ProcessDiedException();
            }
        };
        Assert.Throws<ProcessDiedException>(() => ReadAndWrite(disk, Sample(2)));
        disk.BeforeChange = null;
        disk.Capacity = FileBytes;

        ReadAndWrite(disk, Sample(3));

        Assert.Equal(3UL, Read(disk.AfterPowerLoss(_ => 0, folderChangesKept: 0)).Superblock.OpenCount);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_power_loss_during_a_write_that_follows_a_failed_sync_leaves_a_good_pair(int goodSyncs)
    {
        BlockDisk AfterFailedSync()
        {
            var disk = new BlockDisk();
            var file = new SuperblockFile(disk);
            var syncs = 0;
            file.Create(Sample(1));
            disk.BeforeChange = (operation, name) =>
            {
                if (operation == "fdatasync" && syncs++ == goodSyncs)
                {
                    disk.FailSync(TornBytes);
                    throw new DiskException("fdatasync", name, Errno.EIO, "injected");
                }
            };
            Assert.Throws<DiskException>(() => file.Write(Sample(2)));
            return disk;
        }

        Assert.All(
            Crashes(AfterFailedSync, disk => ReadAndWrite(disk, Sample(3))),
            disk => Assert.InRange(Read(disk).Superblock.OpenCount, 1UL, 3UL));
    }

    [Fact]
    public void A_newer_format_is_not_taken_for_damage()
    {
        var disk = new BlockDisk();
        new SuperblockFile(disk).Create(Sample(1));
        SetFormat(disk, 9, bodyLength: null);

        Assert.Equal(new SuperblockReadResult.NewerFormat(9), new SuperblockFile(disk).Read());
    }

    [Fact]
    public void A_cluster_version_comes_back_and_a_newer_one_is_refused_with_both()
    {
        var disk = new BlockDisk();
        new SuperblockFile(disk).Create(Sample(1) with { ClusterVersion = new(0, 8) });
        Assert.Equal(new(0, 8), Read(disk).Superblock.ClusterVersion);

        ReadAndWrite(disk, Sample(2) with { ClusterVersion = new(0, 10) });

        var refusal = Assert.Throws<DataFolderException>(() => new SuperblockFile(disk).Read());
        Assert.Contains("version is 0.10, and this program knows versions up to 0.9", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_first_format_is_read_without_journal_positions_and_quarantine_and_written_as_the_newest()
    {
        var disk = new BlockDisk();
        new SuperblockFile(disk).Create(Sample(1) with { ClusterId = 5, OldestSequence = 3 });
        SetFormat(disk, 1, bodyLength: BodyLengthOf(disk) - 2);

        var found = Read(disk).Superblock;
        Assert.Equal(
            (5UL, 3UL, 0, string.Empty), (found.ClusterId, found.OldestSequence, found.JournalPositions.Length, found.QuarantineReason));

        ReadAndWrite(disk, found with { QuarantineReason = "why" });
        Assert.Equal("why", Read(disk).Superblock.QuarantineReason);
    }

    private static int BodyLengthOf(BlockDisk disk)
    {
        var prefix = new byte[PrefixBytes];
        using var file = disk.Open(SuperblockFile.Name);
        file.Read(0, prefix);
        return BinaryPrimitives.ReadInt32LittleEndian(prefix.AsSpan(12));
    }

    // Every copy gets the version, another length where one is given, and a hash that is right.
    private static void SetFormat(BlockDisk disk, uint format, int? bodyLength) => disk.Damage(SuperblockFile.Name, bytes =>
    {
        for (var copy = 0; copy < SuperblockFile.Copies; copy++)
        {
            var span = bytes.AsSpan(copy * SuperblockFile.CopyBytes, SuperblockFile.CopyBytes);
            BinaryPrimitives.WriteUInt32LittleEndian(span[8..], format);
            BinaryPrimitives.WriteInt32LittleEndian(span[12..], bodyLength ?? BinaryPrimitives.ReadInt32LittleEndian(span[12..]));
            var hash = new XxHash128();
            hash.Append(span[..32]);
            hash.Append(span.Slice(PrefixBytes, BinaryPrimitives.ReadInt32LittleEndian(span[12..])));
            BinaryPrimitives.WriteUInt128LittleEndian(span[32..], hash.GetCurrentHashAsUInt128());
        }

        return bytes;
    });

    internal static Superblock Sample(ulong bootCount) => new()
    {
        NodeName = "acceptor1",
        RoleName = "acceptor",
        DiskId = new DiskId(3, 4),
        Salt = 99,
        OpenCount = bootCount,
    };

    private static SuperblockReadResult.Found Read(BlockDisk disk) =>
        Assert.IsType<SuperblockReadResult.Found>(new SuperblockFile(disk).Read());

    private static void ReadAndWrite(BlockDisk disk, Superblock superblock)
    {
        var file = new SuperblockFile(disk);
        file.Read();
        file.Write(superblock);
    }

    /// <summary>
    /// What is left after a power loss at each change of <paramref name="work"/>, with subsets of blocks whole, torn or lost.
    /// </summary>
    private static IEnumerable<BlockDisk> Crashes(Func<BlockDisk> start, Action<BlockDisk> work)
    {
        for (var crashAt = 0; ; crashAt++)
        {
            var disk = start();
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
                work(disk);
                yield break;
            }
            catch (ProcessDiedException)
            {
                // The disk continues as the power loss left it.
            }

            for (var subset = 0; subset < 1 << Math.Min(4, disk.UnsyncedBlocks); subset++)
            {
                for (var folder = 0; folder <= disk.UnsyncedFolderChanges; folder++)
                {
                    foreach (var (inside, outside) in new[] { (Blocks.Size, 0), (TornBytes, 0), (Blocks.Size, TornBytes) })
                    {
                        yield return disk.AfterPowerLoss(block => ((subset >> (block % 4)) & 1) == 1 ? inside : outside, folder);
                    }
                }
            }
        }
    }
}
