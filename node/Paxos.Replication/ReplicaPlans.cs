using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Replication;

/// <summary>What an administrator's request does.</summary>
/// <param name="Command">Null if the request is refused, or was carried out before.</param>
/// <param name="Blocker">Why it is refused, or what a forced promotion overrides; otherwise empty.</param>
public sealed record ReplicaPlan(ReplicaOperation? Command, string Blocker = "")
{
    /// <summary>Whether the request is refused.</summary>
    public bool IsRefused => Command is null && Blocker.Length > 0;

    /// <summary>Whether the fence must be undone before the refusal, because the feeder may never see what this node has seen.</summary>
    public bool EndsFence => IsRefused && Blocker == ReplicaPlans.FenceIsGone;
}

/// <summary>Decides on fences and new copies. The store checks each command again against its state.</summary>
public static class ReplicaPlans
{
    /// <summary>What a forced promotion adds to the revision if the clock gives no higher one.</summary>
    public const long Bump = RevisionJump.Fixed;

    internal const string FenceIsGone = "the fence was lifted at the source: wait until the replica is Streaming, and switch again";

    internal static readonly ReplicaPlan NotReplica = new(null, "this cluster is not a replica: run the command at the replica");

    internal static readonly ReplicaPlan NeedsUpgrade = new(null, "this command needs the cluster version 0.9: upgrade all nodes first");

    private static readonly ReplicaPlan Done = new(Command: null);

    /// <summary>Plans a fence.</summary>
    /// <param name="source">A fresh probe; null to rely on the feeder's report.</param>
    public static ReplicaPlan Fence(ReplicaResult known, ReplicaHealth health, SourceProbe? source, ulong ownId, string ownUrls)
    {
        var obstacle = source is null ? known.State.Report.FenceObstacle : SourceFence.FindObstacle(source, ownId);
        return known.State switch
        {
            { IsReplica: false } => NotReplica,
            { Stage: ReplicaStage.Checking } or { HoldsFence: true } => Done,
            _ when !health.IsHealthy => new(null, health.Sentence),
            { Stage: not ReplicaStage.Streaming } => new(null, $"the replica is still {health.Sentence}; repeat the command afterwards"),
            _ when known.HasAlarm => new(null, "the replica has an alarm, and would refuse writes: see 'paxosctl alarm list'"),
            _ => obstacle.Length > 0 ? new(null, obstacle) : new(new RequestFence(ownUrls)),
        };
    }

    /// <summary>Plans to undo a fence.</summary>
    public static ReplicaPlan Unfence(ReplicaState state) => state switch
    {
        { IsRetired: true } => RetirementPlans.Refusal,
        { IsReplica: false } => NotReplica,
        { Stage: ReplicaStage.Checking } or { HoldsFence: true } => new(new RequestUnfence()),
        { Report.AwaitsPromotion: true } => new(null, $"this cluster is the one that is fenced: run the command at {state.Source}"),
        _ => Done,
    };

    /// <summary>Whether a promotion must first ask if the source's members still respond.</summary>
    public static bool NeedsStoppedSource(ReplicaState state) => state is { Stage: ReplicaStage.Fenced, Report.Kind: SourceKind.Etcd };

    /// <summary>Plans a new copy. It discards the replica's data, so the source must be there.</summary>
    /// <param name="probe">A completed probe of whichever cluster is at the source's address now.</param>
    /// <param name="ownName">See <see cref="FeederOptions.ClusterName"/>.</param>
    public static ReplicaPlan Reinitialize(ReplicaResult known, ProbeSource probe, string ownName)
    {
        var own = SourceProbe.Of(probe.Target.OwnId, urls: "", known) with { Name = ownName, IsNew = true };
        return known.State switch
        {
            { IsRetired: true } => RetirementPlans.Refusal,
            { Rules.AcceptsWrites: true } => NotReplica,
            { AwaitsPartner: true } when !PairRules.NamesPartner(own) => NeedsUpgrade,
            { HoldsFence: true } => new(null, "the source is fenced: run 'paxosctl replica fence --undo' first"),
            { Stage: ReplicaStage.Copying, SourceId: 0 } => Done,
            _ when probe.Failure is { } failure => new(null, $"the source cannot be read ({failure.Detail}): make it available first"),
            _ when PairRules.Follows(probe.Result.Replica, own.ClusterId) =>
                new(null, $"{probe.Result.Urls} follows this cluster, so neither would have a source: promote one of the two first"),
            _ when PairRules.FindRefusal(probe.Result, own) is { } refusal => new(null, refusal),
            var it when known.Revision == KeyValueStore.FirstRevision || probe.Result.Revision >= known.Revision + 2 =>
                new(new ReinitializeReplica(it.Term)),

            // A restore has made the revision jump, and the source has never followed that.
            { AwaitsPartner: true } it => new(new ReinitializeReplica(it.Term) { Rewinds = true }),
            _ => new(null, ReplicaHealth.DescribeLowRevision(probe.Result.Revision, known.Revision + 2)),
        };
    }

    /// <summary>How many revisions exist here and not at the source, by the two histories; null if they do not tell.</summary>
    public static long? CountOwnRevisions(ReplicaResult known, SourceProbe source) =>
        known.State.History.FindSharedRevision(source.Replica.History) is { } shared ? Math.Max(0, known.Revision - shared) : null;

    /// <summary>Plans a fence or a switchover. A complete fence is confirmed only by the source (rule Y8 in protocol.md).</summary>
    /// <param name="probe">A probe that has just ended.</param>
    public static ReplicaPlan Fence(ReplicaResult known, ReplicaHealth health, ProbeSource probe, RequestFence ask) => known.State switch
    {
        { IsRetired: true } => RetirementPlans.Refusal,
        { IsReplica: false, SourceId: not 0 } when ask.Options.Promotes => Done,
        { Stage: ReplicaStage.Checking } or { HoldsFence: true } when known.State.FenceOptions.Promotes != ask.Options.Promotes => new(
            null,
            $"a {(ask.Options.Promotes ? "fence" : "switchover")} is in progress: complete it, or run 'paxosctl replica fence --undo'"),
        { Stage: ReplicaStage.Fenced } when ask.Options.Promotes => Done,
        { Stage: ReplicaStage.Fenced } when probe.Failure is { } failure => new(
            null, $"the source cannot be asked whether it is still fenced ({failure.Detail}): make it reachable, and repeat the command"),
        { Stage: ReplicaStage.Fenced } when !SourceFence.IsComplete(probe.Result, probe.Target.OwnId, known) => new(null, FenceIsGone),
        _ => Fence(known, health, probe.Failure is null ? probe.Result : null, probe.Target.OwnId, ask.OwnUrls) switch
        {
            { Command: not null } => new(ask),
            var other => other,
        },
    };
}
