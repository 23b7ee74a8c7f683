using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;

namespace Paxos.Backup.Writing;

/// <summary>Sets a history aside, so that only a restore that names it takes it. None of its backups or log is deleted.</summary>
public static class Abandonment
{
    /// <param name="running">The history of the cluster that the caller is connected to, if any.</param>
    /// <param name="isForced">Whether it may be newer or more intact than those that remain.</param>
    /// <exception cref="BackupException">It is refused, or the archive cannot be used.</exception>
    public static void Abandon(Archive archive, HistoryId id, HistoryId? running, bool isForced)
    {
        var catalog = new HistoryCatalog(archive);
        var history = catalog.Choose(PointOf(id));
        if (history.IsAbandoned)
        {
            return;
        }

        var remaining = HistoryCatalog.FindCurrent(catalog.All).FindAll(other => other.Id != id && !other.IsAbandoned);
        var refusal = remaining switch
        {
            _ when id == running => "it is the history of the running cluster. Name another one of 'paxosctl backup list'.",
            _ when isForced => null,
            [] => "no other current history has a backup, so a new cluster would start with an empty store. Add --force if it should.",
            _ when remaining.TrueForAll(other => other.Id != running && other.LastWrite < history.LastWrite) =>
                $"it has the archive's last write, of {Moment.Format(history.LastWrite!.Value)}, so it may be the one in use. "
                + "Check the id with 'paxosctl backup list', and add --force if it is right.",
            _ when !remaining.Exists(other => IsWhole(archive, other.Id)) =>
                "the newest state of no other current history can be restored. Run 'paxosctl backup verify' on them, or add --force.",
            _ => null,
        };
        if (refusal is not null)
        {
            throw new BackupException($"Cluster {id} was not abandoned: {refusal}");
        }

        history.Archive.WriteTag(history.End, TagKind.Abandoned);
    }

    /// <exception cref="BackupException">The archive has no such history, or cannot be used.</exception>
    public static void Undo(Archive archive, HistoryId id)
    {
        var history = new HistoryCatalog(archive).Choose(PointOf(id));
        foreach (var tag in history.Tags.Where(tag => tag.Kind == TagKind.Abandoned))
        {
            archive.Delete(history.Archive.PathOf(tag));
        }
    }

    private static RestorePoint PointOf(HistoryId id) => new() { ClusterId = id.ClusterId, Timeline = id.Timeline };

    // Like a listing, this needs no keys. Those that are given must fit.
    private static bool IsWhole(Archive archive, HistoryId id) => new RestoreForecast().Judge(archive, PointOf(id)).Outcome switch
    {
        RestoreOutcome.Restorable => true,
        RestoreOutcome.MissingKey => archive.Keys == ArchiveKeys.None,
        _ => false,
    };
}
