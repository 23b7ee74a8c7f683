using Paxos.Consensus.Log;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Backup.Format;

/// <summary>What a log entry shows its cluster as. The numbers are in object names. A higher one explains a refusal better.</summary>
internal enum PairRole
{
    /// <summary>The uploader has not seen the state at this slot, so only a replay can tell.</summary>
    Unknown = 0,

    /// <summary>A replica that may lack changes of its source.</summary>
    Behind = 1,

    /// <summary>A replica that has all of its source's changes of a moment ago.</summary>
    Current = 2,

    /// <summary>A primary that has never had a partner.</summary>
    Alone = 3,

    Primary = 4,
    Copying = 5,
    Waiting = 6,
    Exercise = 7,
    Superseded = 8,

    /// <summary>Unlike a superseded cluster, it was certainly the primary until this entry.</summary>
    Retired = 9,
}

/// <summary>
/// A log entry at which the cluster's role has changed, or from which on a learner has watched it. The marks of a history say for which
/// times it answers, without a replay. All dates are those of its own log.
/// </summary>
/// <param name="Since">The last time of which the cluster had all writes, as far as this entry and the one before it tell.</param>
internal sealed record RoleMark(Slot Slot, PairRole Role, DateTimeOffset Date, DateTimeOffset Since)
{
    /// <summary>Twice the time in which a replica without lag probes its source and logs the result.</summary>
    public static readonly TimeSpan LagMax = TimeSpan.FromSeconds(3);

    /// <summary>The store's revision. A lag has the one at which it began, and a supersession the last shared one; 0 if unknown.</summary>
    public long Revision { get; init; }

    /// <summary>See <see cref="ReplicaState.Sequence"/>.</summary>
    public long Sequence { get; init; }

    /// <summary>That of the last promotion; 0 if there was none.</summary>
    public long Term { get; init; }

    /// <summary>The cluster that this one follows, or last followed.</summary>
    public ulong SourceId { get; init; }

    public bool IsPrimary => Role is PairRole.Alone or PairRole.Primary;

    public bool IsWitness => IsPrimary || Role == PairRole.Current;

    public static RoleMark Unknown(Slot slot, DateTimeOffset date) => new(slot, PairRole.Unknown, date, date);

    /// <summary>Describes one entry by the state after it.</summary>
    public static RoleMark Of(Slot slot, DateTimeOffset date, ReplicaState state, long revision)
    {
        var currentAt = FindCurrentAt(state);
        var role = state.Mode switch
        {
            _ when state.IsRetired => PairRole.Retired,
            _ when state.IsDetached => PairRole.Exercise,
            ClusterMode.Primary => HasHadPartner(state) ? PairRole.Primary : PairRole.Alone,
            ClusterMode.AwaitingPartner => PairRole.Waiting,
            ClusterMode.Superseded => PairRole.Superseded,
            ClusterMode.Copying => PairRole.Copying,
            _ => date - currentAt <= LagMax ? PairRole.Current : PairRole.Behind,
        };

        // Version 0.8 has logged no shared revision, only the successor's date. That clock may widen a refusal, and never narrows one.
        // The successor may have written within the millisecond of its promotion.
        var since = role != PairRole.Superseded ? currentAt
            : state is { SharedRevision: null, Supersession: { } ended } ? NameFields.ToDate((ulong)(ended.From - 1))
            : null;
        return new(slot, role, date, since < date ? since.Value : date)
        {
            Revision = role switch
            {
                PairRole.Superseded => state.SharedRevision ?? 0,
                PairRole.Behind when currentAt is not null => 0,
                _ => revision,
            },
            Sequence = state.Sequence,
            Term = state.History.Last?.Term ?? 0,
            SourceId = state.SourceId,
        };
    }

    /// <summary>When a replica last had all of its source's writes; null if it cannot lag, or has not reported yet.</summary>
    public static DateTimeOffset? FindCurrentAt(ReplicaState replica) =>
        replica.IsReplica && replica.Report.CurrentAt > 0 ? NameFields.ToDate((ulong)replica.Report.CurrentAt) : null;

    /// <summary>The marks that the next entry adds to this one.</summary>
    public IEnumerable<RoleMark> ListChanges(RoleMark next)
    {
        // A replica that was down has no entry that shows it behind.
        var beginsLag = Role == PairRole.Current && (next.Role == PairRole.Behind || next.Date - Since > LagMax);
        if (beginsLag)
        {
            yield return next with { Role = PairRole.Behind, Since = Since, Revision = Revision };
        }

        var isReplica = next.Role is PairRole.Behind or PairRole.Current or PairRole.Copying or PairRole.Superseded;
        if (next.Role != (beginsLag ? PairRole.Behind : Role) || (!isReplica && next.Sequence != Sequence))
        {
            yield return next with { Since = Since < next.Since ? Since : next.Since };
        }
    }

    public static RoleMark? Parse(string name) =>
        NameFields.Parse(name) is [var slot, var role and <= (ulong)PairRole.Retired, var at, var from, .. { Length: 4 } facts]
        && (NameFields.ToDate(at), NameFields.ToDate(from)) is ({ } date, { } since)
            ? NameFields.IfNamed(
                new RoleMark(new(slot), (PairRole)role, date, since)
                {
                    Revision = (long)facts[0],
                    Sequence = (long)facts[1],
                    Term = (long)facts[2],
                    SourceId = facts[3],
                },
                name)
            : null;

    public override string ToString() => NameFields.Format(
        Slot, (ulong)Role, NameFields.Of(Date), NameFields.Of(Since), (ulong)Revision, (ulong)Sequence, (ulong)Term, SourceId);

    // An etcd as the source is no partner: it never takes this cluster's place.
    private static bool HasHadPartner(ReplicaState state) => state is not { Partner: null, Standbys: [], Report.Kind: SourceKind.Etcd }
        || state.History.Entries.Any(it => it.Kind == PromotionKind.Start);
}
