using System.Globalization;
using System.Text.RegularExpressions;

namespace Paxos.Backup.Reading;

/// <summary>The parts of a date and a time, in whichever order a log or a program prints them.</summary>
/// <param name="Day">The date, not parsed yet, such as <c>18 DEC 2026</c> or <c>YESTERDAY</c>.</param>
/// <param name="Time">Null if it is not a valid time of day.</param>
/// <param name="Offset">Such as <c>+01:00</c>; empty without one.</param>
/// <param name="Zone">A zone's abbreviation; empty without one.</param>
/// <param name="Weekday">Its first three letters; empty without one.</param>
internal sealed partial record DateTimeParts(string Day, TimeOnly? Time, string Offset, string Zone, string Weekday)
{
    private const string Weekdays = "(?<weekday>MON|TUE|WED|THU|FRI|SAT|SUN)(DAY|SDAY|NESDAY|RSDAY|URDAY)?";

    private static readonly string[] DayFormats =
    [
        "yyyy-M-d", "yyyy/M/d", "yyyy.M.d", "yyyyMMdd", "d.M.yyyy", "d/M/yyyy", "M/d/yyyy", "d-M-yyyy", "M-d-yyyy",
        "d/MMM/yyyy", "d-MMM-yyyy", "yyyy-MMM-d", "d MMM yyyy", "d MMMM yyyy", "MMM d yyyy", "MMMM d yyyy",
    ];

    private static readonly string[] TimeFormats = ["H:mm:ss.FFFFFFF", "h:mm:ss.FFFFFFFtt"];

    /// <summary>The offset of <see cref="Zone"/>; null if it is unknown or names several zones, as CST, IST and PST do.</summary>
    public double? ZoneHours => Zone switch
    {
        "Z" or "UTC" or "GMT" or "WET" => 0,
        "CET" or "WEST" or "WAT" => 1,
        "CEST" or "EET" or "SAST" or "CAT" => 2,
        "EEST" or "MSK" or "EAT" => 3,
        "HKT" or "AWST" => 8,
        "JST" or "KST" => 9,
        "ACST" => 9.5,
        "AEST" => 10,
        "ACDT" => 10.5,
        "AEDT" => 11,
        "NZST" => 12,
        "NZDT" => 13,
        "BRT" => -3,
        "EDT" => -4,
        "EST" => -5,
        "MDT" => -6,
        "MST" or "PDT" => -7,
        "AKDT" => -8,
        "AKST" => -9,
        "HST" => -10,
        _ => null,
    };

    public bool IsRelative => Day is "" or "TODAY" or "YESTERDAY";

    /// <param name="words">In upper case, with single spaces.</param>
    /// <returns>Null if the text lacks a time or a year, or contains anything unrecognised.</returns>
    public static DateTimeParts? Split(string words)
    {
        if (DateTimePattern().Match(words) is not { Success: true } match)
        {
            return null;
        }

        var clock = $"{Part("hour")}:{Part("minute").PadLeft(2, '0')}:{Part("second").PadLeft(2, '0')}.{Part("fraction").PadLeft(1, '0')}"
            + Part("half").Replace(".", "", StringComparison.Ordinal);
        var parts = new DateTimeParts(
            $"{Part("day")} {Part("year")}".Replace(",", "", StringComparison.Ordinal).Trim(),
            TimeOnly.TryParseExact(clock, TimeFormats, CultureInfo.InvariantCulture, DateTimeStyles.None, out var time) ? time : null,
            Part("hours").Length == 0 ? "" : $"{Part("hours")}:{Part("minutes").PadLeft(2, '0')}",
            Part("zone"),
            Part("weekday"));
        return (parts.IsRelative ? parts.Weekday.Length == 0 : Year().IsMatch(parts.Day)) ? parts : null;

        string Part(string name) => match.Groups[name].Value;
    }

    /// <summary>Every date that <see cref="Day"/> can mean, and that falls on <see cref="Weekday"/>.</summary>
    public IEnumerable<DateOnly> ListDates(DateOnly today) => IsRelative ? [today.AddDays(Day == "YESTERDAY" ? -1 : 0)] : DayFormats
        .Select(format => DateOnly.TryParseExact(Day, format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var it) ? it : default)
        .Where(date => date.Year is >= 1970 and < 9999 && $"{date.DayOfWeek}".StartsWith(Weekday, StringComparison.OrdinalIgnoreCase))
        .Distinct();

    // "UTC+1" is not accepted: POSIX reads its sign the other way round. A zone name after an offset is ignored. The group "half" is AM or
    // PM, "hours" and "minutes" are the UTC offset, and "M=" is the monotonic reading that Go appends.
    [GeneratedRegex(
        $$"""
        ^({{Weekdays}},?\ )?
        ((?<day>[-/.,A-Z0-9\ ]+?)(\ AT\ |\ @\ |[T_\ ]|(?<=/[0-9]{4}):))??
        ( (?<hour>[0-9]{1,2}):(?<minute>[0-9]{2})(:(?<second>[0-9]{2}))?
        | (?<=[0-9]T)(?<hour>[0-9]{2})(?<minute>[0-9]{2})(?<second>[0-9]{2})
        | (?<hour>[0-9]{1,2})(?=\ ?[AP]\.?M) )
        (?(second)([.,](?<fraction>[0-9]{1,7})[0-9]{0,2})?)
        (\ ?(?<half>[AP]\.?M\.?))?
        (\ (?<year>[0-9]{4}))?
        ( \ ?((GMT|UTC)(?=.[0-9]{2}:?[0-9]{2}))?(?<hours>[-+][0-9]{2})(:?(?<minutes>[0-9]{2}))?
          (\ [A-Z]{3,5}|\ [-+][0-9]{2,4}|\ \([A-Z\ ]+\)|\[[-+/\w]+\])?
        | \ \((GMT|UTC)(?<hours>[-+][0-9]{2}):?(?<minutes>[0-9]{2})\)
        | \ \((?<zone>[A-Z]{3,5})\)
        | \ ?(?<zone>Z|[A-Z]{3,5}) )?
        (?(year)|(\ (?<year>[0-9]{4}))?)
        (\ M=[-+][.0-9]+)?$
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex DateTimePattern();

    [GeneratedRegex("[0-9]{4}")]
    private static partial Regex Year();
}
