using Paxos.Disk;
using Paxos.Disk.Journals;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Disk.Threads;
using Paxos.Testing.Disks;

namespace Paxos.Node.Tests.Disk;

public sealed class JournalThreadTests : IDisposable
{
    private readonly BlockDisk disk = new();
    private readonly List<DiskException> failures = [];
    private readonly SemaphoreSlim released = new(0);
    private readonly SemaphoreSlim failed = new(0);
    private readonly Journal journal;
    private readonly JournalWriter writer;
    private readonly JournalThread thread;

    public JournalThreadTests()
    {
        journal = JournalBench.Open(disk).Journal;
        var signal = new WakeSignal();
        writer = new JournalWriter(
            journal, _ => { }, _ => released.Release(), () => { }, new JournalWriterOptions(), TimeProvider.System)
        {
            OnWork = signal.Wake,
        };
        thread = new JournalThread(writer, signal, failure =>
        {
            failures.Add(failure);
            failed.Release();
        });
    }

    public void Dispose()
    {
        thread.Dispose();
        journal.Dispose();
        released.Dispose();
        failed.Dispose();
    }

    [Fact]
    public void Records_are_written_and_the_idle_journal_is_sealed()
    {
        using var isSealed = new SemaphoreSlim(0);
        var syncs = 0;
        disk.BeforeChange = (operation, _) =>
        {
            if (operation == "fdatasync" && ++syncs == 2)
            {
                isSealed.Release();
            }
        };
        thread.Start();

        writer.Pass([JournalBench.Promise(1)], [JournalBench.Message(1)]);

        Assert.True(released.Wait(TimeLimits.Response));
        Assert.True(isSealed.Wait(TimeLimits.Response));
    }

    [Theory]
    [InlineData("pwrite", Errno.EIO)]
    [InlineData("fdatasync", Errno.EIO)]
    [InlineData("fdatasync", Errno.EROFS)]
    [InlineData("fdatasync", Errno.ENOSPC)]
    internal void A_failing_disk_is_reported_at_once_and_nothing_is_tried_again(string failing, Errno errno)
    {
        var calls = 0;
        disk.BeforeChange = (operation, name) =>
        {
            if (operation == failing)
            {
                calls++;
                throw new DiskException(operation, name, errno, "injected");
            }
        };
        thread.Start();
        writer.Pass([JournalBench.Promise(1)], [JournalBench.Message(1)]);
        Assert.True(failed.Wait(TimeLimits.Response));
        thread.Dispose();

        Assert.Equal(errno, Assert.Single(failures).Errno);
        Assert.Equal(1, calls);
        Assert.Equal(0, released.CurrentCount);
        Assert.False(writer.HasCapacity);
    }
}
