using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.Disk.Threads;

/// <summary>
/// Measures the call to the disk that is under way, and logs when it takes long. A measurement of finished calls alone would report a
/// volume that hangs only when it is over. One thread at a time calls the disk; any thread may read how long it has waited.
/// </summary>
internal sealed partial class DiskStallMonitor : IDisposable
{
    /// <summary>A healthy disk answers within milliseconds, a busy one within tenths of a second.</summary>
    public static readonly TimeSpan StallThreshold = TimeSpan.FromSeconds(1);

    /// <summary>A disk is stalled after this time, however slow it usually is.</summary>
    public static readonly TimeSpan StallThresholdMax = TimeSpan.FromSeconds(10);

    /// <summary>A call that takes this many times as long as recent syncs is no longer only slow.</summary>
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
    private bool isReported;

    /// <summary>A monitor that checks by itself until it is disposed.</summary>
    /// <param name="folder">The data folder, for the log.</param>
    /// <param name="throttle">Bounds the lines about a disk that is slow again and again.</param>
    /// <param name="logger">Gets a line when a call takes longer than <see cref="StallThreshold"/>, and another at its end.</param>
    public DiskStallMonitor(string folder, TimeProvider timeProvider, LogThrottle throttle, ILogger logger)
    {
        this.folder = folder;
        this.timeProvider = timeProvider;
        this.throttle = throttle;
        this.logger = logger;
        timer = timeProvider.CreateTimer(_ => CheckForStall(), null, CheckInterval, CheckInterval);
    }

    /// <summary>How long the call under way has been waiting for the disk; zero when none is.</summary>
    public TimeSpan CallDuration
    {
        get
        {
            lock (gate)
            {
                return operation is null ? TimeSpan.Zero : timeProvider.GetElapsedTime(startedAt);
            }
        }
    }

    /// <summary>How long a call may take before the disk counts as stalled. One whose syncs are always slow works, and is not.</summary>
    public TimeSpan StalledAfter => new(Math.Clamp(StallFactor * syncTime.Value.Ticks, StallThreshold.Ticks, StallThresholdMax.Ticks));

    /// <summary>Begins a call, which ends when the result is disposed.</summary>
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

        LogAnswered(folder, call, timeProvider.GetElapsedTime(startedAt).TotalSeconds);
    }

    [LoggerMessage(
        3301,
        LogLevel.Warning,
        "The disk of {Folder} has not answered for {Seconds:0.0} s ({Call}). Nothing is durable until it does: look at the volume.")]
    private partial void LogWaiting(string folder, string call, double seconds);

    [LoggerMessage(3302, LogLevel.Warning, "The disk of {Folder} answers again: {Call} took {Seconds:0.0} s.")]
    private partial void LogAnswered(string folder, string call, double seconds);

    public readonly struct Call(DiskStallMonitor monitor) : IDisposable
    {
        public void Dispose() => monitor.End();
    }
}
