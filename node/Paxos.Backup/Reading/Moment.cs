using System.Globalization;
using System.Text.RegularExpressions;
using Paxos.Api.Text;
using Paxos.Backup.Storage;

namespace Paxos.Backup.Reading;

/// <summary>Moments as people name them. What can be read in two ways is refused.</summary>
public static partial class Moment
{
    public const string Forms = "such as 2026-12-18T14:05:00Z, '2026-12-18 14:05', 'yesterday 14:05' or '10 minutes ago'";

    /// <param name="zone">That of a time without one; null if such a time is refused, as on a server.</param>
    /// <exception cref="BackupException">The text is no moment, more than one, or in the future.</exception>
    public static DateTimeOffset Parse(string text, DateTimeOffset now, TimeZoneInfo? zone)
    {
        var words = string.Join(' ', text.ToUpperInvariant().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        var moment = zone is not null && Ago().Match(words) is { Success: true } ago ? now - ParseAge(ago.Groups[1].Value, text)
            : DateAndTime().Match(words) is { Success: true } parts ? Parse(parts.Groups, text, now, zone)
            : throw Refusal(text, $"is no moment. Give year, month, day and time, {Forms}");
        return moment <= now ? moment : throw Refusal(text, $"is in the future: it is {Format(now)} now. Check the date and the zone");
    }

    /// <summary>Whole seconds in UTC, in a form that <see cref="Parse(string, DateTimeOffset, TimeZoneInfo)"/> takes.</summary>
    public static string Format(DateTimeOffset date) => date.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>The first whole second that is not before a date.</summary>
    public static string FormatNext(DateTimeOffset date) => Format(date.AddTicks(TimeSpan.TicksPerSecond - 1));

    /// <summary>A duration as Go writes it, or whole days such as <c>14d</c>; null for any other text.</summary>
    public static TimeSpan? ParseDuration(string text) =>
        text is [_, .., 'd'] && ushort.TryParse(text[..^1], NumberStyles.None, CultureInfo.InvariantCulture, out var days)
            ? TimeSpan.FromDays(days)
            : DurationText.TryParse(text, out var duration) ? duration : null;

    private static TimeSpan ParseAge(string age, string text) =>
        ParseDuration(UnitWord().Replace(age, unit => unit.Value[..1]).Replace(" ", "", StringComparison.Ordinal).ToLowerInvariant())
            ?? throw Refusal(text, "has no duration. Give seconds, minutes, hours or days, such as '10 minutes ago' or '1h30m ago'");

    private static DateTimeOffset Parse(GroupCollection parts, string text, DateTimeOffset now, TimeZoneInfo? zone)
    {
        var (day, offset) = (parts["day"].Value, parts["zone"].Value);
        if (zone is null && (offset.Length == 0 || day is not [>= '0' and <= '9', ..]))
        {
            throw Refusal(text, "must have a date and a zone, so that it means the same everywhere, such as 2026-12-18T14:05:00Z");
        }

        var today = TimeZoneInfo.ConvertTime(now, zone ?? TimeZoneInfo.Utc).Date;
        day = day is "" or "TODAY" or "YESTERDAY" ? $"{today.AddDays(day == "YESTERDAY" ? -1 : 0):yyyy-MM-dd}" : day;
        var stamp = $"{day}T{parts["time"].Value.PadLeft(5, '0')}{(offset is "" or "UTC" ? "Z" : offset)}";
        if (!DateTimeOffset.TryParse(stamp, CultureInfo.InvariantCulture, DateTimeStyles.None, out var moment) || moment.Year < 1970)
        {
            throw Refusal(text, $"is in no calendar. Give a moment {Forms}");
        }

        var local = moment.DateTime;
        return offset.Length > 0 ? moment
            : zone!.IsInvalidTime(local) ? throw Refusal(text, $"does not exist in {zone.Id}: the clocks skipped it. Add a zone, such as Z")
            : zone.IsAmbiguousTime(local) ? throw Refusal(text, $"occurs twice in {zone.Id}. Add the offset that you mean: "
                + string.Join(" or ", zone.GetAmbiguousTimeOffsets(local).Select(it => $"{new DateTimeOffset(local, it):zzz}")))
            : new DateTimeOffset(local, zone.GetUtcOffset(local));
    }

    private static BackupException Refusal(string text, string reason) => new($"'{text}' {reason}.");

    [GeneratedRegex("^(.+) AGO$")]
    private static partial Regex Ago();

    [GeneratedRegex(@"(?<![A-Z])(SEC(OND)?|MIN(UTE)?|HOUR|DAY)S?(?![A-Z])")]
    private static partial Regex UnitWord();

    [GeneratedRegex(@"^((?<day>[0-9]{4}-[0-9]{2}-[0-9]{2}|TODAY|YESTERDAY)[T ])?(?<time>[0-9]{1,2}:[0-9]{2}(:[0-9]{2}(\.[0-9]{1,9})?)?)"
        + " ?(?<zone>Z|UTC|[-+][0-9]{2}:?[0-9]{2})?$")]
    private static partial Regex DateAndTime();
}
