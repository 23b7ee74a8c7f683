using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;
using Paxos.Consensus.Starting;

namespace Paxos.Backup.Origins;

/// <summary>
/// Keeps a new cluster from leaving behind the writes in its own archive, by starting empty or from a state that they have overtaken.
/// Settings outlive the restore that they were written for, so they do not show that the owner wants that.
/// </summary>
internal static class RivalHistories
{
    private const int HistoriesNamedMax = 3;

    /// <param name="own">The archive to which the cluster will write.</param>
    /// <param name="source">Null if the cluster has none.</param>
    /// <param name="origin">The state that it would start from.</param>
    /// <exception cref="BackupException">The cluster must wait, or its archive cannot be listed.</exception>
    public static void Check(Archive own, ulong clusterId, OriginSource? source, Origin origin)
    {
        var (kind, rivals) = Find(new HistoryCatalog(own), clusterId, origin, isNewest: source?.Point.IsNewest != false);
        var finding = origin == Origin.Empty ? ArchiveFinding.Empty : ArchiveFinding.Primary;
        var decision = StartRule.Decide(new StartFacts(source?.Setting ?? RestoreSetting.None, Archive: finding, Rival: kind));
        if (decision is StartDecision.Blank or StartDecision.Restore)
        {
            return;
        }

        var named = rivals.OrderByDescending(history => history.LastWrite).Take(HistoriesNamedMax).ToList();
        var (cause, otherWay) = (origin == Origin.Empty, kind) switch
        {
            (true, _) => (source is null ? "The store is empty" : $"The restore source {source.Access.Location} is empty", "start empty"),
            (_, RivalHistory.OfTarget) => ($"A cluster was already restored from {source}", "go back to that state"),
            _ => ($"The restore source is {source}", "restore that source"),
        };
        var commands = named.Select(history => $"paxosctl backup abandon --archive {Quote(own.Url)} "
            + $"--cluster-id {history.Id.ClusterId:x16} --timeline {history.Id.Timeline:x8} --force");
        throw new StartWaitException(
            decision,
            $"{cause}, and the archive has the newest state of {string.Join(", and ", named.Select(history => history.Describe()))}. "
            + $"To restore it, set restore-from to {own.Url} on every learner (in a PaxosCluster: spec.bootstrap.fromBackup, with only "
            + $"the destination and the secret). To {otherWay} all the same, run: {string.Join(" && ", commands)}")
        {
            Refused = origin == Origin.Empty ? null : origin,
        };
    }

    private static (RivalHistory Kind, List<History> Rivals) Find(HistoryCatalog catalog, ulong clusterId, Origin origin, bool isNewest)
    {
        var others = catalog.All.Where(history => history.Id.ClusterId != clusterId).ToList();
        var current = HistoryCatalog.FindCurrent(others).FindAll(history => history is { Bases.Count: > 0, IsAbandoned: false });
        var related = current.FindAll(history => catalog.ListLineage(history).Exists(it => it.Id.ClusterId == origin.ClusterId));
        if (related.Count == 0)
        {
            return (current.Count == 0 ? RivalHistory.None : RivalHistory.Unrelated, current);
        }

        // An earlier point that nobody has started from is a new wish of the owner. The end of a superseded history is not.
        var isUsed = isNewest || others.Exists(it => it is { Bases.Count: > 0, Marker: { } marker }
            && it.Id.ClusterId != origin.ClusterId && marker.Parent?.ClusterId == origin.ClusterId && marker.SharedTo == origin.Slot);
        var successors = related.FindAll(history => history.Id.ClusterId != origin.ClusterId);

        // Once the successors are abandoned, unrelated histories may be next in the way. The owner is told of all at once.
        return (isUsed && successors.Count > 0 ? RivalHistory.OfTarget : RivalHistory.None,
            successors.Count == related.Count ? current : successors);
    }

    // The command is pasted into a shell, and a bucket's URL may have '?' and '&'.
    private static string Quote(string text) => $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";
}
