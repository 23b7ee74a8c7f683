using Paxos.Protocol.Store;

namespace Paxos.Simulator.Replicating;

/// <summary>A forced promotion, as a failover or as an exercise, and the return of the old primary.</summary>
internal sealed class FailoverDrill(ReplicaWorld world, ReplicaClients clients, ReplicaAdmin admin, StoreCluster replica)
{
    private const long Lease = 200;
    private const long LeaseSeconds = 86_400;

    private readonly StoreCluster source = world.Judge.Owner;

    public void Run()
    {
        source.Run(new GrantLeaseOperation(Lease, LeaseSeconds));
        source.Run(clients.Put("record") with { Lease = Lease });
        world.Agenda.Run(1_000 + (30 * world.LatencyMax));
        source.IsStopped = world.Random.Chance(0.75);
        var isFailover = source.IsStopped && world.Random.Chance(0.7);
        world.Judge.IsSuspended = true;
        Force(replica, detaches: !isFailover);
        var lease = replica.Store.Current().Leases.Single(it => it.Id == Lease);
        Expect(lease.TimeToLiveSeconds == LeaseSeconds, "a failover changes the time of a lease");
        if (source.IsEtcd)
        {
            return;
        }

        source.IsStopped = false;
        source.Run(clients.Put("unreplicated"));
        replica.Run(new AddRoleOperation("successor"));
        source.Nodes.ForEach(node => node.Reconfigure(it => it with { Source = replica.Name }));
        replica.Nodes.ForEach(node => node.Reconfigure(it => it with { Source = source.Name }));
        world.Agenda.Run(15_000);
        Expect(source.AcceptsWrites != isFailover, isFailover ? "Y9: an old primary goes on" : "Y9: an exercise stops the primary");
        if (isFailover)
        {
            CheckSuperseded();
        }
    }

    private void CheckSuperseded()
    {
        Expect(source.Nodes.TrueForAll(node => node.Health.Condition == ReplicaCondition.Superseded), "the status hides the failover");
        var isKept = StoreContent.Keys(source.Store).Contains("unreplicated", StringComparison.Ordinal);
        Expect(isKept && !source.Store.Access.Roles.ContainsKey("successor"), "Y9: a superseded cluster follows its successor unasked");
        if (world.Random.Chance(0.5))
        {
            admin.Reinitialize(source);
            world.RunUntil("a standby of the new primary", 60, () => source.Nodes[0].Health.Condition == ReplicaCondition.Streaming);
            return;
        }

        replica.IsStopped = true;
        Force(source, detaches: false);
        replica.IsStopped = false;
        world.Agenda.Run(15_000);
        Expect(source.AcceptsWrites && !replica.AcceptsWrites, "Y9: force does not reverse a failover");
    }

    private void Force(StoreCluster cluster, bool detaches)
    {
        admin.Promote(cluster, new(IsForced: true, detaches ? PromotionKind.Detachment : PromotionKind.Failover));
        world.RunUntil("the forced promotion", 2, () => cluster.AcceptsWrites, stepMilliseconds: 1);
    }

    private void Expect(bool holds, string otherwise) =>
        ReplicaWorld.Expect(holds, "replica-failover", () => $"{otherwise}: {source} | {replica}");
}
