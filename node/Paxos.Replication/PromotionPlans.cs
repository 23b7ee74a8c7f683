using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>An administrator's request for a promotion.</summary>
/// <param name="SourceRevision">The stopped source's last revision, as the administrator confirms it; 0 for none.</param>
public readonly record struct PromotionRequest(bool IsForced, long SourceRevision = 0);

/// <summary>What is known of the source when a promotion is decided.</summary>
/// <param name="Probe">A probe that has just ended; null if the source was not asked.</param>
/// <param name="RunningMembers">The URLs at which etcd still responds.</param>
/// <param name="AgeMilliseconds">The time since the feeder last saw both clusters equal, and during a fence also the fence.</param>
public sealed record SourceEvidence(ProbeSource? Probe, IReadOnlyList<string> RunningMembers, long AgeMilliseconds)
{
    public ulong OwnId { get; init; }

    /// <summary>Whether the node has <c>replica-of</c>.</summary>
    public bool HasSetting { get; init; }

    /// <summary>Unix time in milliseconds.</summary>
    public long Date { get; init; }

    internal SourceProbe? Seen => Probe is { Failure: null } ? Probe.Result : null;
}

/// <summary>Decides on promotions (rules Y8 and Y9 in protocol.md). The store checks each command again against its state.</summary>
public static class PromotionPlans
{
    /// <summary>A stopped etcd cannot be asked. This is enough to stop it, and little to clear its alarm and use it unseen.</summary>
    public const long FenceAgeMillisecondsMax = 180_000;

    public static ReplicaPlan Promote(ReplicaResult known, PromotionRequest request, SourceEvidence source)
    {
        var state = known.State;
        if (state.Rules.AcceptsWrites)
        {
            return state.History.Last?.Kind is null or PromotionKind.Start && state.SourceId == 0 ? ReplicaPlans.NotReplica : new(null);
        }

        if (state.IsRetired)
        {
            return RetirementPlans.Refusal;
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

        if ((request.IsForced ? FindRival(state, source) : blocker) is { } refusal)
        {
            return new(null, refusal);
        }

        var highest = new[] { known.Revision, state.Report.SourceRevision, source.Seen?.Revision ?? 0 }.Max();
        var revision = RevisionJump.Above(highest, source.Date);
        return new(new ForcePromotion(revision) { Promotion = Draft(PromotionKind.Failover, source) }, blocker);
    }

    /// <summary>Plans <c>replica forget</c>. It begins a term, so that a partner that was promoted unseen loses when it returns.</summary>
    /// <param name="partnerId">The only partner to forget; 0 for any.</param>
    public static ReplicaPlan Forget(ReplicaResult known, ulong partnerId, SourceEvidence source) => known.State switch
    {
        { IsReplica: true } => new(null, "this cluster is not the primary: run the command at the primary"),
        { Partner: null, Standbys: [] } => new(Command: null),
        var it when partnerId != 0 && it.Partner?.ClusterId != partnerId => new(Command: null),
        _ when known.Version < ClusterVersion.NamedPartner => ReplicaPlans.NeedsUpgrade,
        { AwaitsPartner: true } it when FindRival(it, source) is { } rival => new(null, rival),
        var it => new(new SetPartner(it.Sequence, Partner: null, it.History.Promote(Draft(PromotionKind.Start, source), 0, 0).Last)),
    };

    // Rule 4 of the pair. A refused login is a response too. An etcd is never told of a promotion, so its owner must stop it anyway.
    private static string? FindRival(ReplicaState state, SourceEvidence source)
    {
        if (state is { IsReplica: true, Report.Kind: SourceKind.Etcd })
        {
            return null;
        }

        if (state is { Mode: ClusterMode.Superseded, Source: "" } && !source.HasSetting)
        {
            return $"cluster {state.SourceId:x16} has replaced this one, which cannot ask whether that still runs: give this cluster "
                + "replica-of with the other's URLs";
        }

        if (source.Probe?.Failure is { NeedsLogin: true } failure)
        {
            return $"the other cluster responds, and may be a primary ({failure.Detail}): see 'paxosctl replica status' at both for the "
                + "login that is missing. To give up its writes, first stop all of its nodes";
        }

        var finding = source.Seen switch
        {
            { } it when PairRules.IsWriting(it) => $"{it.Urls} is a primary, and responds",
            { } it when state.IsReplica && !PairRules.Follows(it.Replica, source.OwnId) => $"{it.Urls} responds",
            _ => null,
        };
        var switchover = state.Mode == ClusterMode.Standby ? "run" : "make this one its standby by 'paxosctl replica reinit', and then run";
        return finding is null
            ? null
            : $"{finding}: to swap roles, {switchover} 'paxosctl replica switchover'. To give up its writes, first stop all of its nodes";
    }

    private static Promotion Draft(PromotionKind kind, SourceEvidence source) =>
        new(kind, source.OwnId, source.Date) { Term = source.Seen?.Replica.History.Last?.Term ?? 0 };

    private static string? FindStageBlocker(ReplicaState state) => state switch
    {
        { Mode: ClusterMode.Superseded } => "another cluster was promoted in this one's absence: see 'paxosctl replica status'",
        { Mode: ClusterMode.AwaitingPartner } => "another cluster may be the primary: see 'paxosctl replica status'",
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
        var seen = source.Seen;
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
