using Paxos.Backup.Format;
using Paxos.Backup.Storage;

namespace Paxos.Backup.Reading;

/// <summary>Which objects lead to a <see cref="RestorePoint"/>. It is made of listings alone.</summary>
/// <param name="Bases">Those that the point follows, oldest first. The newest one that is whole is used.</param>
/// <param name="HighestRevision">The highest one of any base in the archive. Clients may have seen it, also in another cluster.</param>
public sealed record RestorePlan(RestorePoint Point, Chain Chain, IReadOnlyList<BaseName> Bases, long HighestRevision)
{
    // Even an idle cluster logs something every 20 s, so a shorter silence hides no more than the last upload does.
    private static readonly TimeSpan Silence = TimeSpan.FromMinutes(1);

    /// <summary>Sentences about what the state may lack.</summary>
    public IEnumerable<string> Warnings =>
        Point.At > Chain.To ? [$"The archive has nothing after {Moment.FormatNext(Chain.To)}: later writes, if any, are missing."]
        : IsNewest && Chain.Gap is not null ? [$"{Chain.GapText} That has no backup yet, so later writes are missing."]
        : [];

    public bool IsNewest => Point is { At: null, Revision: null, Slot: null };

    /// <exception cref="BackupException">The archive has no such state, or more than one.</exception>
    public static RestorePlan Make(Archive archive, RestorePoint point)
    {
        var all = ListChains(archive, clusterId: null);
        var chains = all.FindAll(chain => (point.ClusterId ?? chain.Archive.ClusterId) == chain.Archive.ClusterId);
        if (chains.Count == 0)
        {
            throw NoBackup(archive, point.ClusterId);
        }

        if (point.Backup is { } title)
        {
            var named = chains.Find(chain => chain.Bases.Any(name => name.Title == title))
                ?? throw new BackupException($"{archive.Url} has no backup '{title}'. 'paxosctl backup list' shows their names.");
            point = new() { ClusterId = named.Archive.ClusterId, Slot = named.Bases.First(name => name.Title == title).Slot };
        }

        var plans = chains.Select(chain => new RestorePlan(point, chain, FindBases(chain, point), all.Max(it => it.Bases[^1].Revision)))
            .Where(plan => plan.Bases.Count > 0 && (point.ClusterId ?? plan.Chain.Archive.ClusterId) == plan.Chain.Archive.ClusterId)
            .GroupBy(plan => plan.Chain.Archive.ClusterId, (_, same) => same.Last()).ToList();
        return Choose(plans, point) ?? throw new BackupException(
            $"{archive.Url} has no state {point}. Choose a moment {string.Join(", or ", chains.Select(Describe))}."
            + string.Concat(chains.Where(chain => chain.Gap is not null).Select(chain => $" {chain.GapText}")));
    }

    /// <summary>The chains of one cluster or of all, oldest first.</summary>
    public static List<Chain> ListChains(Archive archive, ulong? clusterId) =>
    [
        .. archive.ListClusters().Where(id => (clusterId ?? id) == id).SelectMany(id => Chain.ListAll(archive.Of(id)))
            .OrderBy(it => it.From),
    ];

    public static BackupException NoBackup(Archive archive, ulong? clusterId) => new(
        clusterId is { } id && archive.ListClusters() is { Count: > 0 } others && !others.Contains(id)
            ? $"{archive.Url} has nothing of cluster {id:x16}, only of {string.Join(", ", others.Select(it => $"{it:x16}"))}. "
                + "Name one of those."
            : $"{archive.Url} has no backup. Check the URL: it is the one that the learners have, above the folders cluster-ID.");

    private static string Describe(Chain chain) =>
        $"{chain.Window} (cluster {chain.Archive.ClusterId:x16}, from revision {chain.Bases[0].Revision} on)";

    private static RestorePlan? Choose(List<RestorePlan> plans, RestorePoint point)
    {
        if (point is { At: null, Revision: null, Slot: null })
        {
            return plans.MaxBy(plan => plan.Chain.To);
        }

        // A cluster that was restored has ended, and its successor may have begun within the minute after.
        var certain = plans.FindAll(plan => !(point.At > plan.Chain.To));
        return (certain.Count > 0 ? certain : plans) switch
        {
            [] => null,
            [var only] => only,
            var several => throw new BackupException(
                $"Several clusters may have a state {point}. Name one by its id: "
                + $"{string.Join(", or ", several.Select(it => Describe(it.Chain)))}."),
        };
    }

    private static List<BaseName> FindBases(Chain chain, RestorePoint point) => point switch
    {
        { Slot: { } slot } => [.. chain.Bases.Where(name => name.Slot <= slot && slot <= chain.End)],
        { At: { } at } => [.. chain.Bases.Where(name => name.Date <= at && at <= chain.To + Silence)],

        // A base of that very revision may have later leases and users, so it comes last.
        { Revision: { } revision } when chain.Bases[0].Revision == revision => [chain.Bases[0]],
        { Revision: { } revision } => [.. chain.Bases.Where(name => name.Revision < revision)],
        _ => [.. chain.Bases],
    };
}
