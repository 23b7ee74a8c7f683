using System.Collections.Concurrent;
using Paxos.Consensus.Log;
using Paxos.Disk;
using Paxos.Disk.Segments;
using Paxos.Node.Disk.Linux;
using Paxos.Testing.Disks;

namespace Paxos.Node.Tests.Disk;

// A process that another test starts holds all descriptors for a moment, and the releaser leaves such a file whole.
[CollectionDefinition(nameof(SpaceReleaserTests), DisableParallelization = true)]
[Collection(nameof(SpaceReleaserTests))]
public sealed class SpaceReleaserTests : IDisposable
{
    private const int Step = SpaceReleaser.StepBytes;

    private readonly ScratchFolder scratch = new();
    private readonly BlockingCollection<long> steps = [];
    private readonly ManualResetEventSlim mayGoOn = new(initialState: true);
    private readonly SpaceReleaser releaser;
    private readonly LinuxDisk disk;

    public SpaceReleaserTests()
    {
        releaser = new SpaceReleaser(scratch.Path, left =>
        {
            steps.Add(left);
            mayGoOn.Wait(TimeLimits.Response);
        });
        disk = new LinuxDisk(scratch.Path, folder: null, releaser);
    }

    public void Dispose()
    {
        mayGoOn.Set();
        releaser.Dispose();
        steps.Dispose();
        mayGoOn.Dispose();
        scratch.Dispose();
    }

    [Fact]
    public void A_file_loses_its_name_at_once_and_its_space_in_steps()
    {
        mayGoOn.Reset();

        disk.DeleteGradually(Create("old", 4 * Step));

        Assert.Empty(disk.List());
        Assert.Equal(3 * Step, NextStep());
        using (var held = File.OpenRead(Assert.Single(HeldDescriptors())))
        {
            Assert.Equal(3 * Step, held.Length);
        }

        mayGoOn.Set();
        Assert.Equal([2 * Step, Step], [NextStep(), NextStep()]);
        Wait.Until("the file is closed", () => HeldDescriptors().Count == 0);
    }

    [Fact]
    public void A_file_that_was_linked_elsewhere_stays_whole()
    {
        Assert.Equal(0, Shell.Run("ln", scratch.Sub(Create("old", 4 * Step)), scratch.Sub("backup")).ExitCode);

        DeleteAndWait("old");

        Assert.Equal(4 * Step, new FileInfo(scratch.Sub("backup")).Length);
    }

    [Fact]
    public void A_file_that_somebody_reads_stays_whole()
    {
        using var reader = File.OpenRead(scratch.Sub(Create("old", 4 * Step)));

        DeleteAndWait("old");

        Assert.Equal(4 * Step, reader.Length);
    }

    [Fact]
    public void Files_beyond_the_bound_are_freed_at_once_and_so_are_all_at_the_end()
    {
        mayGoOn.Reset();
        disk.DeleteGradually(Create("first", 2 * Step));
        NextStep();

        for (var number = 0; number < SpaceReleaser.WaitingMax + 3; number++)
        {
            disk.DeleteGradually(Create($"old{number}", 2 * Step));
        }

        Assert.Equal(1 + SpaceReleaser.WaitingMax, HeldDescriptors().Count);
        mayGoOn.Set();
        releaser.Dispose();
        Assert.Empty(HeldDescriptors());
    }

    [Fact]
    public void A_missing_file_is_the_same_error_as_in_a_plain_deletion()
    {
        var failure = Assert.Throws<DiskException>(() => disk.DeleteGradually("missing"));

        Assert.Equal(Errno.ENOENT, failure.Errno);
    }

    [Fact]
    public void A_trim_deletes_its_segments_gradually()
    {
        var watched = new BlockDisk();
        Array.ForEach(["old", "new"], name => watched.Create(name).Dispose());
        var segments = new SegmentList(watched, new JournalIndex(extentBytes: 1));
        segments.Add(new SegmentContent("old", 1, Step, GroupSummary.None));
        segments.Add(new SegmentContent("new", 2, Step, GroupSummary.None));

        segments.Delete(segments.PlanTrim(new Slot(1)));

        Assert.Equal(["old"], watched.DeletedGradually);
    }

    private string Create(string name, long bytes)
    {
        using var file = disk.Create(name);
        file.Write(bytes - 1, [1]);
        return name;
    }

    private long NextStep() =>
        steps.TryTake(out var left, TimeLimits.Response) ? left : throw new TimeoutException("No space is released.");

    // Files are freed in order, so the first step of a later one shows that this one is done with.
    private void DeleteAndWait(string name)
    {
        disk.DeleteGradually(name);
        disk.DeleteGradually(Create("later", Step + 1));
        Assert.Equal(1, NextStep());
    }

    private List<string> HeldDescriptors() => [.. Directory.GetFileSystemEntries("/proc/self/fd").Where(IsOfFileInFolder)];

    private bool IsOfFileInFolder(string descriptor)
    {
        try
        {
            return new FileInfo(descriptor).LinkTarget?.StartsWith($"{scratch.Path}/", StringComparison.Ordinal) == true;
        }
        catch (IOException)
        {
            // Another test has closed it.
            return false;
        }
    }
}
