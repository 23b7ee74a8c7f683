using Paxos.Backup.Format;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Reading;

/// <summary>Base backups and the continuous log after the first one, with no gap or known damage.</summary>
/// <param name="Bases">Its base backups, oldest first.</param>
/// <param name="To">The wall-clock time of its last slot.</param>
/// <param name="Gap">The slots missing between this chain and later archived data; null if nothing follows.</param>
public sealed record Chain(ClusterArchive Archive, IReadOnlyList<BaseName> Bases, Slot End, DateTimeOffset To, LogGap? Gap)
{
    public DateTimeOffset From => Bases[0].Date;

    /// <summary>A description of the gap for the user; empty if there is none.</summary>
    public string GapText => Gap?.Describe(Archive.Id, To) ?? string.Empty;

    /// <summary>The chains of one timeline, oldest first. Lists the whole log, one page at a time.</summary>
    public static List<Chain> ListAll(ClusterArchive archive, WorkProgress? progress = null)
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
            foreach (var (segment, _) in walk.ListSegments())
            {
                endDate = segment.Date;
                progress?.Add(segment.Bytes, count: 1);
            }

            var chainBases = bases.FindAll(name => name.Slot <= walk.End);
            bases = bases[chainBases.Count..];
            chains.Add(new Chain(archive, chainBases, walk.End, endDate, walk.FindGap(bases)));
        }

        return chains;
    }
}
