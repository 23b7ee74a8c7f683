using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Protocol.Log;

namespace Paxos.Backup.Reading;

/// <summary>
/// The history and log position that a <see cref="RestorePoint"/> resolves to, computed from listings alone. A history is the base backups
/// and log of one timeline of a cluster.
/// </summary>
/// <param name="Targets">One, unless there is <see cref="Ambiguity"/>.</param>
public sealed record RestorePlan(RestorePoint Point, History History, IReadOnlyList<RecoveryTarget> Targets)
{
    // Even an idle cluster logs something every 20 s, so a point this soon after the last write is still accepted.
    private static readonly TimeSpan IdleTimeMax = TimeSpan.FromMinutes(1);

    /// <inheritdoc cref="DateLookup.Ambiguity"/>
    public ClockStep? Ambiguity { get; init; }

    /// <summary>If the point is on an ancestor of the requested timeline: the last slot that both are known to share.</summary>
    public Slot? SharedTo { get; init; }

    /// <summary>The highest revision of any base backup in the archive. Clients may have seen it, also in another cluster.</summary>
    public long HighestRevision { get; init; }

    /// <summary>Whether the point is later than the last upload, so that writes before it may be missing.</summary>
    public bool IsBeyondEnd => Ambiguity is null && Targets[0].SlotMax is null && Point.At > History.LastWrite;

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
            var chains = lineage.SelectMany(history => Chain.ListAll(history.Archive)).ToList();
            throw new BackupException(
                $"{archive.Url} has no state {point}. Choose a point in time {string.Join(", or ", chains.Select(Describe))}."
                + string.Concat(chains.Where(chain => chain.Gap is not null).Select(chain => $" {chain.GapText}")));
        }

        // Timelines reuse revisions for different writes. A date is unambiguous, unless it must be in a given cluster's past.
        var later = lineage.TakeWhile(it => it != plan.History).Where(it => it.Id.ClusterId == plan.History.Id.ClusterId);
        return plan with
        {
            SharedTo = point is { At: not null, ClusterId: null, Timeline: null } ? null : later.Min(it => it.Marker?.SharedTo),
            HighestRevision = catalog.All.SelectMany(history => history.Bases).Max(name => name.Revision),
        };
    }

    /// <summary>The chains of one cluster or of all, oldest first.</summary>
    public static List<Chain> ListChains(Archive archive, ulong? clusterId, WorkProgress? progress = null) =>
    [
        .. archive.ListHistories().Where(id => (clusterId ?? id.ClusterId) == id.ClusterId)
            .SelectMany(id => Chain.ListAll(archive.Of(id), progress)).OrderBy(it => it.From),
    ];

    public static BackupException NoBackup(Archive archive, ulong? clusterId) => new(
        clusterId is { } id && archive.ListClusters() is { Count: > 0 } others && !others.Contains(id)
            ? $"{archive.Url} has nothing of cluster {id:x16}, only of {string.Join(", ", others.Select(it => $"{it:x16}"))}. "
                + "Name one of those."
            : $"{archive.Url} has no backup. Check the URL: it must be the learners' archive URL, the parent of the cluster-ID folders.");

    private static string Describe(Chain chain) =>
        $"{chain.Window} (cluster {chain.Archive.Id}, from revision {chain.Bases[0].Revision} on)";

    private static RestorePlan? FindByPosition(List<History> lineage, RestorePoint point)
    {
        var slot = point.Backup is { } title ? lineage[0].Bases.First(name => name.Title == title).Slot : point.Slot;
        var target = point.Revision is null && slot is { } exact
            ? RecoveryTarget.Of(exact)
            : new RecoveryTarget { SlotMin = slot ?? Slot.None, Revision = point.Revision };

        // Each cluster counts its own slots.
        return lineage.Where(history => slot is null || history.Id.ClusterId == lineage[0].Id.ClusterId)
            .Where(history => target.FindBases(history.Bases).Count > 0 && target.SlotMin <= history.End)
            .Select(history => new RestorePlan(point, history, [target])).FirstOrDefault();
    }

    private static RestorePlan? FindByDate(
        List<History> lineage, RestorePoint point, DateTimeOffset at, TimeSpan beyondEnd, DateTimeOffset? now)
    {
        var plans = new List<RestorePlan>();
        foreach (var history in lineage.Where(history => history.Bases.Count > 0))
        {
            var index = new DateIndex(history.Archive.ListSteps(), history.Bases[0], history.End, history.LastWrite!.Value, now);
            var (targets, ambiguity) = index.Find(at, beyondEnd);
            if (targets.Where(target => target.FindBases(history.Bases).Count > 0).ToList() is [_, ..] reachable)
            {
                plans.Add(new RestorePlan(point, history, reachable) { Ambiguity = ambiguity });
            }
        }

        var isNamed = point.Timeline is not null || point.Running is not null;
        return plans.Count <= 1 || (isNamed && plans[0].History == lineage[0]) ? plans.FirstOrDefault() : throw new BackupException(
            $"Several histories may have a state {point}. Choose one by cluster ID and timeline: "
            + $"{string.Join(", or ", plans.Select(plan => plan.History.Describe()))}.");
    }
}
