using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Reading;

/// <summary>
/// The history and log position that a <see cref="RestorePoint"/> resolves to, computed from listings alone. A history is the base backups
/// and log of one timeline of a cluster.
/// </summary>
/// <param name="Targets">Where the replay stops. There are several candidates only with an <see cref="Ambiguity"/>.</param>
public sealed record RestorePlan(RestorePoint Point, History History, IReadOnlyList<RecoveryTarget> Targets)
{
    // Even an idle cluster commits a log entry every 20 s, so a point this soon after the last write is still accepted.
    private static readonly TimeSpan IdleTimeMax = TimeSpan.FromMinutes(1);

    /// <summary>The backward clock jump that makes the requested time ambiguous; null if there is none.</summary>
    public ClockStep? Ambiguity { get; init; }

    /// <summary>If the point is on an ancestor of the requested timeline: the last slot that both are known to share.</summary>
    public Slot? SharedTo { get; init; }

    /// <summary>The highest revision of any base backup in the archive. Clients may have seen it, also in another cluster.</summary>
    public long HighestRevision { get; init; }

    /// <summary>Whether the point is later than the last upload, so that writes before it may be missing.</summary>
    public bool IsBeyondEnd => Ambiguity is null && Targets[0].SlotMax is null && Point.At > History.LastWrite;

    /// <summary>The histories that were written to later, and were passed over because they have no backup.</summary>
    internal IReadOnlyList<HistoryId> PassedOver { get; init; } = [];

    /// <summary>
    /// Selects the history that the point refers to, then searches it and its ancestors (its lineage: the timelines that it branched or was
    /// restored from) for the requested time, revision, slot or backup.
    /// </summary>
    /// <param name="now">The current time, to detect dates in the future.</param>
    /// <exception cref="BackupException">The archive has no such state, or more than one.</exception>
    public static RestorePlan Make(Archive archive, RestorePoint point, DateTimeOffset? now = null)
    {
        var catalog = new HistoryCatalog(archive);
        var lineage = catalog.ListLineage(catalog.Choose(point)).FindAll(it => (point.ClusterId ?? it.Id.ClusterId) == it.Id.ClusterId);
        var plan = point.At is { } at
            ? FindByDate(lineage, point, at, TimeSpan.Zero, now) ?? FindByDate(lineage, point, at, IdleTimeMax, now)
            : FindByPosition(lineage, point);
        if (plan is null)
        {
            var windows = lineage.SelectMany(history => RecoveryWindow.ListAll(history, now, WorkProgress.None)).ToList();
            var advice = windows.Count > 0 ? $"a point in time {string.Join(", or ", windows.Select(Describe))}" : "a backup or a revision";
            throw new BackupException($"{archive.Url} has no state {point}. Choose {advice}."
                + string.Concat(windows.Select(it => it.Ending).Where(it => it.Length > 0).Distinct().Select(it => $" {it}")));
        }

        // After a fork, timelines reuse revisions for different writes, so a point on an ancestor must precede the fork. That limit does
        // not apply to a time given without a cluster ID or timeline.
        var descendants = lineage.TakeWhile(it => it != plan.History).Where(it => it.Id.ClusterId == plan.History.Id.ClusterId);
        return plan with
        {
            SharedTo = point is { At: not null, ClusterId: null, Timeline: null } ? null : descendants.Min(it => it.Marker?.SharedTo),
            HighestRevision = catalog.All.SelectMany(history => history.Bases).Max(name => name.Revision),
            PassedOver = [.. catalog.All.Where(it => point.IsNewest && IsLaterWithoutBackup(it, plan.History)).Select(it => it.Id)],
        };
    }

    public static BackupException NoBackup(Archive archive, ulong? clusterId) => new(
        clusterId is { } id && archive.ListClusters() is { Count: > 0 } others && !others.Contains(id)
            ? $"{archive.Url} has nothing of cluster {id:x16}, only of {string.Join(", ", others.Select(it => $"{it:x16}"))}. "
                + "Name one of those."
            : $"{archive.Url} has no backup. Check the URL: it must be the learners' archive URL, the parent of the cluster-ID folders.");

    private static bool IsLaterWithoutBackup(History other, History chosen) =>
        other.Bases.Count == 0 && (other.Supersedes(chosen) || other.LastWrite > chosen.LastWrite);

    private static string Describe(RecoveryWindow window) =>
        $"{window} (cluster {window.Chain.Archive.Id}, from revision {window.Chain.Bases[0].Revision} on)";

    private static RestorePlan? FindByPosition(List<History> lineage, RestorePoint point)
    {
        var slot = point.Backup is { } title ? lineage[0].Bases.First(name => name.Title == title).Slot : point.Slot;
        var target = RecoveryTarget.Of(slot, point.Revision);

        // Slot numbers are not comparable between clusters, so a slot is looked up only in the selected cluster's timelines.
        return lineage.Where(history => slot is null || history.Id.ClusterId == lineage[0].Id.ClusterId)
            .Where(history => target.FindBases(history.Bases).Count > 0 && target.SlotMin <= history.End)
            .Select(history => new RestorePlan(point, history, [target])).FirstOrDefault();
    }

    private static RestorePlan? FindByDate(
        List<History> lineage, RestorePoint point, DateTimeOffset at, TimeSpan endTolerance, DateTimeOffset? now)
    {
        var plans = new List<RestorePlan>();
        foreach (var history in lineage.Where(history => history.Bases.Count > 0))
        {
            var (targets, ambiguity) = DateIndex.Of(history, now).Find(at, endTolerance);
            if (targets.Where(target => target.FindBases(history.Bases).Count > 0).ToList() is [_, ..] reachable)
            {
                plans.Add(new RestorePlan(point, history, reachable) { Ambiguity = ambiguity });
            }
        }

        // If several timelines cover the time, prefer the one that the user named or that the connected cluster is on (Running).
        var hasTimeline = point.Timeline is not null || point.Running is not null;
        return plans.Count <= 1 || (hasTimeline && plans[0].History == lineage[0]) ? plans.FirstOrDefault() : throw new BackupException(
            $"The recovery point {point} matches several timelines. Choose one by cluster ID and timeline: "
            + $"{string.Join(", or ", plans.Select(plan => plan.History.Describe()))}.");
    }
}
