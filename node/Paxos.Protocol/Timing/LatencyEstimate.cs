namespace Paxos.Protocol.Timing;

/// <summary>
/// How long an answer takes while nothing is wrong. It falls with the first faster sample, and rises only when a request that left after a
/// slow answer is slow too. So a pause, which delays all requests under way at once, stretches no time-out.
/// </summary>
/// <param name="milliseconds">The estimate before the first sample.</param>
internal sealed class LatencyEstimate(long milliseconds = 0)
{
    /// <summary>The highest estimate, which bounds every time-out that follows one.</summary>
    public const long MillisecondsMax = 3_000;

    private (long Sample, Instant At)? slower;

    public long Milliseconds { get; private set; } = Math.Min(milliseconds, MillisecondsMax);

    public void Add(Instant sentAt, Instant answeredAt)
    {
        var sample = Math.Min(answeredAt.Since(sentAt), MillisecondsMax);
        if (sample <= Milliseconds)
        {
            Milliseconds = sample;
            slower = null;
        }
        else if (slower is not { } earlier)
        {
            slower = (sample, answeredAt);
        }
        else if (sentAt.HasReached(earlier.At))
        {
            Milliseconds = Math.Min(sample, earlier.Sample);
            slower = (sample, answeredAt);
        }
    }
}
