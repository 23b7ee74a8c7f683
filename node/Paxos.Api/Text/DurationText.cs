using System.Buffers;
using System.Globalization;

namespace Paxos.Api.Text;

/// <summary>Durations as Go, etcd and kubectl write them: numbers with their units, one after another, such as 1h30m.</summary>
public static class DurationText
{
    /// <summary>Go counts nanoseconds in 63 bits.</summary>
    private const double MillisecondsMax = long.MaxValue / 1e6;

    private static readonly SearchValues<char> Digits = SearchValues.Create("0123456789.");

    // "ms" must be tried before "m". For microseconds Go accepts both the micro sign and the Greek letter mu.
    private static readonly (string Name, double Milliseconds)[] Units =
        [("ns", 1e-6), ("us", 1e-3), ("\u00B5s", 1e-3), ("\u03BCs", 1e-3), ("ms", 1), ("s", 1_000), ("m", 60_000), ("h", 3_600_000)];

    public static TimeSpan Parse(string text) => TryParse(text, out var duration) ? duration : throw new FormatException(text);

    public static bool TryParse(string text, out TimeSpan duration)
    {
        var milliseconds = 0.0;
        duration = default;
        var rest = text == "0" ? "0s" : text;
        do
        {
            var digits = rest.AsSpan().IndexOfAnyExcept(Digits);
            if (digits <= 0 || !double.TryParse(
                rest[..digits], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number))
            {
                return false;
            }

            rest = rest[digits..];
            var unit = Array.Find(Units, candidate => rest.StartsWith(candidate.Name, StringComparison.Ordinal));
            milliseconds += number * unit.Milliseconds;
            if (unit.Name is null || milliseconds > MillisecondsMax)
            {
                return false;
            }

            rest = rest[unit.Name.Length..];
        }
        while (rest.Length > 0);

        // Zero disables many settings, so a positive duration is rounded up to at least one tick.
        duration = TimeSpan.FromTicks(Math.Max(Math.Sign(milliseconds), (long)Math.Round(milliseconds * TimeSpan.TicksPerMillisecond)));
        return true;
    }

    /// <summary>Formats an age as kubectl does, in its two largest units, such as <c>5m3s</c> or <c>2d4h</c>.</summary>
    public static string FormatAge(TimeSpan age) => age switch
    {
        { TotalSeconds: < 0 } => "0s",
        { TotalMinutes: < 1 } => $"{age.Seconds}s",
        { TotalHours: < 1 } => $"{age.Minutes}m{age.Seconds}s",
        { TotalDays: < 1 } => $"{age.Hours}h{age.Minutes}m",
        _ => $"{age.Days}d{age.Hours}h",
    };
}
