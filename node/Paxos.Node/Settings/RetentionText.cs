using System.Globalization;
using Paxos.Api.Text;

namespace Paxos.Node.Settings;

/// <summary>How much history is kept, written as etcd's users write it: a whole number, or a duration such as 1h30m.</summary>
internal static class RetentionText
{
    /// <summary>The highest number: as many revisions are many years of writes for most stores.</summary>
    public const int NumberMax = 1_000_000_000;

    /// <summary>The shortest duration but none at all: below it a compaction would follow nearly each write.</summary>
    public static readonly TimeSpan Shortest = TimeSpan.FromSeconds(1);

    /// <summary>The longest duration: ten years.</summary>
    public static readonly TimeSpan Longest = TimeSpan.FromHours(87_600);

    /// <summary>Whether it is either of them.</summary>
    public static bool IsValid(string text) => TryParseNumber(text, out _) || TryParseDuration(text, out _);

    public static bool TryParseNumber(string text, out int number) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number) && number <= NumberMax;

    public static bool TryParseDuration(string text, out TimeSpan duration) =>
        DurationText.TryParse(text, out duration) && (duration == TimeSpan.Zero || (duration >= Shortest && duration <= Longest));
}
