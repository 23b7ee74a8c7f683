using System.Runtime.Versioning;
using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Disk.Segments;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Disk.Threads;
using Paxos.Primitives;

namespace Paxos.Node.Tests.Disk;

/// <summary>The real disk, and the journal on it.</summary>
[SupportedOSPlatform("linux")]
public sealed class LinuxDiskTests : IDisposable
{
    private readonly ScratchFolder scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void Files_are_made_written_read_renamed_and_taken_away()
    {
        var disk = new LinuxDisk(scratch.Path);
        using (var file = disk.Create("b"))
        {
            file.Allocate(10_000);
            file.Write(9_998, [1, 2, 3]);
            file.Sync();
            Assert.Equal(10_001, file.Length);
            var read = new byte[5];
            Assert.Equal(4, file.Read(9_997, read));
            Assert.Equal([0, 1, 2, 3, 0], read);
        }

        disk.Create("a").Dispose();
        Assert.Equal(["a", "b"], disk.List());
        disk.Rename("b", "a");
        disk.SyncFolder();
        Assert.Equal(["a"], disk.List());
        using (var file = disk.Open("a"))
        {
            Assert.Equal(10_001, file.Length);
        }

        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(scratch.Sub("a")));
        disk.Delete("a");
        Assert.Empty(disk.List());
    }

    [Fact]
    public void A_failure_names_the_operation_the_path_and_the_error()
    {
        var disk = new LinuxDisk(scratch.Path);

        var failure = Assert.Throws<DiskException>(() => disk.Open("missing"));

        Assert.Equal(
            $"open of {scratch.Sub("missing")} failed: ENOENT (No such file or directory).", failure.Message);
        Assert.Equal(Errno.ENOENT, Assert.Throws<DiskException>(() => disk.Delete("missing")).Errno);
        Assert.Equal(Errno.ENOENT, Assert.Throws<DiskException>(() => disk.Rename("missing", "a")).Errno);
        Assert.Equal(Errno.ENOENT, Assert.Throws<DiskException>(() => new LinuxDisk(scratch.Sub("x")).List()).Errno);
        Assert.Equal(Errno.ENOENT, Assert.Throws<DiskException>(new LinuxDisk(scratch.Sub("x")).SyncFolder).Errno);
        using var file = disk.Create("a");
        Assert.Equal(Errno.EINVAL, Assert.Throws<DiskException>(() => file.Write(-1, [1])).Errno);
        Assert.Equal(Errno.EINVAL, Assert.Throws<DiskException>(() => file.Read(-1, new byte[1])).Errno);
    }

    [RootFact]
    [Trait("Area", "node")]
    public void A_full_file_system_is_no_failure_of_the_disk()
    {
        using var mounted = MountedDisk.Tmpfs(kibibytes: 150);
        var disk = new LinuxDisk(mounted.Path);
        using (var journal = JournalBench.Open(disk).Journal)
        {
            JournalBench.Append(journal, 1, 16_000);
            JournalBench.Append(journal, 2, 16_000);
            journal.PrepareStep();
            Assert.NotNull(journal.SpaceError);
            JournalBench.Append(journal, 3, 16_000);
            Assert.False(journal.TryAppend([JournalBench.Record(4, 9)], GroupSummary.None, essential: false));
        }

        File.WriteAllBytes(Path.Combine(mounted.Path, "other"), new byte[new DriveInfo(mounted.Path).AvailableFreeSpace]);
        var found = JournalBench.Open(disk);
        using (found.Journal)
        {
            found.AssertRecords((1, 16_000), (2, 16_000), (3, 16_000));
        }
    }

    /// <summary>An ext4 whose journal aborted returns EROFS, which .NET's own flush takes for success.</summary>
    [RootFact]
    [Trait("Area", "node")]
    public void A_file_system_that_became_read_only_is_a_failure_and_no_message_leaves()
    {
        using var mounted = MountedDisk.Ext4(mebibytes: 16);
        var failures = new List<DiskException>();
        var disk = new LinuxDisk(mounted.Path);
        using var journal = JournalBench.Open(disk).Journal;
        var sent = new List<Envelope>();
        var signal = new WakeSignal();
        var writer = new JournalWriter(journal, _ => { }, sent.AddRange, () => { }, new JournalWriterOptions(), TimeProvider.System)
        {
            OnWork = signal.Wake,
        };
        using (var thread = new JournalThread(writer, signal, failures.Add))
        {
            writer.Pass([JournalBench.Promise(1)], [JournalBench.Message(1)]);
            mounted.Break();
            thread.Start();
        }

        Assert.Equal(Errno.EROFS, Assert.Single(failures).Errno);
        Assert.Empty(sent);
    }

    [RootFact]
    [Trait("Area", "node")]
    public void The_sync_itself_fails_on_a_file_system_that_became_read_only()
    {
        using var mounted = MountedDisk.Ext4(mebibytes: 16);
        using var file = new LinuxDisk(mounted.Path).Create("a");
        file.Write(0, [1]);
        mounted.Break();

        var failure = Assert.Throws<DiskException>(file.Sync);

        Assert.Equal(("fdatasync", Errno.EROFS), (failure.Operation, failure.Errno));
    }
}
