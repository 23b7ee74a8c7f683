using Paxos.Consensus.Log;
using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Disk.Storage;
using Paxos.Testing.Disks;

namespace Paxos.Node.Tests.Disk;

/// <summary>
/// Each call of the disk with the errors that its man page names, and those that file systems add: btrfs and ZFS need space for a write
/// into a prepared segment, for a name and for a deletion. Whatever fails, nothing that was acknowledged is lost, and no way out fails
/// itself.
/// </summary>
public sealed class DiskErrorTests
{
    private const int Large = 15_000;

    private static readonly Errno[] Passing = [Errno.ENOSPC, Errno.EDQUOT, Errno.EMFILE, Errno.ENFILE, Errno.ENOMEM, Errno.EAGAIN];

    private static readonly Errno[] Lasting =
        [Errno.EIO, Errno.EROFS, Errno.ENXIO, Errno.EUCLEAN, Errno.EACCES, Errno.EPERM, Errno.ENOENT, Errno.EFBIG, Errno.EINVAL];

    public static TheoryData<string, int> PassingErrors =>
        Table(["open", "fallocate", "pwrite", "rename", "unlink"], Passing);

    public static TheoryData<string, int> EndingErrors
    {
        get
        {
            var table = Table(["open", "fallocate", "pwrite", "rename"], Lasting);
            foreach (var errno in Lasting.Concat(Passing))
            {
                table.Add("fdatasync", (int)errno);
                table.Add("fsync", (int)errno);
            }

            return table;
        }
    }

    [Theory]
    [MemberData(nameof(PassingErrors))]
    public void A_journal_without_space_continues_and_reports_it_until_there_is_some(string call, int errno)
    {
        var disk = new BlockDisk();
        using var journal = JournalBench.Open(disk).Journal;
        var written = new List<(int Number, int Length)>();
        Write(journal, written, count: 2);

        disk.Fault = (call, (Errno)errno);
        Write(journal, written, count: 12);

        Assert.Equal(call != "unlink", disk.Failed.Count > 0);
        Assert.Equal(call != "unlink", journal.SpaceError is not null);
        JournalBench.Open(disk.AfterKill()).AssertRecords([.. written]);

        disk.Fault = null;
        var before = written.Count;
        for (var step = 0; step < 20 && journal.SpaceError is not null; step++)
        {
            journal.PrepareStep();
        }

        Write(journal, written, count: 5);
        Assert.Equal(before + 5, written.Count);
        Assert.Null(journal.SpaceError);
        JournalBench.Open(disk.AfterKill()).AssertRecords([.. written]);
    }

    [Theory]
    [MemberData(nameof(EndingErrors))]
    public void Any_other_error_stops_the_journal_with_the_call_that_failed(string call, int errno)
    {
        var disk = new BlockDisk();
        using var journal = JournalBench.Open(disk).Journal;
        var written = new List<(int Number, int Length)>();
        Write(journal, written, count: 2);
        disk.Fault = (call, (Errno)errno);
        disk.IsAbout = name => name != "preparing" || !Injected(call, errno).IsTransient;

        var failure = Assert.Throws<DiskException>(() => Write(journal, written, count: 12));

        Assert.Equal((call, (Errno)errno), (failure.Operation, failure.Errno));
        Assert.Single(disk.Failed);
        var found = JournalBench.Open(disk.AfterKill()).Records;
        Assert.Equal(written.Select(one => JournalBench.Record(one.Number, one.Length).ToArray()), found.Take(written.Count));
    }

    [Theory]
    [MemberData(nameof(PassingErrors))]
    public void A_start_without_space_succeeds_or_names_the_call_and_the_next_one_has_everything(string call, int errno)
    {
        foreach (var lengths in new int[][] { [], [100], [Large, Large, Large, Large] })
        {
            var disk = lengths.Length == 0 ? new BlockDisk() : JournalBench.Written(lengths);
            for (var start = 0; start < 2; start++)
            {
                disk = disk.AfterKill();
                disk.Fault = (call, (Errno)errno);
                if (Record.Exception(() => JournalBench.Open(disk).Journal.Dispose()) is { } thrown)
                {
                    var failure = Assert.IsType<DiskException>(thrown);
                    Assert.Equal((call, (Errno)errno), (failure.Operation, failure.Errno));
                }
            }

            JournalBench.Open(disk.AfterKill()).AssertRecords([.. lengths.Select((length, index) => (index + 1, length))]);
        }
    }

    [Theory]
    [MemberData(nameof(PassingErrors))]
    public void A_snapshot_without_space_is_given_up_and_gives_its_space_back(string call, int errno)
    {
        var disk = new BlockDisk();
        disk.Fault = (call, (Errno)errno);
        using var folder = new SnapshotFolder(disk, kept: 2);

        var thrown = Record.Exception(() => SnapshotFolderTests.Write(folder, 100));
        folder.Abort();

        Assert.Equal(call is "open" or "pwrite" or "rename", thrown is DiskException { IsTransient: true });
        disk.Fault = null;
        SnapshotFolderTests.Write(folder, 200);
        Assert.DoesNotContain("snapshot.new", disk.List());
        Assert.Contains(SnapshotFile.NameOf(new Slot(200)), disk.List());
    }

    /// <summary>A write that found no space after the first pair of copies: the next one must not touch that pair first.</summary>
    [Fact]
    public void A_superblock_that_found_no_space_is_written_again_and_a_crash_at_any_time_leaves_one()
    {
        for (var failing = 0; failing < SuperblockFile.Copies; failing++)
        {
            var disk = new BlockDisk();
            var file = new SuperblockFile(disk);
            file.Create(SuperblockFileTests.Sample(1));
            var writes = 0;
            disk.IsAbout = _ => writes++ >= failing;
            disk.Fault = ("pwrite", Errno.ENOSPC);
            Assert.Throws<DiskException>(() => file.Write(SuperblockFileTests.Sample(2)));
            Assert.InRange(ReadOpenCount(disk.AfterKill()), 1UL, 2UL);

            disk.Fault = null;
            disk.BeforeChange = (_, _) => Assert.InRange(
                ReadOpenCount(disk.AfterPowerLoss(block => block % 2 * Blocks.Size, 0)), 1UL, 3UL);
            file.Write(SuperblockFileTests.Sample(3));

            disk.BeforeChange = null;
            Assert.Equal(3UL, ReadOpenCount(disk.AfterKill()));
        }
    }

    private static ulong ReadOpenCount(BlockDisk disk) =>
        Assert.IsType<SuperblockReadResult.Found>(new SuperblockFile(disk).Read()).Superblock.OpenCount;

    /// <summary>What a journal's thread does: groups, seals, a trim now and then, and steps of preparation.</summary>
    private static void Write(Journal journal, List<(int Number, int Length)> written, int count)
    {
        for (var round = 0; round < count; round++)
        {
            var number = written.Count + 1;
            var length = round % 3 == 2 ? 10 : Large;
            if (journal.TryAppend([JournalBench.Record(number, length)], JournalBench.Summary(number), round % 5 == 4))
            {
                written.Add((number, length));
            }

            journal.AppendSeal();
            journal.PrepareStep();
            journal.DeleteSegments(journal.PlanTrim(Slot.None));
        }
    }

    private static DiskException Injected(string call, int errno) => new(call, string.Empty, (Errno)errno, string.Empty);

    private static TheoryData<string, int> Table(IReadOnlyList<string> calls, IReadOnlyList<Errno> errors)
    {
        var table = new TheoryData<string, int>();
        foreach (var call in calls)
        {
            foreach (var errno in errors)
            {
                table.Add(call, (int)errno);
            }
        }

        return table;
    }
}
