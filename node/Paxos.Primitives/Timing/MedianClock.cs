namespace Paxos.Primitives.Timing;

/// <summary>
/// The median of the nodes' wall clocks, which a minority of wrong clocks does not move (rule H3 in protocol.md). The others' clocks are
/// remembered as offsets to this process's monotonic clock, so a jump of its own wall clock is outvoted at once. Dates are milliseconds
/// since 1970.
/// </summary>
public sealed class MedianClock
{
    /// <summary>The maximum error of a sample. A process whose clock is this close to the median uses its own clock.</summary>
    public const long ToleranceMilliseconds = 500;

    private const long SampleAgeMillisecondsMax = 60_000;

    private readonly SortedDictionary<string, (long Offset, Instant At)> samples = new(StringComparer.Ordinal);

    // The two offsets around the middle of the other nodes' sorted offsets. Clamping the local clock's offset between them gives the median
    // of all clocks, without sorting on each read. They are recomputed at Until; null with too few samples.
    private (long Low, long High, Instant Until)? bounds;

    /// <summary>Records another node's wall clock, which it read during a round trip that ends now.</summary>
    public void Observe(string name, long date, long roundTripMilliseconds, Instant now)
    {
        if (roundTripMilliseconds <= 2 * ToleranceMilliseconds)
        {
            samples[name] = (date + (roundTripMilliseconds / 2) - now.Milliseconds, now);
            UpdateBounds(now);
        }
    }

    /// <summary>The date now, given what this process's wall clock says.</summary>
    public long Read(long ownDate, Instant now)
    {
        if (bounds is { } old && now.HasReached(old.Until))
        {
            UpdateBounds(now);
        }

        var median = bounds is var (low, high, _) ? Math.Clamp(ownDate - now.Milliseconds, low, high) + now.Milliseconds : ownDate;
        return Math.Abs(median - ownDate) <= ToleranceMilliseconds ? ownDate : median;
    }

    private void UpdateBounds(Instant now)
    {
        foreach (var (name, _) in samples.Where(sample => now.Since(sample.Value.At) >= SampleAgeMillisecondsMax).ToList())
        {
            samples.Remove(name);
        }

        // At least two other clocks are needed: with only one, there is no majority to tell whether it or the local clock is wrong.
        var offsets = samples.Values.Select(sample => sample.Offset).Order().ToList();
        bounds = offsets.Count < 2
            ? null
            : (offsets[(offsets.Count / 2) - 1], offsets[(offsets.Count + 1) / 2], now.Plus(SampleAgeMillisecondsMax));
    }
}
