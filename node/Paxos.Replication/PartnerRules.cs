using Paxos.Primitives.Modes;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Replication;

/// <summary>
/// Decides whether a primary may write, by what its partners say (rules Y9 and Y12 in protocol.md, and lineage.pml). A partner is a cluster
/// of this store that <c>replica-of</c> names.
/// </summary>
internal static class PartnerRules
{
    /// <summary>Whether a cluster with the setting must ask before its first write. One that has only come from an etcd need not.</summary>
    public static bool MustAsk(ReplicaResult own) => own is { IsBlank: false, State.Rules.AcceptsWrites: true }
        && own.State is not { SourceId: not 0, Report.Kind: SourceKind.Etcd, Standbys: [] };

    public static IEnumerable<SourceProbe> ListHeard(IEnumerable<ProbeSource> probes) =>
        probes.Where(probe => probe.Failure is null).Select(probe => probe.Result);

    /// <summary>The command by which this primary stops for another cluster; null if it need not.</summary>
    /// <param name="isStarting">Whether it has not written since all of its nodes were down.</param>
    public static DemoteSource? FindDemotion(ReplicaResult own, ulong ownId, SourceProbe other, bool isStarting, long date)
    {
        if (own.State.History.Last is not { } mine || other.Replica.History.Last is not { } theirs || mine.Lineage != theirs.Lineage)
        {
            return FailoverMark.Find(own, ownId, other.Replica) is { } mark
                ? new(other.ClusterId, other.Urls, mark) { IsFailover = true }
                : null;
        }

        // Applications find a primary that runs, so a cluster that starts does not stop it, whatever its term. It gives way.
        var isSuperseded = theirs.Outranks(mine)
            ? !other.Replica.AwaitsPartner && !HasYielded(other.Replica, ownId, mine.Term)
            : isStarting && other.Replica.Rules.AcceptsWrites;
        return isSuperseded ? Demote(own.State, other.Replica, other.ClusterId, other.Urls, date) : null;
    }

    /// <summary>The command by which this primary stops one of an older term; null if the other is none.</summary>
    public static DemoteSource? FindDemotionOf(SourceProbe other, ReplicaState own, ulong ownId, long date) =>
        other.Replica is { Rules.AcceptsWrites: true, History.Last: { } theirs } && own.History.Last?.Outranks(theirs) == true
            ? Demote(other.Replica, own, ownId, urls: "", date)
            : null;

    /// <summary>A partner with a higher term that has just started too. It goes on if this cluster waits.</summary>
    public static SourceProbe? FindWaitingSuccessor(ReplicaState own, IEnumerable<ProbeSource> probes) => ListHeard(probes)
        .FirstOrDefault(it => it.Replica.AwaitsPartner && own.History.Last is { } mine && it.Replica.History.Last?.Outranks(mine) == true);

    /// <summary>The failed probe of a URL at which a standby of this term may have been promoted; null if there is none.</summary>
    public static ProbeSource? FindSilentStandby(ReplicaState own, IReadOnlyList<ProbeSource> probes)
    {
        var byCluster = probes.ToLookup(probe => FindClusterAt(probe.Target.Urls, own));
        var heard = ListHeard(probes).Select(it => it.ClusterId);
        foreach (var standby in own.Standbys.Select(it => it.ClusterId).Except(heard.Append(0UL)))
        {
            // A standby that has only called may be at any URL that never responded. One whose URL responds has been replaced.
            var candidates = byCluster.Contains(standby) ? byCluster[standby] : byCluster[null].Where(IsSilent);
            if (candidates.All(IsSilent) && candidates.FirstOrDefault() is { } silent)
            {
                return silent;
            }
        }

        return null;

        static bool IsSilent(ProbeSource probe) => probe.Failure is { Condition: not ReplicaCondition.SourceIsSelf };
    }

    /// <summary>The commands that record which of the URLs are those of standbys.</summary>
    public static IEnumerable<RecordStandby> ListNewRecords(ReplicaState own, ulong ownId, IEnumerable<ProbeSource> probes) =>
        from other in ListHeard(probes)
        let standby = new KnownStandby(other.Urls, IsStandbyOf(ownId, other.Replica) ? other.ClusterId : 0)
        where own is { History.Last: not null, Standbys.Count: > 0 } && !own.Standbys.Contains(standby)

        // One that copies again has forgotten its source for a moment.
        where other.Replica is not { IsCopying: true, SourceId: 0 }
        select new RecordStandby(own.History.Last!, standby);

    /// <summary>The command by which a standby makes itself known to its primary; null if it is known, or the source is none.</summary>
    public static RecordStandby? FindIntroduction(ReplicaState own, ulong ownId, SourceProbe source, long date)
    {
        // A blank store must stay blank, so that it can be restored.
        if (source is not { Learners.Count: > 0, Replica.IsReplica: false, Revision: > KeyValueStore.FirstRevision }
            || source.Replica.Standbys.Contains(new(Url: "", ownId)))
        {
            return null;
        }

        // A source without a history may have been promoted at the initial cluster version, so it continues this cluster's.
        var first = new Promotion(PromotionKind.Start, source.ClusterId, date)
        {
            Lineage = own.History.Last?.Lineage ?? source.ClusterId,
            Term = (own.History.Last?.Term ?? 0) + 1,
            PreviousRevision = source.Revision,
            FirstRevision = source.Revision + 1,
        };
        return new(source.Replica.History.Last ?? first, new(Url: "", ownId));
    }

    public static bool IsStandbyOf(ulong ownId, ReplicaState other) => other.IsReplica && other.SourceId == ownId;

    // If the other cluster has seen a later term here, this cluster's disks have gone back since.
    private static bool HasYielded(ReplicaState other, ulong ownId, long ownTerm) =>
        other.Mode == ClusterMode.Superseded && other.SourceId == ownId && !(other.Supersession?.KnownTerm > ownTerm);

    private static ulong? FindClusterAt(string url, ReplicaState own) => own.Standbys.FirstOrDefault(it => it.Url == url) switch
    {
        { Url: not null } known => known.ClusterId,
        _ => EtcdMembers.Split(own.Source).Contains(url) ? own.SourceId : null,
    };

    private static DemoteSource Demote(ReplicaState old, ReplicaState successor, ulong successorId, string urls, long date)
    {
        var ended = old.History.Last!;
        var next = successor.History.Entries.FirstOrDefault(it => it.Outranks(ended));
        return new(successorId, urls, Math.Max(old.Term + 1, successor.Term))
        {
            IsFailover = true,
            Supersession = new(ended.Term, successor.History.Last!.Term, next?.ClusterId ?? successorId, (next ?? ended).Date, date),
        };
    }
}
