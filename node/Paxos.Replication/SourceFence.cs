using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// How each kind of source is fenced. An etcd gets an alarm CORRUPT, whose member id names the replica and the term. So a late request to
/// clear an old alarm cannot lift a newer fence. A cluster of this store is demoted.
/// </summary>
internal static class SourceFence
{
    public const string Broken = "it was lifted at the source";

    // The low bits of an alarm's member id are those of the term.
    private const ulong TermMask = (1 << 20) - 1;

    public static SourceCall Raise(SourceKind kind, ulong ownId, ReplicaState state) => kind == SourceKind.Etcd
        ? new SetSourceAlarm(AlarmId(ownId, state.Term), IsRaised: true)
        : new CommandSource(new DemoteSource(ownId, state.OwnUrls, state.Term));

    public static SourceCall Lift(SourceKind kind, ulong ownId, long term) => kind == SourceKind.Etcd
        ? new SetSourceAlarm(AlarmId(ownId, term), IsRaised: false)
        : new CommandSource(new ResumeSource(ownId, term));

    /// <summary>The terms in which this cluster has fenced the source.</summary>
    public static IEnumerable<long> FindTerms(SourceProbe source, ulong ownId, ReplicaState own) =>
        source.Replica is { IsReplica: true, Mode: not ClusterMode.Superseded, DemotedTerm: > 0 } it && it.SourceId == ownId
            ? [it.DemotedTerm]
            : source.Alarms.Where(alarm => IsOwn(alarm, ownId)).Select(alarm => (long)(((ulong)own.Term & ~TermMask) | (alarm & TermMask)));

    /// <summary>Whether the source has the fence of this cluster's present term.</summary>
    public static bool Holds(SourceProbe source, ulong ownId, ReplicaState own) => FindTerms(source, ownId, own).Contains(own.Term);

    /// <summary>Whether it also has this cluster's revision.</summary>
    public static bool IsComplete(SourceProbe source, ulong ownId, ReplicaResult own) =>
        Holds(source, ownId, own.State) && source.Revision == own.Revision;

    /// <summary>Whether the source is the successor that has fenced this cluster, and has not accepted writes since.</summary>
    public static bool AwaitsPromotion(SourceProbe source, ulong ownId, ReplicaState own) =>
        source.Replica.IsReplica && source.Replica.SourceId == ownId && source.Replica.DemotedTerm < own.DemotedTerm;

    /// <summary>Whether etcd is corrupt, or fenced by another replica that may be promoted.</summary>
    public static bool HasForeignAlarm(SourceProbe source, ulong ownId) => source.Alarms.Any(alarm => !IsOwn(alarm, ownId));

    /// <summary>Why the source cannot be fenced now; empty if it can.</summary>
    public static string FindObstacle(SourceProbe source, ulong ownId)
    {
        if (source.Kind == SourceKind.OlderPaxos)
        {
            return "the source is older than 0.6.0, and cannot be fenced: upgrade all of its nodes";
        }

        if (source.Replica.IsReplica)
        {
            return $"the source is itself a replica of {source.Replica.Source}: promote it first";
        }

        if (source.Replica.AwaitsPartner)
        {
            return $"{PassingRefusals.SourceAwaits}: see 'paxosctl replica status' there";
        }

        // Before 3.6, clearing one kind of alarm lifts both until a member restarts, and the members then diverge.
        if (source.IsFull)
        {
            return "etcd has the alarm NOSPACE, with which an undo would damage it: free its space, and run 'etcdctl alarm disarm'";
        }

        return HasForeignAlarm(source, ownId)
            ? "the source has the alarm CORRUPT, by damage or by another replica's fence: repair it, or undo that fence"
            : "";
    }

    private static ulong AlarmId(ulong ownId, long term) => (ownId & ~TermMask) | ((ulong)term & TermMask);

    private static bool IsOwn(ulong alarm, ulong ownId) => (alarm & ~TermMask) == (ownId & ~TermMask);
}
