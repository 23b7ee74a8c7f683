namespace Paxos.Consensus.Reports;

/// <summary>The latencies and the election timeout that a member gossips, in milliseconds; each is null if it reports none.</summary>
/// <param name="Sync">Its acceptor's current latency for one journal write with fsync.</param>
/// <param name="RoundTrip">Its current round-trip time to the leader; null on the leader.</param>
/// <param name="ElectionTimeout">Its setting <c>election-minimum-milliseconds</c>.</param>
public readonly record struct ReportedTimings(double? Sync, double? RoundTrip, double? ElectionTimeout)
{
    private const double MillisecondsMin = 0.01;
    private const double MillisecondsMax = 3_600_000;

    /// <summary>Null for a received value that no member can have reported.</summary>
    public static double? IfPlausible(double? milliseconds) =>
        milliseconds is >= MillisecondsMin and <= MillisecondsMax ? milliseconds : null;

    /// <summary>
    /// Applies new measurements. Each value is rounded to two significant digits and changes only when it is off by more than 25%, because
    /// it appears in the health summary, whose changes every node logs.
    /// </summary>
    public ReportedTimings Follow(TimeSpan? sync, TimeSpan? roundTrip) =>
        this with { Sync = Smooth(Sync, sync?.TotalMilliseconds), RoundTrip = Smooth(RoundTrip, roundTrip?.TotalMilliseconds) };

    private static double? Smooth(double? reported, double? measured)
    {
        if (measured is not { } current)
        {
            return null;
        }

        if (reported is { } previous && Math.Abs(current - previous) <= previous / 4)
        {
            return previous;
        }

        var bounded = Math.Clamp(current, MillisecondsMin, MillisecondsMax);
        var unit = Math.Pow(10, Math.Floor(Math.Log10(bounded)) - 1);
        return Math.Round(Math.Round(bounded / unit) * unit, digits: 2);
    }
}
