namespace Paxos.Primitives.Timing;

/// <summary>
/// Estimates normal response latency. It drops with the first faster sample, and rises only if a request sent after a slow response is slow
/// too. So a single pause, which delays all requests in flight, lengthens no timeout.
/// </summary>
/// <param name="milliseconds">The estimate before the first sample.</param>
public sealed class LatencyEstimate(long milliseconds = 0)
{
    /// <summary>The maximum estimate, which bounds every timeout derived from it.</summary>
    public const long MillisecondsMax = 3_000;

    private (long Sample, Instant At)? lastSlowSample;

    public long Milliseconds { get; private set; } = Math.Min(milliseconds, MillisecondsMax);

    public void Add(Instant sentAt, Instant respondedAt)
    {
        var sample = Math.Min(respondedAt.Since(sentAt), MillisecondsMax);
        if (sample <= Milliseconds)
        {
            Milliseconds = sample;
            lastSlowSample = null;
        }
        else if (lastSlowSample is not { } earlier)
        {
            lastSlowSample = (sample, respondedAt);
        }
        else if (sentAt.HasReached(earlier.At))
        {
            Milliseconds = Math.Min(sample, earlier.Sample);
            lastSlowSample = (sample, respondedAt);
        }
    }
}
