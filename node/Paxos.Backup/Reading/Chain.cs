using Paxos.Backup.Format;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Reading;

/// <summary>
/// A recovery window: base backups and the continuous log after the first one, with no gap or known damage. Every revision in it can be
/// restored.
/// </summary>
/// <param name="Bases">The window's base backups, oldest first.</param>
/// <param name="To">The wall-clock time of the window's last slot.</param>
/// <param name="Gap">The slots missing between this window and later archived data; null if nothing follows.</param>
public sealed record Chain(ClusterArchive Archive, IReadOnlyList<BaseName> Bases, Slot End, DateTimeOffset To, LogGap? Gap)
{
    public DateTimeOffset From => Bases[0].Date;

    /// <summary>Whether the window ends because the cluster, a replica, began to copy its source again.</summary>
    internal bool EndsAtCopy { get; init; }

    /// <summary>The last whole second that can be restored. It is rounded down before a gap, where writes may be missing.</summary>
    public string LastSecond => Gap is null && !EndsAtCopy ? Moment.FormatNext(To) : Moment.Format(To);

    /// <summary>Such as <c>from 2026-12-04T06:00:01Z to 2026-12-18T14:05:00Z</c>.</summary>
    public string Window => $"from {Moment.FormatNext(From)} to {LastSecond}";

    /// <summary>A description of the gap for the user; empty if there is none.</summary>
    public string GapText => Gap?.Describe(Archive.Id, To) ?? (EndsAtCopy ? "Then the replica began a new copy." : string.Empty);

    /// <summary>The recovery windows of one timeline, oldest first. Lists the whole log, one page at a time.</summary>
    public static List<Chain> ListAll(ClusterArchive archive, WorkProgress? progress = null) => ListAll(archive, [], progress);

    /// <param name="tags">The history's tags, so that a window ends where a replica's new copy begins.</param>
    internal static List<Chain> ListAll(ClusterArchive archive, List<HistoryTag> tags, WorkProgress? progress)
    {
        // A base backup is written after the log before it, so listing backups first never shows a false gap.
        var damage = archive.ListChecks().FindAll(check => check.IsDamage);
        var bases = archive.ListBases().FindAll(name => !name.IsDamaged(damage));
        var chains = new List<Chain>();
        progress?.Begin($"Listing the log of cluster {archive.Id}", totalBytes: 0, "objects");
        while (bases is [var first, ..])
        {
            var walk = new LogWalk(archive, first.Slot, damage);
            var endDate = first.Date;
            var end = first.Slot;
            var copy = tags.Find(tag => tag.Kind == TagKind.Copy && tag.Slot > first.Slot)?.Slot;
            foreach (var (segment, _) in walk.ListSegments().TakeWhile(it => !(it.Name.Last >= copy)))
            {
                end = segment.Last;
                endDate = segment.Date;
                progress?.Add(segment.Bytes, count: 1);
            }

            var windowBases = bases.FindAll(name => name.Slot <= end);
            bases = bases[windowBases.Count..];
            var endsAtCopy = end < walk.End;
            chains.Add(new Chain(archive, windowBases, end, endDate, endsAtCopy ? null : walk.FindGap(bases)) { EndsAtCopy = endsAtCopy });
        }

        return chains;
    }
}
