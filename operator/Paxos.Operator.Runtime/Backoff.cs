namespace Paxos.Operator.Runtime;

/// <summary>Exponential backoff with jitter for consecutive failures.</summary>
/// <param name="Base">The delay after the first failure.</param>
public sealed record Backoff(TimeSpan Base, TimeSpan Max)
{
    /// <summary>
    /// Returns the delay. It doubles with each failure up to <see cref="Max"/>, and is shortened by up to 20%, so that simultaneous
    /// failures are not retried simultaneously.
    /// </summary>
    /// <param name="failures">The failures so far, at least 1.</param>
    /// <param name="jitter">A random number from 0 to 1.</param>
    public TimeSpan After(int failures, double jitter)
    {
        // 2^30 exceeds every sensible maximum delay, and a larger shift would overflow.
        var factor = 1L << Math.Min(failures - 1, 30);
        var delay = TimeSpan.FromTicks((long)Math.Min(Max.Ticks, (double)Base.Ticks * factor));
        return delay * (1 - (0.2 * jitter));
    }
}
