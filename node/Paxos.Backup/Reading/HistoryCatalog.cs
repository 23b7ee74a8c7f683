using Paxos.Backup.Format;
using Paxos.Backup.Storage;

namespace Paxos.Backup.Reading;

/// <summary>
/// Lists the histories of an archive and selects the one that a restore point refers to. Ambiguity is an error (rule H5 in protocol.md). A
/// history is the base backups and log of one timeline of a cluster.
/// </summary>
public sealed class HistoryCatalog
{
    private const string AbandonAdvice = " Or set the others aside with 'paxosctl backup abandon'.";

    private readonly Archive archive;

    /// <param name="clusterId">Only the timelines of this cluster.</param>
    /// <exception cref="BackupException">The archive cannot be listed.</exception>
    public HistoryCatalog(Archive archive, ulong? clusterId = null)
        : this(archive, clusterId, History.Read)
    {
    }

    /// <param name="read">Reads a history, or returns what the caller already knows of it.</param>
    internal HistoryCatalog(Archive archive, ulong? clusterId, Func<ClusterArchive, History> read)
    {
        this.archive = archive;
        All =
        [
            .. archive.ListHistories().Where(id => (clusterId ?? id.ClusterId) == id.ClusterId).Select(archive.Of).Select(read)
                .Where(history => history.Marker is not null || history.LastWrite is not null),
        ];
    }

    public IReadOnlyList<History> All { get; }

    /// <summary>
    /// The histories among which a restore has to choose: those with a backup that are neither superseded nor abandoned. If there is none,
    /// it returns the abandoned ones, or else those without a backup.
    /// </summary>
    public static List<History> FindCurrent(IReadOnlyList<History> histories)
    {
        var restorable = histories.Except(FindSuperseded(histories)).Where(history => history.Bases.Count > 0).ToList();
        if (restorable.Count == 0)
        {
            return FindLeaves(histories);
        }

        return restorable.FindAll(history => !history.IsAbandoned) is [_, ..] kept ? kept : restorable;
    }

    /// <summary>The histories that a restore point may refer to.</summary>
    public List<History> Match(RestorePoint point)
    {
        // Filters by cluster ID and timeline first. Bases are base backups, and Running is the connected cluster's current history.
        var named = All.Where(it => (point.ClusterId ?? it.Id.ClusterId) == it.Id.ClusterId)
            .Where(it => (point.Timeline ?? it.Id.Timeline) == it.Id.Timeline).ToList();
        if (point.Backup is { } title)
        {
            return named.FindAll(history => history.Bases.Any(name => name.Title == title));
        }

        if (point is { Slot: { } slot, Hash: { } hash } && named.Count > 1)
        {
            return [.. named.Where(history => history.Bases.Any(name => name.Slot <= slot) && history.FindHash(slot) == hash).Take(1)];
        }

        return point is { Running: { } running, Timeline: null } && (point.ClusterId ?? running.ClusterId) == running.ClusterId
            ? named.FindAll(history => history.Id == running)
            : FindCurrent(named);
    }

    /// <exception cref="BackupException">No history matches, or several do.</exception>
    public History Choose(RestorePoint point) => Match(point) switch
    {
        [{ IsAbandoned: true }, ..] when !point.NamesHistory => throw SelectionError("has no current history that is not abandoned:"),
        [{ Bases.Count: > 0 } only] => only,
        [{ EndsInCopy: true } only] =>
            throw new BackupException(new ArchiveVerdict(RestoreOutcome.IncompleteCopy) { History = only.Id }.Sentence),
        _ when All.All(history => history.Bases.Count == 0) => throw RestorePlan.NoBackup(archive, point.ClusterId),
        [var empty] => throw SelectionError($"has no backup of cluster {empty.Id}. It has"),
        [] when point.Backup is { } title =>
            throw new BackupException($"{archive.Url} has no backup '{title}'. 'paxosctl backup list' shows their names."),
        [] when point.Timeline is { } timeline => throw SelectionError($"has nothing of timeline {timeline:x8}, only of"),
        [] => throw SelectionError($"has nothing of cluster {(point.ClusterId is { } id ? new HistoryId(id) : point.Running)}, only of"),
        _ => throw SelectionError("has several histories, and none continues all others:", AbandonAdvice),
    };

    /// <summary>A history, its parent, and so on, as far as the archive has them.</summary>
    public List<History> ListLineage(History history)
    {
        var lineage = new List<History> { history };
        while (All.FirstOrDefault(it => it.Id == lineage[^1].Marker?.Parent) is { } parent && !lineage.Contains(parent))
        {
            lineage.Add(parent);
        }

        return lineage;
    }

    /// <summary>The histories from which no other has branched after their last write. Only these may be appended to.</summary>
    internal static List<History> FindLeaves(IReadOnlyList<History> histories) =>
        [.. histories.Where(history => !histories.Any(other => other.Supersedes(history)))];

    /// <summary>The histories that a descendant with a backup continues. Until it has one, they have the newest restorable state.</summary>
    public static List<History> FindSuperseded(IReadOnlyList<History> histories)
    {
        var superseded = new List<History>();
        foreach (var history in histories.Where(history => history.Bases.Count > 0))
        {
            var child = history;
            while (histories.FirstOrDefault(child.Supersedes) is { } parent && !superseded.Contains(parent))
            {
                superseded.Add(parent);
                child = parent;
            }
        }

        return superseded;
    }

    private BackupException SelectionError(string reason, string advice = "") => new(
        $"{archive.Url} {reason} {string.Join(", and ", All.Select(history => history.Describe()))}. Name one by its id: "
        + "--cluster-id and --timeline, #cluster=ID,timeline=ID in a node's restore source, or clusterId and timeline in a PaxosCluster."
        + advice);
}
