using System.Globalization;
using Paxos.Protocol.Gossip;

namespace Paxos.Protocol.Health;

/// <summary>
/// The latencies and the election timeout that a member gossips, in milliseconds, such as <c>Timings 2.5 0.4 500</c>. A value is null if
/// the member does not report it. Versions before 0.6.0 report no timings.
/// </summary>
/// <param name="Sync">Its acceptor's current latency for one journal write with fsync.</param>
/// <param name="RoundTrip">Its current round-trip time to the leader; null on the leader.</param>
/// <param name="ElectionTimeout">Its setting <c>election-minimum-milliseconds</c>.</param>
internal readonly record struct ReportedTimings(double? Sync, double? RoundTrip, double? ElectionTimeout)
{
    private const double MillisecondsMin = 0.01;
    private const double MillisecondsMax = 3_600_000;

    /// <summary>Parses a member's timings. All are null for a member that is not running.</summary>
    public static ReportedTimings Of(Member member) =>
        ClusterFacts.IsRunning(member)
        && ReportedCondition.Find(member, ReportedCondition.Timings)?.Split(' ') is [var sync, var trip, var election, ..]
            ? new(Parse(sync), Parse(trip), Parse(election))
            : default;

    /// <summary>
    /// Applies new measurements. Each value is rounded to two significant digits and changes only when it is off by more than 25%, because
    /// it appears in the health summary, whose changes every node logs.
    /// </summary>
    public ReportedTimings Follow(TimeSpan? sync, TimeSpan? roundTrip) =>
        this with { Sync = Smooth(Sync, sync?.TotalMilliseconds), RoundTrip = Smooth(RoundTrip, roundTrip?.TotalMilliseconds) };

    public ReportedCondition ToCondition() =>
        new(ReportedCondition.Timings, $"{Format(Sync)} {Format(RoundTrip)} {Format(ElectionTimeout)}");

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

        return Parse(FormatTwoDigits(Math.Clamp(current, MillisecondsMin, MillisecondsMax)));
    }

    private static string FormatTwoDigits(double milliseconds)
    {
        var unit = Math.Pow(10, Math.Floor(Math.Log10(milliseconds)) - 1);
        return Format(Math.Round(milliseconds / unit) * unit);
    }

    private static string Format(double? milliseconds) => milliseconds?.ToString("0.##", CultureInfo.InvariantCulture) ?? "-";

    private static double? Parse(string text) =>
        double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var milliseconds)
        && milliseconds is >= MillisecondsMin and <= MillisecondsMax
            ? milliseconds
            : null;
}
