using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Protocol.Replicating;

/// <summary>What an administrator's request does.</summary>
/// <param name="Command">Null if the request is refused, or was carried out before.</param>
/// <param name="Blocker">Why it is refused, or what a forced promotion overrides; otherwise empty.</param>
public sealed record ReplicaPlan(ReplicaOperation? Command, string Blocker = "")
{
    /// <summary>Whether the request is refused.</summary>
    public bool IsRefused => Command is null && Blocker.Length > 0;
}

/// <summary>Decides on fences, promotions and new copies. The store checks each command again against its state.</summary>
public static class ReplicaPlans
{
    /// <summary>What a forced promotion adds to the revision, so that none that the source has used is used again.</summary>
    public const long Bump = 1_000_000_000;

    private static readonly ReplicaPlan Done = new(Command: null);
    private static readonly ReplicaPlan NotReplica = new(null, "this cluster is not a replica: run the command at the replica");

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
        { IsReplica: false } => NotReplica,
        { Stage: ReplicaStage.Checking } or { HoldsFence: true } => new(new RequestUnfence()),
        { Report.AwaitsPromotion: true } => new(null, $"this cluster is the one that is fenced: run the command at {state.Source}"),
        _ => Done,
    };

    /// <summary>Whether a promotion must first ask if the source's members still respond.</summary>
    public static bool NeedsStoppedSource(ReplicaState state) => state is { Stage: ReplicaStage.Fenced, Report.Kind: SourceKind.Etcd };

    /// <summary>Plans a promotion.</summary>
    /// <param name="respondingMembers">The URLs at which etcd still responds.</param>
    public static ReplicaPlan Promote(ReplicaResult known, IReadOnlyList<string> respondingMembers, bool isForced)
    {
        var state = known.State;
        if (!state.IsReplica)
        {
            return state.SourceId == 0 ? NotReplica : Done;
        }

        if (!state.Rules.IsRestorable)
        {
            return new(null, "the copy is incomplete, so not even --force promotes it: wait for it, or restore from a backup");
        }

        var blocker = state switch
        {
            { Fault: not null } => "the replication has stopped: see 'paxosctl replica status'",
            { Stage: not ReplicaStage.Fenced } =>
                "the source is not fenced, and may have newer writes: run 'paxosctl replica fence' first, or use --force if it is lost",
            _ when respondingMembers.Count > 0 =>
                $"etcd still responds at {string.Join(',', respondingMembers)}, and would keep renewing leases: stop all of its members",
            _ => "",
        };
        if (blocker.Length == 0)
        {
            return new(new PromoteReplica(state.Term));
        }

        return new(isForced ? new ForcePromotion(Math.Max(known.Revision, state.Report.SourceRevision) + Bump) : null, blocker);
    }

    /// <summary>Plans a new copy. It discards the replica's data, so the source must be there.</summary>
    /// <param name="probe">A completed probe of whichever cluster is at the source's address now.</param>
    public static ReplicaPlan Reinitialize(ReplicaResult known, ProbeSource probe) => known.State switch
    {
        { IsReplica: false } => NotReplica,
        { HoldsFence: true } => new(null, "the source is fenced: run 'paxosctl replica fence --undo' first"),
        { Stage: ReplicaStage.Copying, SourceId: 0 } => Done,
        _ when probe.Failure is { } failure => new(null, $"the source cannot be read ({failure.Detail}): make it available first"),
        _ when known.Revision > KeyValueStore.FirstRevision && probe.Result.Revision < known.Revision + 2 =>
            new(null, ReplicaHealth.DescribeLowRevision(probe.Result.Revision, known.Revision + 2)),
        var state => new(new ReinitializeReplica(state.Term)),
    };
}
