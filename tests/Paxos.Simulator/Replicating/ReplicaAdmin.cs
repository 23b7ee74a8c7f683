using Paxos.Protocol.Replicating;
using Paxos.Protocol.Store;

namespace Paxos.Simulator.Replicating;

/// <summary>Runs the commands of <c>paxosctl replica</c> at any node. Each returns its plan, which then takes effect, or is lost.</summary>
internal sealed class ReplicaAdmin(ReplicaWorld world, ReplicaClients clients)
{
    public ReplicaPlan Fence(StoreCluster cluster, FenceOptions? options = null) => Send(cluster, (node, known) => ReplicaPlans.Fence(
        known, node.Health, node.Probe(known.State.SourceId), new(cluster.Name) { Options = options ?? FenceOptions.Default }));

    public ReplicaPlan Unfence(StoreCluster cluster) => Send(cluster, (_, known) => ReplicaPlans.Unfence(known.State));

    public ReplicaPlan Reinitialize(StoreCluster cluster) =>
        Send(cluster, (node, known) => ReplicaPlans.Reinitialize(known, node.Probe(0)));

    public ReplicaPlan Promote(StoreCluster cluster, PromotionRequest request = default) => Send(cluster, (node, known) =>
    {
        var source = world.At(known.State.Source);
        string[] running = ReplicaPlans.NeedsStoppedSource(known.State) && !source.IsStopped ? ["etcd"] : [];
        var plan = PromotionPlans.Promote(known, request, node.ToEvidence(node.Probe(known.State.SourceId), running));
        var isBesideEtcd = plan.Command is PromoteReplica && source is { IsEtcd: true, IsStopped: false };
        ReplicaWorld.Expect(!isBesideEtcd, "replica-lease", () => "Y5: a replica is promoted while etcd renews leases.");
        return plan;
    });

    /// <summary>Does what the status says, until every replica with a running source is healthy and equal to the owner.</summary>
    public void Settle() => world.RunUntil("healthy and equal replicas", 120, () =>
    {
        var owner = world.Judge.Owner;
        var replicas = world.Clusters.FindAll(it => it != owner && !it.IsEtcd && !HasLostSource(it));
        replicas.FindAll(it => it.State.HoldsFence).ForEach(it => Unfence(it));
        foreach (var replica in replicas.Where(NeedsNewCopy))
        {
            var needsWrites = replica.State.IsCopying || Reinitialize(replica).IsRefused;
            if (needsWrites && owner.AcceptsWrites)
            {
                owner.Run(clients.Put("more"));
            }

            world.Agenda.Run(1_000 + world.SyncMilliseconds);
        }

        return owner.AcceptsWrites && replicas.TrueForAll(it => it.State.Stage == ReplicaStage.Streaming
            && it.Nodes.TrueForAll(node => node.Health.Condition == ReplicaCondition.Streaming)
            && (it.Store.CompactRevision >= owner.Store.CompactRevision || owner.Store.CompactRevision == 1)
            && StoreContent.All(it.Store, isExact: false) == StoreContent.All(owner.Store, isExact: false));
    });

    /// <summary>Without faults, the first fence of a healthy replica must succeed.</summary>
    public void FenceAndWait(StoreCluster replica)
    {
        var plan = Fence(replica, new() { TimeoutMilliseconds = 30_000 + (10 * world.SyncMilliseconds) });
        ReplicaWorld.Expect(!plan.IsRefused, "replica-liveness", () => $"a fence is refused: {plan.Blocker}");
        world.RunUntil("the fence", 30, () => replica.State.Stage == ReplicaStage.Fenced);
    }

    public void PromoteAndWait(StoreCluster replica)
    {
        world.Judge.Owner.IsStopped = world.Judge.Owner.IsEtcd;
        Promote(replica);
        world.RunUntil("the promotion", 2, () => world.Judge.Owner == replica);
    }

    private static bool NeedsNewCopy(StoreCluster replica) =>
        replica.Nodes[0].Health.Condition is >= ReplicaCondition.SourceReplaced and <= ReplicaCondition.Diverged;

    private bool HasLostSource(StoreCluster cluster) =>
        cluster.State.IsReplica ? world.At(cluster.State.Source).IsStopped : cluster.Store.IsBlank && world.Clusters[0].IsStopped;

    private ReplicaPlan Send(StoreCluster cluster, Func<FeederNode, ReplicaResult, ReplicaPlan> decide)
    {
        var node = world.Pick([.. cluster.Nodes]);
        var plan = cluster.State.IsReplica ? decide(node, node.ReadState()) : new ReplicaPlan(null, "not a replica");
        plan = cluster.IsUpgraded ? plan.AtVersion(cluster.Store.Version, blockers: []) : plan;
        if (plan.Command is not null)
        {
            world.Call(isWrite: true, () => Apply(cluster, plan), _ => node.ReadState());
        }

        return plan;
    }

    private static ReplicaProblem? Apply(StoreCluster cluster, ReplicaPlan plan)
    {
        if (cluster.Run(plan.Command!, asNode: true) is ReplicaResult { IsAccepted: true } && plan.Mark is { } mark)
        {
            cluster.Run(mark, asNode: true);
        }

        return null;
    }
}
