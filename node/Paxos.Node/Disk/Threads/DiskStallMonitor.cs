using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.Disk.Threads;

/// <summary>
/// Times the disk call in flight, and logs when it stalls. Timing only completed calls would report a hung volume too late. One thread at
/// a time calls the disk; any thread may read the elapsed time.
/// </summary>
internal sealed partial class DiskStallMonitor : IDisposable
{
    /// <summary>A healthy disk responds within milliseconds, a busy one within tenths of a second.</summary>
    public static readonly TimeSpan StallThreshold = TimeSpan.FromSeconds(1);

    /// <summary>A disk is stalled after this time, however slow it usually is.</summary>
    public static readonly TimeSpan StallThresholdMax = TimeSpan.FromSeconds(10);

    /// <summary>A call that takes this many times as long as recent syncs counts as stalled.</summary>
    private const int StallFactor = 3;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(500);

    private readonly string folder;
    private readonly TimeProvider timeProvider;
    private readonly LogThrottle throttle;
    private readonly ILogger logger;
    private readonly ITimer timer;
    private readonly RecentMinimum syncTime = new();

    // Never held during a call to the disk or to the log.
    private readonly Lock gate = new();
    private string? operation;
    private long startedAt;
    private long checkedAt;
    private bool isReported;

    /// <summary>A monitor that checks by itself until it is disposed.</summary>
    /// <param name="folder">The data folder, for the log.</param>
    /// <param name="throttle">Rate-limits the warnings about a disk that stalls repeatedly.</param>
    /// <param name="logger">Gets a line when a call takes longer than <see cref="StallThreshold"/>, and another at its end.</param>
    public DiskStallMonitor(string folder, TimeProvider timeProvider, LogThrottle throttle, ILogger logger)
    {
        this.folder = folder;
        this.timeProvider = timeProvider;
        this.throttle = throttle;
        this.logger = logger;
        checkedAt = timeProvider.GetTimestamp();
        timer = timeProvider.CreateTimer(_ => CheckForStall(), null, CheckInterval, CheckInterval);
    }

    /// <summary>How long the call in flight has been waiting for the disk; zero when none is.</summary>
    public TimeSpan CallDuration
    {
        get
        {
            lock (gate)
            {
                return operation is null || HasProcessStalled ? TimeSpan.Zero : timeProvider.GetElapsedTime(startedAt);
            }
        }
    }

    /// <summary>How long a call may take before the disk counts as stalled. The limit grows for a disk that is always slow.</summary>
    public TimeSpan StalledAfter => new(Math.Clamp(StallFactor * syncTime.Value.Ticks, StallThreshold.Ticks, StallThresholdMax.Ticks));

    // The timer needs no disk. If it is late too, the whole process has stood still, which is not the disk's fault.
    private bool HasProcessStalled => timeProvider.GetElapsedTime(checkedAt) > StallThreshold;

    /// <summary>Starts a call, which ends when the result is disposed.</summary>
    /// <param name="call">Its name, such as <c>fdatasync</c>.</param>
    public Call Begin(string call)
    {
        lock (gate)
        {
            operation = call;
            startedAt = timeProvider.GetTimestamp();
            isReported = false;
        }

        return new Call(this);
    }

    /// <summary>Logs a call that takes too long, once.</summary>
    public void CheckForStall()
    {
        string call;
        TimeSpan elapsed;
        lock (gate)
        {
            startedAt = HasProcessStalled ? timeProvider.GetTimestamp() : startedAt;
            checkedAt = timeProvider.GetTimestamp();
            if (operation is null || isReported)
            {
                return;
            }

            elapsed = timeProvider.GetElapsedTime(startedAt);
            if (elapsed < StallThreshold || !throttle.TryEnter($"disk {folder}", out _))
            {
                return;
            }

            isReported = true;
            call = operation;
        }

        LogWaiting(folder, call, elapsed.TotalSeconds);
    }

    public void Dispose() => timer.Dispose();

    private void End()
    {
        string call;
        lock (gate)
        {
            call = operation!;
            operation = null;
            if (call is "fdatasync" or "fsync")
            {
                syncTime.Add(timeProvider.GetElapsedTime(startedAt));
            }

            if (!isReported)
            {
                return;
            }
        }

        LogRecovered(folder, call, timeProvider.GetElapsedTime(startedAt).TotalSeconds);
    }

    [LoggerMessage(
        3301,
        LogLevel.Warning,
        "The disk of {Folder} has not responded for {Seconds:0.0} s ({Call}). Nothing is durable until it does: check the volume.")]
    private partial void LogWaiting(string folder, string call, double seconds);

    [LoggerMessage(3302, LogLevel.Warning, "The disk of {Folder} responds again: {Call} took {Seconds:0.0} s.")]
    private partial void LogRecovered(string folder, string call, double seconds);

    public readonly struct Call(DiskStallMonitor monitor) : IDisposable
    {
        public void Dispose() => monitor.End();
    }
}
