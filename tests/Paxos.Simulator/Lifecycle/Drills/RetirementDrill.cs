using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle.Drills;

/// <summary>A primary is retired, loses its power, and is called by the standby that it forgot. Then its owner takes it back.</summary>
internal sealed class RetirementDrill(Region region, ReplicaJudge judge, ReplicaClients clients, ClusterSite primary, ClusterSite standby)
{
    private const long Lease = 300;
    private const long LeaseSeconds = 10;

    public void Run()
    {
        judge.IsSuspended = true;
        region.Note($"{primary.Name} is retired");
        Expect(RetirementPlans.Retire(Read(), ClusterMode.Primary).IsRefused, "a primary is retired beside its standby");
        standby.Stop(isGraceful: true);
        region.Agenda.Run(3_000);
        primary.Run(PromotionPlans.Forget(Read(), partnerId: 0, primary.Nodes[0].Feeder.ToEvidence(probe: null, [])).Command!);
        primary.Run(new GrantLeaseOperation(Lease, LeaseSeconds));
        primary.Run(RetirementPlans.Retire(Read(), ClusterMode.Primary).Command!);
        var revision = primary.Store.Revision;

        standby.Start(standby.Manifest);
        primary.Stop(isGraceful: false);
        primary.Start(primary.Manifest);
        primary.AwaitOpen();
        region.Agenda.Run(2_000 * LeaseSeconds);
        Expect(primary.Run(clients.Put("late")) is FailedResult, "a retired cluster accepts a write");
        Expect(primary.Run(new RenewLeaseOperation(Lease)) is FailedResult, "a retired cluster renews a lease");
        Expect(primary.Store.Revision == revision && primary.State.Partner is null, "a retired cluster changes");
        Expect(AreAll(primary, ReplicaCondition.Superseded) && AreAll(standby, ReplicaCondition.SourceRefuses), "a status hides it");

        primary.Run(primary.Nodes[0].Feeder.PlanEndOfRetirement(Read(), ["etcd"], running: []).Command!);
        Expect(primary.Run(new RenewLeaseOperation(Lease)) is LeaseResult { TimeToLiveSeconds: LeaseSeconds }, "the undo loses a lease");
        Expect(primary.Store.CompactRevision > revision + 1, "the undo uses etcd's revisions again");
        region.RunUntil("the record of the standby", 30, () => primary.State.Partner?.ClusterId == standby.Id);
    }

    private static bool AreAll(ClusterSite site, ReplicaCondition condition) =>
        site.Nodes.TrueForAll(node => node.Feeder.Health.Condition == condition);

    private ReplicaResult Read() => primary.Nodes[0].ReadState()!;

    private void Expect(bool holds, string otherwise) =>
        ReplicaJudge.Require(holds, "replica-retirement", () => $"{otherwise}: {primary} | {standby}");
}
