using System.Globalization;

namespace Paxos.Backup.Format;

/// <summary>
/// Identifies a history: the base backups and log of one timeline of one cluster. As in PostgreSQL, a new timeline starts when the log
/// diverges, so within a history each slot has exactly one batch.
/// </summary>
/// <param name="Timeline">0 for the first. Later ones are random, because cloned clusters cannot agree on a number.</param>
public readonly record struct HistoryId(ulong ClusterId, uint Timeline = 0)
{
    /// <summary>The history's folder name, with a trailing slash.</summary>
    public string Folder => Timeline == 0 ? $"cluster-{ClusterId:x16}/" : $"cluster-{ClusterId:x16}-{Timeline:x8}/";

    /// <summary>Parses a timeline ID of 8 hexadecimal digits; null for any other text.</summary>
    public static uint? ParseTimeline(string text) =>
        text.Length == 8 && uint.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var id) ? id : null;

    /// <returns>Null if the folder is not a history's.</returns>
    public static HistoryId? ParseFolder(string name)
    {
        if (name.TrimEnd('/').Split('-') is not [_, var cluster, .. var rest] || Archive.ParseClusterId(cluster) is not { } clusterId)
        {
            return null;
        }

        var id = new HistoryId(clusterId, rest is [var timeline] ? ParseTimeline(timeline) ?? 0 : 0);
        return id.Folder == name ? id : null;
    }

    public override string ToString() => Timeline == 0 ? $"{ClusterId:x16}" : $"{ClusterId:x16}, timeline {Timeline:x8}";
}
