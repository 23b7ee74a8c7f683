using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle.Drills;

/// <summary>Runs the commands of <c>paxosctl replica</c> at any node. Each returns its plan, which then takes effect, or is lost.</summary>
internal sealed class ReplicaAdmin(Region region, ReplicaJudge judge, ReplicaClients clients)
{
    /// <summary>A cluster with one process of all roles, and further ones that are only client nodes.</summary>
    public static ClusterSite CreateCluster(Region region, string name, int nodes) =>
        new(region, name, new([.. Topology.Together(1).Processes, .. Topology.Apart(0, 0, 0, clients: nodes - 1).Processes]));

    public ClusterSite StartReplica(string name, Site source, int nodes)
    {
        var cluster = CreateCluster(region, name, nodes);
        region.Sites.Add(name, cluster);
        cluster.Start(new() { Source = source.Name, HasSourceLogin = true });
        cluster.AwaitOpen();
        return cluster;
    }

    public ReplicaPlan Fence(ClusterSite cluster, FenceOptions? options = null) => Send(cluster, (node, known) => ReplicaPlans.Fence(
        known,
        node.Feeder.Health,
        node.Probe(known, known.State.SourceId),
        new(cluster.Name) { Options = options ?? FenceOptions.Default }));

    public ReplicaPlan Unfence(ClusterSite cluster) => Send(cluster, (_, known) => ReplicaPlans.Unfence(known.State));

    public ReplicaPlan Reinitialize(ClusterSite cluster) =>
        Send(cluster, (node, known) => node.Feeder.PlanNewCopy(known, node.Probe(known, clusterId: 0)));

    public ReplicaPlan Promote(ClusterSite cluster, PromotionRequest request = default) => Send(cluster, (node, known) =>
    {
        var source = region.At(known.State.Source);
        var probe = node.Probe(known, known.State.SourceId);
        string[] running = ReplicaPlans.NeedsStoppedSource(known.State) && !source.IsStopped ? ["etcd"] : [];
        var plan = PromotionPlans.Promote(known, request, node.Feeder.ToEvidence(probe, running));
        var isBesideEtcd = plan.Command is PromoteReplica && source is EtcdSite { IsStopped: false };
        ReplicaJudge.Require(!isBesideEtcd, "replica-lease", () => "Y5: a replica is promoted while etcd renews leases.");
        judge.HasSeenForce |= request.IsForced;
        return plan;
    });

    /// <summary>Unlike the other commands, it has taken effect when this returns.</summary>
    public void RequestResync(ClusterSite cluster)
    {
        var node = region.Pick(cluster.Nodes);
        var known = node.ReadState()!;
        var probe = node.Probe(known, known.State.SourceId);
        if (node.Feeder.PlanResync(probe).Command is { } command)
        {
            cluster.Run(command);
        }
    }

    /// <summary>Does what the status says, until every replica with a running source is healthy and equal to the owner.</summary>
    public void Settle() => region.RunUntil("healthy and equal replicas", 120, () =>
    {
        var owner = judge.Owner;
        var replicas = region.Sites.Values.OfType<ClusterSite>().Where(it => it != owner && !HasLostSource(it)).ToList();
        replicas.FindAll(it => it.State.HoldsFence).ForEach(it => Unfence(it));
        foreach (var replica in replicas.Where(NeedsNewCopy))
        {
            var needsWrites = replica.State.IsCopying || Reinitialize(replica).IsRefused;
            if (needsWrites && owner.AcceptsWrites)
            {
                owner.Run(clients.Put("more"));
            }

            region.Agenda.Run(1_000 + region.CommandMilliseconds);
        }

        return owner.AcceptsWrites && replicas.TrueForAll(it => it.State.Stage == ReplicaStage.Streaming
            && it.Nodes.TrueForAll(node => node.Feeder.Health.Condition == ReplicaCondition.Streaming)
            && (it.Store.CompactRevision >= owner.Store.CompactRevision || owner.Store.CompactRevision == 1)
            && StoreContent.All(it.Store, isExact: false) == StoreContent.All(owner.Store, isExact: false));
    });

    /// <summary>Without faults, the first fence of a healthy replica must succeed.</summary>
    public void FenceAndWait(ClusterSite replica)
    {
        var plan = Fence(replica, new() { TimeoutMilliseconds = 30_000 + (10 * region.CommandMilliseconds) });
        ReplicaJudge.Require(!plan.IsRefused, "replica-liveness", () => $"a fence is refused: {plan.Blocker}");
        region.RunUntil("the fence", 30, () => replica.State.Stage == ReplicaStage.Fenced);
    }

    public void PromoteAndWait(ClusterSite replica)
    {
        judge.Owner.IsStopped = judge.Owner is EtcdSite;
        Promote(replica);
        region.RunUntil("the promotion", 2, () => judge.Owner == replica);
    }

    private static bool NeedsNewCopy(ClusterSite replica) =>
        replica.Nodes[0].Feeder.Health.Condition is >= ReplicaCondition.SourceReplaced and <= ReplicaCondition.Diverged;

    private static void Apply(ClientNode node, ReplicaPlan plan, Action<ReplicaProblem?> done) =>
        node.Send(Caller.Node, plan.Command!, RequestKind.Write, _ => done(null));

    private bool HasLostSource(ClusterSite cluster) => cluster.State.IsReplica
        ? region.At(cluster.State.Source).IsStopped
        : cluster.Store.IsBlank && region.At(cluster.Manifest.Source!).IsStopped;

    private ReplicaPlan Send(ClusterSite cluster, Func<ClientNode, ReplicaResult, ReplicaPlan> decide)
    {
        var node = region.Pick(cluster.Nodes);
        var known = node.ReadState()!;
        var plan = known.State.IsReplica ? decide(node, known) : new ReplicaPlan(null, "not a replica");
        if (plan.Command is not null)
        {
            region.Call(region.StoreLatencyMax, isWrite: true, done => Apply(node, plan, done), _ => { });
        }

        return plan;
    }
}
