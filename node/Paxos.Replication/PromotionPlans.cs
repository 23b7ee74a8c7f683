using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>An administrator's request for a promotion.</summary>
/// <param name="Kind">What a forced promotion is meant to be; null if the administrator has not said it.</param>
/// <param name="SourceRevision">The stopped source's last revision, as the administrator confirms it; 0 for none.</param>
public readonly record struct PromotionRequest(bool IsForced, PromotionKind? Kind = null, long SourceRevision = 0);

/// <summary>What is known of the source when a promotion is decided.</summary>
/// <param name="Probe">A probe that has just ended; null if the source was not asked.</param>
/// <param name="RunningMembers">The URLs at which etcd still responds.</param>
/// <param name="AgeMilliseconds">The time since the feeder last saw both clusters equal, and during a fence also the fence.</param>
public sealed record SourceEvidence(ProbeSource? Probe, IReadOnlyList<string> RunningMembers, long AgeMilliseconds)
{
    /// <summary>For how long the source is known not to have responded.</summary>
    public long SilenceMilliseconds { get; init; }

    public ulong OwnId { get; init; }

    /// <summary>Unix time in milliseconds.</summary>
    public long Date { get; init; }

    /// <summary>A refusal is a response too.</summary>
    public bool IsAbsent => Probe?.Failure is { Condition: not ReplicaCondition.SourceDenied };
}

/// <summary>Decides on promotions (rules Y8 and Y9 in protocol.md). The store checks each command again against its state.</summary>
public static class PromotionPlans
{
    /// <summary>A stopped etcd cannot be asked. This is enough to stop it, and little to clear its alarm and use it unseen.</summary>
    public const long FenceAgeMillisecondsMax = 180_000;

    /// <summary>The silence after which force alone means a failover.</summary>
    public const long SilenceMillisecondsMin = 15_000;

    public static ReplicaPlan Promote(ReplicaResult known, PromotionRequest request, SourceEvidence source)
    {
        var state = known.State;
        if (state.Rules.AcceptsWrites && !(state.IsDetached && request is { IsForced: true, Kind: PromotionKind.Failover }))
        {
            return state.History.Last?.Kind is null or PromotionKind.Start && state.SourceId == 0 ? ReplicaPlans.NotReplica : new(null);
        }

        if (!state.Rules.IsRestorable)
        {
            return new(null, "the copy is incomplete, so not even --force promotes it: wait for it, or restore from a backup");
        }

        var blocker = FindStageBlocker(state) ?? FindSourceBlocker(known, request, source);
        if (blocker is null)
        {
            return new(new PromoteReplica(state.Term) { Promotion = Draft(PromotionKind.Switchover, source) });
        }

        var kind = request.Kind ?? (source.IsAbsent ? PromotionKind.Failover : PromotionKind.Detachment);
        if (!request.IsForced || (state.AwaitsPartner && request.Kind is null && kind != PromotionKind.Failover))
        {
            return new(null, blocker);
        }

        var seen = source.Probe is { Failure: null } probe ? probe.Result.Revision : 0;
        var highest = new[] { known.Revision, FailoverMark.Of(state.Term), state.Report.SourceRevision, seen }.Max();
        var revision = Math.Max(RevisionJump.Above(highest, source.Date), FailoverMark.FindRevisionMin(state, highest));
        var force = new ForcePromotion(revision) { Promotion = Draft(kind, source) };
        return new(force, blocker)
        {
            IsFailover = kind == PromotionKind.Failover,
            IsEarly = request.Kind is null && source.IsAbsent && state.IsReplica && source.SilenceMilliseconds < SilenceMillisecondsMin,
            Mark = (kind, state.Report.Kind) is (PromotionKind.Failover, SourceKind.Paxos)
                ? FailoverMark.CreateCommand(force.Revision)
                : null,
        };
    }

    private static Promotion? Draft(PromotionKind kind, SourceEvidence source)
    {
        var knownTerm = source.Probe is { Failure: null } probe ? probe.Result.Replica.History.Last?.Term : null;
        return source.OwnId == 0 ? null : new(kind, source.OwnId, source.Date) { Term = knownTerm ?? 0 };
    }

    private static string? FindStageBlocker(ReplicaState state) => state switch
    {
        { Mode: ClusterMode.Superseded } => "another cluster was promoted in this one's absence: see 'paxosctl replica status'",
        { Mode: ClusterMode.Detached } => "this cluster was detached for an exercise, and lacks its source's writes since",
        { Mode: ClusterMode.AwaitingPartner } => "its standby may have been promoted: see 'paxosctl replica status'",
        { Fault: not null } => "the replication has stopped: see 'paxosctl replica status'",
        { Stage: ReplicaStage.Fenced } => null,
        { Stage: ReplicaStage.Checking or ReplicaStage.Fencing } =>
            "the fence is not complete: wait for it, or run 'paxosctl replica fence --undo'",
        { Stage: ReplicaStage.Unfencing } => "the fence was undone: see 'paxosctl replica status'",
        { Report.AwaitsPromotion: true } =>
            $"this cluster is fenced by its replica: run 'paxosctl replica fence --undo' at {state.Source}, "
            + "or use --force --failover if that is lost",
        _ => "the source is not fenced, and may have newer writes: run 'paxosctl replica switchover', "
            + "or use --force --failover if it is lost",
    };

    private static string? FindSourceBlocker(ReplicaResult known, PromotionRequest request, SourceEvidence source)
    {
        var seen = source.Probe is { Failure: null } ? source.Probe.Result : null;
        if (seen is not null && !SourceFence.IsComplete(seen, source.Probe!.Target.OwnId, known))
        {
            return ReplicaPlans.FenceIsGone;
        }

        if (source.RunningMembers.Count > 0 || seen?.Kind == SourceKind.Etcd)
        {
            var urls = string.Join(',', source.RunningMembers.DefaultIfEmpty(seen?.Urls));
            return $"etcd still responds at {urls}, and would keep renewing leases: stop all of its members";
        }

        if (request.SourceRevision != 0 && request.SourceRevision != known.Revision)
        {
            return $"the source's last revision is given as {request.SourceRevision}, and the replica has revision {known.Revision}: "
                + "start the source, and switch again";
        }

        var isOld = seen is null && request.SourceRevision == 0 && source.AgeMilliseconds > FenceAgeMillisecondsMax;
        return isOld ? FenceHealth.DescribeOldFence(source.AgeMilliseconds) : null;
    }
}
