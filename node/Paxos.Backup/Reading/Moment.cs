using System.Globalization;
using System.Text.RegularExpressions;
using Paxos.Api.Text;
using Paxos.Backup.Storage;

namespace Paxos.Backup.Reading;

/// <summary>Parses and formats points in time for point-in-time recovery. Ambiguous input is rejected.</summary>
public static partial class Moment
{
    public const string Forms = "such as 2026-12-18T14:05:00Z, '2026-12-18 14:05', 'yesterday 14:05' or '10 minutes ago'";

    /// <param name="zone">The default time zone; null to require an explicit one, as a server does.</param>
    /// <exception cref="BackupException">The text is not a point in time, is ambiguous, or is in the future.</exception>
    public static DateTimeOffset Parse(string text, DateTimeOffset now, TimeZoneInfo? zone)
    {
        var withoutZone = text;
        if (zone is not null && ZoneId().Match(text) is { Success: true } named)
        {
            withoutZone = text.Remove(named.Index, named.Length);
            zone = TimeZoneInfo.TryFindSystemTimeZoneById(named.Groups[1].Value, out var found) ? found : throw Invalid(
                text, $"has the time zone {named.Groups[1]}, which this machine does not know. Check its case, or give an offset");
        }

        var normalized = string.Join(' ', withoutZone.ToUpperInvariant().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        normalized = normalized is ['[', .., ']'] or ['"', .., '"'] ? normalized[1..^1] : normalized;
        var moment = normalized switch
        {
            _ when zone is not null && Ago().Match(normalized) is { Success: true } ago => now - ParseAge(ago.Groups[1].Value, text),
            _ when UnixTime().Match(normalized) is { Success: true } unix =>
                FromUnixTime(unix.Groups["seconds"].Value, unix.Groups["fraction"].Value),
            _ when DateTimeParts.Split(normalized) is { } parts => Parse(parts, text, now, zone),
            _ => throw Invalid(text, $"is not a point in time. Give year, month, day and time, {Forms}"),
        };
        return moment <= now ? moment : throw Invalid(text, $"is in the future: it is {Format(now)} now. Check the date and the zone");
    }

    /// <summary>Whole seconds in UTC, in a form that <see cref="Parse(string, DateTimeOffset, TimeZoneInfo)"/> accepts.</summary>
    public static string Format(DateTimeOffset date) => date.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>The first whole second that is not before a date.</summary>
    public static string FormatNext(DateTimeOffset date) => Format(date.AddTicks(TimeSpan.TicksPerSecond - 1));

    /// <summary>A duration as Go writes it, or whole days such as <c>14d</c>; null for any other text.</summary>
    public static TimeSpan? ParseDuration(string text)
    {
        if (text is [_, .., 'd'] && ushort.TryParse(text[..^1], NumberStyles.None, CultureInfo.InvariantCulture, out var days))
        {
            return TimeSpan.FromDays(days);
        }

        return DurationText.TryParse(text, out var duration) ? duration : null;
    }

    private static TimeSpan ParseAge(string age, string text)
    {
        var words = UnitWord().Replace(age, unit => unit.Value[..1]).Split([", ", " "], StringSplitOptions.None);
        var parts = AgeParts().Match(string.Concat(words.Where(word => word != "AND")).ToLowerInvariant());
        var rest = TimeSpan.Zero;
        if (!parts.Success || (parts.Groups["rest"].Value is not "" and var units && !DurationText.TryParse(units, out rest)))
        {
            throw Invalid(text, "has no duration. Give weeks, days, hours, minutes or seconds, such as '1 day 2 hours ago' or '1h30m ago'");
        }

        return TimeSpan.FromDays((7 * Count("weeks")) + Count("days")) + rest;

        int Count(string unit) => int.Parse($"0{parts.Groups[unit]}", CultureInfo.InvariantCulture);
    }

    private static DateTimeOffset FromUnixTime(string seconds, string fraction) =>
        DateTimeOffset.UnixEpoch.AddTicks(long.Parse(seconds + fraction.PadRight(7, '0')[..7], CultureInfo.InvariantCulture));

    private static DateTimeOffset Parse(DateTimeParts parts, string text, DateTimeOffset now, TimeZoneInfo? zone)
    {
        if (zone is null && (parts.IsRelative || parts is { Offset: "", Zone: "" }))
        {
            throw Invalid(text, "must have a date and a zone, so that it means the same everywhere, such as 2026-12-18T14:05:00Z");
        }

        var today = DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(now, zone ?? TimeZoneInfo.Utc).Date);
        var local = (parts.ListDates(today).ToList(), parts.Time) switch
        {
            ([var date], { } time) => date.ToDateTime(time),
            ([var one, var other], _) => throw Invalid(text, $"may be on {one:O} or on {other:O}. Give the date in that form"),
            _ => throw Invalid(text, $"is not a valid date and time. Give one {Forms}"),
        };
        if (parts.Offset.Length > 0)
        {
            return DateTimeOffset.TryParse($"{local:O}{parts.Offset}", CultureInfo.InvariantCulture, DateTimeStyles.None, out var moment)
                ? moment
                : throw Invalid(text, "must have an offset from -14:00 to +14:00");
        }

        return new(local, parts.ZoneHours is { } hours ? TimeSpan.FromHours(hours) : FindLocalOffset(local, parts.Zone, text, zone));
    }

    /// <param name="name">If it is not empty, the zone must have this abbreviation at that time.</param>
    private static TimeSpan FindLocalOffset(DateTime local, string name, string text, TimeZoneInfo? zone)
    {
        if (zone is null || (name.Length > 0 && name != (zone.IsDaylightSavingTime(local) ? zone.DaylightName : zone.StandardName)))
        {
            throw Invalid(text, $"has the time zone {name}, which is unknown or ambiguous. Give an offset in its place, such as -06:00");
        }

        if (zone.IsInvalidTime(local))
        {
            throw Invalid(text, $"does not exist in {zone.Id}: the clocks skipped it. Add a zone, such as Z");
        }

        if (zone.IsAmbiguousTime(local))
        {
            throw Invalid(text, $"occurs twice in {zone.Id}. Add the offset that you mean: "
                + string.Join(" or ", zone.GetAmbiguousTimeOffsets(local).Select(it => $"{new DateTimeOffset(local, it):zzz}")));
        }

        return zone.GetUtcOffset(local);
    }

    private static BackupException Invalid(string text, string reason) => new($"'{text}' {reason}.");

    [GeneratedRegex("^(.+) AGO$")]
    private static partial Regex Ago();

    [GeneratedRegex(@"(?<![A-Z])(SEC(OND)?|MIN(UTE)?|HOUR|DAY|WEEK)S?(?![A-Z])")]
    private static partial Regex UnitWord();

    // Weeks and days precede the units that Go's durations have.
    [GeneratedRegex("^(?=.)((?<weeks>[0-9]{1,4})w)?((?<days>[0-9]{1,5})d)?(?<rest>.*)$")]
    private static partial Regex AgeParts();

    // A name of the IANA database at the end, such as Europe/Berlin.
    [GeneratedRegex(@"\s\(?([A-Za-z]+(?:/[A-Za-z][-+\w]*){1,2})\)?(?=[\]""]?\s*$)")]
    private static partial Regex ZoneId();

    // Seconds have ten digits from 2001 to 2286, so the length tells them from milliseconds, microseconds and nanoseconds.
    [GeneratedRegex(@"^@?(?<seconds>[0-9]{10})(\.(?<fraction>[0-9]{1,9})|(?<fraction>([0-9]{3}){0,3}))$")]
    private static partial Regex UnixTime();
}
