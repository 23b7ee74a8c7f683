using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;

namespace Paxos.Node.EventLoop;

/// <summary>Measures each run of the event loop, and logs a long one with its longest part. Only the loop's owner calls it.</summary>
internal sealed partial class StepTimer(NodeMeters meters, TimeProvider timeProvider, ILogger<StepTimer> logger)
{
    /// <summary>The default heartbeat interval: from here on, other nodes can notice a step.</summary>
    public static readonly TimeSpan LoggedFrom = TimeSpan.FromMilliseconds(100);

    private readonly LogThrottle throttle = new(timeProvider);
    private long stepStart;
    private long partStart;
    private object? part;
    private (object? Kind, long Length) longest;

    /// <summary>Begins a part of a step, and with the first part the step. Consecutive parts of one kind count together.</summary>
    /// <param name="kind">The type of a message, or a description.</param>
    public void Begin(object kind)
    {
        if (part is null)
        {
            stepStart = timeProvider.GetTimestamp();
            partStart = stepStart;
            longest = default;
        }
        else if (!ReferenceEquals(kind, part))
        {
            EndPart();
        }

        part = kind;
    }

    public void EndStep()
    {
        EndPart();
        part = null;
        var duration = timeProvider.GetElapsedTime(stepStart, partStart);
        meters.LongestStep.Add(duration, now: timeProvider.GetElapsedTime(0, partStart));
        if (duration >= LoggedFrom && throttle.TryEnter(nameof(StepTimer), out var suppressed))
        {
            var kind = longest.Kind is Type type ? $"messages of the type {type.Name}" : $"{longest.Kind}";
            var milliseconds = (long)duration.TotalMilliseconds;
            LogLongStep(milliseconds, kind, suppressed);
        }
    }

    private void EndPart()
    {
        var now = timeProvider.GetTimestamp();
        longest = now - partStart > longest.Length ? (part, now - partStart) : longest;
        partStart = now;
    }

    [LoggerMessage(
        3020,
        LogLevel.Information,
        "A step of the event loop took {Milliseconds} ms, mostly for {Kind} ({Suppressed} more since the last such line). "
            + "If this repeats, check the node's CPU and memory limits.")]
    private partial void LogLongStep(long milliseconds, string kind, long suppressed);
}
