using Paxos.Protocol.Store;

namespace Paxos.Protocol.Replicating;

/// <summary>An administrator's request for a promotion.</summary>
/// <param name="Detaches">Whether a forced promotion is an exercise, which must not supersede the source.</param>
/// <param name="SourceRevision">The stopped source's last revision, as the administrator confirms it; 0 for none.</param>
internal readonly record struct PromotionRequest(bool IsForced, bool Detaches = false, long SourceRevision = 0);

/// <summary>What is known of the source when a promotion is decided.</summary>
/// <param name="Probe">A probe that has just ended; null if the source was not asked.</param>
/// <param name="RunningMembers">The URLs at which etcd still responds.</param>
/// <param name="AgeMilliseconds">The time since the feeder last saw both clusters equal, and during a fence also the fence.</param>
internal sealed record SourceEvidence(ProbeSource? Probe, IReadOnlyList<string> RunningMembers, long AgeMilliseconds);

/// <summary>Decides on promotions (rules Y8 and Y9 in protocol.md). The store checks each command again against its state.</summary>
internal static class PromotionPlans
{
    /// <summary>A stopped etcd cannot be asked. This is enough to stop it, and little to clear its alarm and use it unseen.</summary>
    public const long FenceAgeMillisecondsMax = 180_000;

    public static ReplicaPlan Promote(ReplicaResult known, PromotionRequest request, SourceEvidence source)
    {
        var state = known.State;
        if (!state.IsReplica)
        {
            // A failover has two commands, so a repeated request completes it.
            return state.SourceId == 0 ? ReplicaPlans.NotReplica : new(Command: null) { Supersession = Supersede(known.Revision) };
        }

        if (!state.Rules.IsRestorable)
        {
            return new(null, "the copy is incomplete, so not even --force promotes it: wait for it, or restore from a backup");
        }

        var blocker = FindStageBlocker(state) ?? FindSourceBlocker(known, request, source);
        if (blocker is null)
        {
            return new(new PromoteReplica(state.Term));
        }

        var highest = Math.Max(Math.Max(known.Revision, FailoverTerm.Below(state.Term)), state.Report.SourceRevision);
        var force = new ForcePromotion(highest + ReplicaPlans.Bump);
        return request.IsForced ? new(force, blocker) { Supersession = Supersede(force.Revision) } : new(null, blocker);

        // At a primary this command only raises the term.
        ResumeSource? Supersede(long revision) => IsFailover(state, request, source) && revision > ReplicaPlans.Bump
            ? new ResumeSource(SuccessorId: 0, FailoverTerm.Below(revision))
            : null;
    }

    private static bool IsFailover(ReplicaState state, PromotionRequest request, SourceEvidence source)
    {
        var isAbsent = source.Probe?.Failure is { Condition: not ReplicaCondition.SourceDenied };
        return request is { IsForced: true, Detaches: false } && isAbsent && state.Report.Kind == SourceKind.Paxos;
    }

    private static string? FindStageBlocker(ReplicaState state) => state switch
    {
        { Mode: ClusterMode.Superseded } => "another cluster was promoted in this one's absence: see 'paxosctl replica status'",
        { Fault: not null } => "the replication has stopped: see 'paxosctl replica status'",
        { Stage: ReplicaStage.Fenced } => null,
        { Stage: ReplicaStage.Checking or ReplicaStage.Fencing } =>
            "the fence is not complete: wait for it, or run 'paxosctl replica fence --undo'",
        { Stage: ReplicaStage.Unfencing } => "the fence was undone: see 'paxosctl replica status'",
        { Report.AwaitsPromotion: true } =>
            $"this cluster is fenced by its replica: run 'paxosctl replica fence --undo' at {state.Source}, or use --force if that is lost",
        _ => "the source is not fenced, and may have newer writes: run 'paxosctl replica switchover', or use --force if it is lost",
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
