using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Replication;

/// <summary>
/// The four rules by which two clusters of this store decide who writes; see pair.md and lineage.pml. The cluster that calls applies them
/// to both, so it does not matter which one can call.
/// </summary>
internal static class PairRules
{
    /// <summary>
    /// The next command for a primary that has met another cluster; null if there is none. The other's state must have been read after the
    /// primary's. The command is void if that has changed since, so a message from before a restart ends no wait.
    /// </summary>
    /// <param name="date">Unix time in milliseconds.</param>
    public static ReplicaOperation? Decide(SourceProbe primary, SourceProbe other, long date)
    {
        var state = primary.Replica;
        if (primary.Kind != SourceKind.Paxos || state.IsReplica || state.IsRetired)
        {
            return null;
        }

        // Rule 2. A superseded cluster has lost, whatever its last term was.
        var hasLost = other.Replica.Mode == ClusterMode.Superseded;
        if (!hasLost && other.Replica.History.Last?.Outranks(FindTerm(primary, date)) == true)
        {
            return state.History.Last is null ? Record(primary, other, date) : Demote(state, other, date);
        }

        if (!Follows(other.Replica, primary.ClusterId))
        {
            return null;
        }

        if (hasLost && NamesPartner(primary) && state.History.Last is not null && other.Revision + 2 > primary.Revision)
        {
            return new RaiseRevision(state.Sequence, RevisionJump.Above(other.Revision, date), date);
        }

        // Rule 1.
        if (!hasLost && NeedsRecord(primary, other) && FindRefusal(primary, other) is null)
        {
            return Record(primary, other, date);
        }

        // Rule 3.
        return state.AwaitsPartner && IsRecorded(state, other.ClusterId) ? new SetPartnerWait(state.Sequence, Waits: false) : null;
    }

    /// <summary>Rule 1: why a cluster may not replicate a source; null if it may.</summary>
    public static string? FindRefusal(SourceProbe source, SourceProbe standby) => source.Replica switch
    {
        { IsReplica: true } it when it.SourceId != standby.ClusterId =>
            $"{source.Urls} is itself a replica, and only a primary can have a standby: set replica-of to the primary",
        { IsReplica: true } => null,
        { IsRetired: true } => $"{source.Urls} was retired for etcd, and gets no more changes: set replica-of to that etcd",
        var it when !HoldsTerm(it) && (it.AwaitsPartner || (it.IsDetached && !NamesPartner(source))) =>
            $"{source.Urls} is no primary: see 'paxosctl replica status' there",
        { Partner: { } partner } when partner.ClusterId != standby.ClusterId && !TakesPlace(standby, partner) =>
            $"{source.Urls} has cluster {partner.ClusterId:x16} ({partner}) as its standby, and can have only one: to replace "
            + $"that, stop it, and run 'paxosctl replica forget' at {source.Urls}",
        _ => null,
    };

    /// <summary>Rule 1: whether a cluster may take keys from a source now.</summary>
    public static bool MayCopy(SourceProbe source, ulong standbyId) =>
        !NamesPartner(source) || source.Replica.IsReplica || source.Replica.Partner?.ClusterId == standbyId;

    /// <summary>Rule 3: whether a primary waits after all its nodes were down.</summary>
    /// <param name="setting">That of <c>replica-of</c>. A record of version 0.8 may be outdated, and counts only beside it.</param>
    public static bool IsPaired(ReplicaState state, string setting) => !state.IsReplica && (state.Partner is not null
        || (setting.Length > 0 && state.Standbys.Any(it => it.ClusterId != 0 && (it.Url.Length > 0 || !NamesFormerEtcd(state, setting)))));

    /// <summary>
    /// Rule 3 without a record, which a failover at the cluster version 0.8 does not leave: whether a primary calls <c>replica-of</c> once
    /// before it writes after all its nodes were down.
    /// </summary>
    public static bool MustAskFirst(ReplicaState state, string setting) =>
        setting.Length > 0 && state is { IsReplica: false, History.Last: not null } && !NamesFormerEtcd(state, setting);

    /// <summary>Rule 4: whether a primary with <c>replica-of</c> must stop.</summary>
    /// <param name="reached">The clusters that respond at the URLs of the setting.</param>
    public static bool MustYield(ReplicaResult own, IEnumerable<SourceProbe> reached) =>
        own.Version >= ClusterVersion.NamedPartner && !HoldsTerm(own.State) && (own.State.IsDetached || reached.Any(IsWriting));

    /// <summary>Whether it is a primary of this store that accepts writes.</summary>
    public static bool IsWriting(SourceProbe other) => other is { Kind: SourceKind.Paxos, Replica.Rules.AcceptsWrites: true };

    public static bool Follows(ReplicaState other, ulong primaryId) => other.IsReplica && other.SourceId == primaryId;

    public static bool NamesPartner(SourceProbe cluster) => cluster.Version >= ClusterVersion.NamedPartner;

    /// <summary>Whether a record of the partner lacks something that the other cluster has told.</summary>
    public static bool IsOutdated(Partner? record, SourceProbe other) =>
        record?.ClusterId != other.ClusterId || (record.Name.Length == 0 && other.Name.Length > 0);

    // The setting is often left as it was after a migration. Any other URL may be a standby's.
    private static bool NamesFormerEtcd(ReplicaState state, string setting) => state is { SourceId: not 0, Report.Kind: SourceKind.Etcd }
        && !EtcdMembers.Split(setting).Except(EtcdMembers.Split(state.Source)).Any();

    // If both stopped for each other, a restored copy at the standby's address would stop the production.
    private static bool HoldsTerm(ReplicaState state) => !state.IsDetached && (state.History.Last is not null || state.SourceId != 0);

    // Only a cluster that has no copy yet, or two of one name would take turns.
    private static bool TakesPlace(SourceProbe standby, Partner partner) => standby.IsNew && standby.Name == partner.Name;

    private static bool IsRecorded(ReplicaState state, ulong id) =>
        state.Partner is { } partner ? partner.ClusterId == id : state.Standbys.Any(it => it.ClusterId == id);

    // At the cluster version 0.8, a blank store records nothing.
    private static bool NeedsRecord(SourceProbe primary, SourceProbe standby) => NamesPartner(primary)
        ? IsOutdated(primary.Replica.Partner, standby)
        : !IsRecorded(primary.Replica, standby.ClusterId) && primary.Revision > KeyValueStore.FirstRevision;

    // A cluster that has recorded no term is in the first one of its own lineage.
    private static Promotion FindTerm(SourceProbe primary, long date) => primary.Replica.History.Last
        ?? new(PromotionKind.Start, primary.ClusterId, date)
        {
            Lineage = primary.ClusterId,
            Term = 1,
            PreviousRevision = primary.Revision,
            FirstRevision = primary.Revision + 1,
        };

    private static ReplicaOperation Record(SourceProbe primary, SourceProbe other, long date)
    {
        var (state, term) = (primary.Replica, FindTerm(primary, date));
        return NamesPartner(primary)
            ? new SetPartner(state.Sequence, new(other.Name, other.ClusterId), state.History.Last is null ? term : null)
            : new RecordStandby(term, new(Url: "", other.ClusterId));
    }

    private static DemoteSource Demote(ReplicaState old, SourceProbe successor, long date)
    {
        var (ended, history) = (old.History.Last!, successor.Replica.History);
        var next = history.Entries.First(it => it.Outranks(ended));
        return new(successor.ClusterId, successor.Urls, Math.Max(old.Term + 1, successor.Replica.Term))
        {
            IsFailover = true,
            Supersession = new(ended.Term, history.Last!.Term, next.ClusterId, next.Date, date),
            SharedRevision = old.History.FindSharedRevision(history),
        };
    }
}
