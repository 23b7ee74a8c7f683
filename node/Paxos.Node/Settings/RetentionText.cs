using System.Globalization;
using Paxos.Api.Text;

namespace Paxos.Node.Settings;

/// <summary>Parses etcd's auto-compaction-retention: a whole number, or a duration such as 1h30m.</summary>
internal static class RetentionText
{
    /// <summary>The maximum number. This many revisions are years of writes for most stores.</summary>
    public const int NumberMax = 1_000_000_000;

    /// <summary>The minimum non-zero duration: below it a compaction would follow nearly every write.</summary>
    public static readonly TimeSpan Shortest = TimeSpan.FromSeconds(1);

    /// <summary>The longest duration: ten years.</summary>
    public static readonly TimeSpan Longest = TimeSpan.FromHours(87_600);

    /// <summary>Whether the text is a valid number or duration.</summary>
    public static bool IsValid(string text) => TryParseNumber(text, out _) || TryParseDuration(text, out _);

    public static bool TryParseNumber(string text, out int number) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number) && number <= NumberMax;

    public static bool TryParseDuration(string text, out TimeSpan duration) =>
        DurationText.TryParse(text, out duration) && (duration == TimeSpan.Zero || (duration >= Shortest && duration <= Longest));
}
