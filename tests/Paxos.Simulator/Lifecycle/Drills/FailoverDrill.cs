using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle.Drills;

/// <summary>A forced promotion, and the return of an old primary that has run on behind a partition.</summary>
internal sealed class FailoverDrill(Region region, ReplicaJudge judge, ReplicaClients clients, ReplicaAdmin admin, ClusterSite replica)
{
    private const long Lease = 200;
    private const long LeaseSeconds = 86_400;

    private readonly Site source = judge.Owner;

    public void Run()
    {
        source.Run(new GrantLeaseOperation(Lease, LeaseSeconds));
        source.Run(clients.Put("record") with { Lease = Lease });
        region.Agenda.Run(1_000 + (30 * region.LatencyMax));
        source.IsStopped = source is ClusterSite || region.Random.Chance(0.75);
        judge.IsSuspended = true;
        Force(replica);
        var lease = replica.Store.Current().Leases.Single(it => it.Id == Lease);
        Expect(lease.TimeToLiveSeconds == LeaseSeconds, "a failover changes the time of a lease");
        if (source is not ClusterSite old)
        {
            return;
        }

        source.IsStopped = false;
        source.Run(clients.Put("unreplicated"));
        replica.Run(new AddRoleOperation("successor"));
        SetSource(old, replica);
        SetSource(replica, old);
        region.Agenda.Run(15_000);
        Expect(!source.AcceptsWrites, "Y9: an old primary goes on");
        CheckSuperseded(old);
    }

    private static void SetSource(ClusterSite cluster, ClusterSite other)
    {
        cluster.Manifest = cluster.Manifest with { Source = other.Name };
        cluster.Nodes.ForEach(node => node.Restart(0));
    }

    private void CheckSuperseded(ClusterSite old)
    {
        var isShown = source.Nodes.TrueForAll(node => node.Feeder.Health.Condition == ReplicaCondition.Superseded);
        Expect(isShown, "the status hides the failover");
        var isKept = StoreContent.Keys(source.Store).Contains("unreplicated", StringComparison.Ordinal);
        Expect(isKept && !source.Store.Access.Roles.ContainsKey("successor"), "Y9: a superseded cluster follows its successor unasked");
        if (region.Random.Chance(0.5))
        {
            admin.Reinitialize(old);
            region.RunUntil("a standby of the new primary", 60, () => old.Nodes[0].Feeder.Health.Condition == ReplicaCondition.Streaming);
            return;
        }

        replica.IsStopped = true;
        Force(old);
        replica.IsStopped = false;
        region.Agenda.Run(15_000);
        Expect(source.AcceptsWrites && !replica.AcceptsWrites, "Y9: force does not reverse a failover");
    }

    private void Force(ClusterSite cluster)
    {
        admin.Promote(cluster, new(IsForced: true));
        region.RunUntil("the forced promotion", 2, () => cluster.AcceptsWrites, stepMilliseconds: 1);
    }

    private void Expect(bool holds, string otherwise) =>
        ReplicaJudge.Require(holds, "replica-failover", () => $"{otherwise}: {source} | {replica}");
}
