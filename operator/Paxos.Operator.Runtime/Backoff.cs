namespace Paxos.Operator.Runtime;

/// <summary>Exponential backoff with jitter for consecutive failures.</summary>
/// <param name="Base">The delay after the first failure.</param>
internal sealed record Backoff(TimeSpan Base, TimeSpan Max)
{
    /// <summary>
    /// Returns the delay. It doubles with each failure up to the longest, and is shortened by up to a fifth, so that what failed together
    /// is not retried together.
    /// </summary>
    /// <param name="failures">The failures so far, at least 1.</param>
    /// <param name="jitter">A random number from 0 to 1.</param>
    public TimeSpan After(int failures, double jitter)
    {
        // 2^30 exceeds every sensible longest delay, and a larger shift would overflow.
        var factor = 1L << Math.Min(failures - 1, 30);
        var delay = TimeSpan.FromTicks((long)Math.Min(Max.Ticks, (double)Base.Ticks * factor));
        return delay * (1 - (0.2 * jitter));
    }
}
