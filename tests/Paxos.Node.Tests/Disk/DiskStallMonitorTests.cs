using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Paxos.Disk.Journals;
using Paxos.Node.Disk.Threads;
using Paxos.Node.Telemetry.Logging;
using Paxos.Testing.Disks;

namespace Paxos.Node.Tests.Disk;

public sealed class DiskStallMonitorTests : IDisposable
{
    private readonly FakeTimeProvider clock = new();
    private readonly LogRing ring = new(new LogRingOptions(), TimeProvider.System);

    public void Dispose() => ring.Dispose();

    [Fact]
    public void A_call_is_measured_while_it_is_in_flight()
    {
        using var monitor = NewMonitor();
        Assert.Equal(TimeSpan.Zero, monitor.CallDuration);

        using (monitor.Begin("fdatasync"))
        {
            Run(TimeSpan.FromSeconds(3));
            Assert.Equal(TimeSpan.FromSeconds(3), monitor.CallDuration);
        }

        Assert.Equal(TimeSpan.Zero, monitor.CallDuration);
    }

    [Fact]
    public void A_pause_of_the_whole_process_is_not_blamed_on_the_disk()
    {
        using var monitor = NewMonitor();
        using var call = monitor.Begin("fdatasync");

        clock.Advance(TimeSpan.FromSeconds(3));

        Assert.Equal(TimeSpan.Zero, monitor.CallDuration);
        Assert.Empty(Lines());
        Run(TimeSpan.FromSeconds(2));
        Assert.Equal(TimeSpan.FromSeconds(2), monitor.CallDuration);
    }

    [Fact]
    public void A_disk_that_does_not_respond_is_logged_once_and_so_is_its_return()
    {
        using var monitor = NewMonitor();
        using (monitor.Begin("fdatasync"))
        {
            Run(DiskStallMonitor.StallThreshold - TimeSpan.FromMilliseconds(1));
            monitor.CheckForStall();
            Assert.Empty(Lines());
            Run(TimeSpan.FromMilliseconds(1));
            monitor.CheckForStall();
            monitor.CheckForStall();
            Assert.Contains("The disk of /data has not responded for 1.0 s (fdatasync).", Assert.Single(Lines()), StringComparison.Ordinal);
            Run(TimeSpan.FromSeconds(19));
        }

        Assert.Equal("The disk of /data responds again: fdatasync took 20.0 s.", Lines()[^1]);
        Assert.Equal(2, Lines().Count);
    }

    [Fact]
    public void A_disk_that_is_slow_again_and_again_does_not_fill_the_log()
    {
        using var monitor = NewMonitor();
        for (var call = 0; call < 9; call++)
        {
            using (monitor.Begin("fdatasync"))
            {
                Run(DiskStallMonitor.StallThreshold);
                monitor.CheckForStall();
            }
        }

        Assert.Equal(2, Lines().Count);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(6, 2, 2)]
    [InlineData(1, 0, 30)]
    [InlineData(3, 0, 1, 1, 1, 1)]
    [InlineData(1, 2, 2, 2, 2, 0)]
    [InlineData(10, 30)]
    public void A_disk_is_stalled_when_a_call_takes_much_longer_than_all_recent_syncs(int stalledAfterSeconds, params int[] syncSeconds)
    {
        using var monitor = NewMonitor();
        foreach (var seconds in syncSeconds)
        {
            monitor.Begin("pwrite").Dispose();
            using (monitor.Begin("fdatasync"))
            {
                Run(TimeSpan.FromSeconds(seconds));
            }
        }

        Assert.Equal(stalledAfterSeconds, monitor.StalledAfter.TotalSeconds);
    }

    [Fact]
    public void Every_call_of_a_journal_is_watched()
    {
        var disk = new BlockDisk();
        using var monitor = NewMonitor();
        var underWay = new Dictionary<string, TimeSpan>();
        disk.BeforeChange = (operation, _) =>
        {
            Run(TimeSpan.FromSeconds(2));
            underWay[operation] = monitor.CallDuration;
        };

        var opening = Journal.Open(new MonitoredDisk(disk, monitor), JournalBench.Options());

        ((JournalOpenResult.Opened)opening).Journal.Dispose();
        Assert.All(["open", "fallocate", "pwrite", "fdatasync", "rename", "fsync"], call => Assert.Contains(call, underWay.Keys));
        Assert.All(underWay.Values, waited => Assert.Equal(TimeSpan.FromSeconds(2), waited));
        Assert.Equal(TimeSpan.Zero, monitor.CallDuration);
    }

    // The monitor's timer fires on time while the process runs.
    private void Run(TimeSpan time)
    {
        for (var left = time.TotalMilliseconds; left > 0; left -= 100)
        {
            clock.Advance(TimeSpan.FromMilliseconds(Math.Min(left, 100)));
        }
    }

    private DiskStallMonitor NewMonitor() => new("/data", clock, new LogThrottle(clock), ring.CreateLogger("disk"));

    private List<string> Lines() => [.. ring.Read(0, LogLevel.Trace).Lines.Select(line => line.Message)];
}
