using System.Runtime.Versioning;
using Paxos.Disk;
using Paxos.Node.Disk.Linux;

namespace Paxos.Node.Tests.Disk;

[SupportedOSPlatform("linux")]
public sealed class DataFolderTests : IDisposable
{
    private readonly ScratchFolder scratch = new();

    public void Dispose() => scratch.Dispose();

    [Fact]
    public void A_missing_folder_is_made_for_this_user_alone()
    {
        var path = scratch.Sub("a/b");

        using var folder = DataFolder.Open(path);

        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute, File.GetUnixFileMode(path));
        Assert.Equal(path, folder.Disk.Path);
    }

    [Fact]
    public void A_folder_that_is_open_is_rejected_with_the_process_that_holds_it()
    {
        using (DataFolder.Open(scratch.Path))
        {
            var failure = Assert.Throws<DataFolderException>(() => DataFolder.Open(scratch.Path));

            Assert.Equal(
                $"The data folder {scratch.Path} is open in another process (pid {Environment.ProcessId}).",
                failure.Message);
        }

        DataFolder.Open(scratch.Path).Dispose();
    }

    [Fact]
    public void A_folder_that_another_process_holds_is_rejected_until_that_process_exits()
    {
        DataFolder.Open(scratch.Path).Dispose();
        using var holder = Shell.Start("flock", "-x", scratch.Sub("lock"), "cat");
        holder.StandardInput.WriteLine("locked");
        holder.StandardInput.Flush();
        Assert.Equal("locked", holder.StandardOutput.ReadLine());

        var failure = Assert.Throws<DataFolderException>(() => DataFolder.Open(scratch.Path));
        Assert.Contains("is open in another process", failure.Message, StringComparison.Ordinal);

        holder.StandardInput.Close();
        holder.WaitForExit();
        DataFolder.Open(scratch.Path).Dispose();
    }

    // As after an error of its file system: a disk that failed, and no wrong setting, also when it is found at a start.
    [RootFact]
    [Trait("Area", "node")]
    public void A_disk_that_has_become_read_only_has_failed()
    {
        using var disk = MountedDisk.Tmpfs(64);
        var path = Path.Combine(disk.Path, "data");
        DataFolder.Open(path).Dispose();
        disk.MakeReadOnly();

        Assert.Equal(Errno.EROFS, Assert.Throws<DiskException>(() => DataFolder.Open(path)).Errno);
    }

    // Such as a volume that a pod or a container mounts with readOnly: the disk below is well.
    [RootFact]
    [Trait("Area", "node")]
    public void A_folder_mounted_for_reading_is_no_failure_of_the_disk()
    {
        using var disk = MountedDisk.Tmpfs(64);
        var path = Path.Combine(disk.Path, "data");
        DataFolder.Open(path).Dispose();
        using var again = disk.MountAgainReadOnly();

        var failure = Assert.Throws<DataFolderException>(() => DataFolder.Open(Path.Combine(again.Path, "data")));

        Assert.Contains("is not writable: ", failure.Message, StringComparison.Ordinal);
    }

    [RootFact]
    [Trait("Area", "node")]
    public void A_full_disk_is_named_as_full()
    {
        using var disk = MountedDisk.Tmpfs(64, inodes: 1);

        var failure = Assert.Throws<DataFolderException>(() => DataFolder.Open(Path.Combine(disk.Path, "data")));

        Assert.Contains("has no space left", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_folder_that_cannot_be_made_is_a_wrong_setting()
    {
        var failure = Assert.Throws<DataFolderException>(() => DataFolder.Open("/proc/x"));

        Assert.Contains("Cannot initialize the data folder /proc/x", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("file")]
    [InlineData("file/below")]
    public void A_file_in_the_way_is_named(string path)
    {
        File.WriteAllText(scratch.Sub("file"), "");

        var failure = Assert.Throws<DataFolderException>(() => DataFolder.Open(scratch.Sub(path)));

        Assert.Equal($"The data folder {scratch.Sub(path)} is not a folder.", failure.Message);
    }

    [RootFact]
    [Trait("Area", "node")]
    public void A_folder_that_cannot_be_written_is_named_with_the_reason()
    {
        using var disk = MountedDisk.Tmpfs(64);
        disk.MakeReadOnly();

        var failure = Assert.Throws<DataFolderException>(() => DataFolder.Open(disk.Path));

        Assert.StartsWith($"The data folder {disk.Path} is not writable: ", failure.Message, StringComparison.Ordinal);
        Assert.Contains("EROFS", failure.Message, StringComparison.Ordinal);
    }
}
