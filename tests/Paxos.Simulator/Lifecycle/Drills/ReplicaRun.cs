using Paxos.Replication;
using Paxos.Simulator.Features;
using Paxos.Simulator.Running;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle.Drills;

/// <summary>
/// One or two replicas follow an etcd, or one a cluster of this store, while administrators fence, undo and promote at random, and feeders
/// fail. Then the faults end, a bad day comes and goes, and a last switch must succeed at the first attempt.
/// </summary>
internal sealed class ReplicaRun : ISeededRun
{
    private const string First = "a";

    private readonly Region region;
    private readonly ReplicaJudge judge;
    private readonly ReplicaClients clients;
    private readonly ReplicaAdmin admin;
    private readonly List<ClusterSite> ours = [];

    public ReplicaRun(Scenario scenario)
    {
        region = new Region(scenario) { SkewMax = 2_000 };
        region.LatencyMax = region.StoreLatencyMax = region.Pick(2, 20, 150);
        region.CommandMilliseconds = region.Pick(0, 0, 0, 0, 0, 30, 30, 2_500);
        region.Feeders = new FeederOptions("", "")
        {
            LeasesPerRound = 6,
            EntryBytesMax = 500,
            CommandBytes = IsSlow ? 8_000 : region.Pick(60, 300, 8_000),
            PageKeys = region.Pick(3, 100),
            HistoryRevisions = region.Pick(3, 1_000),
            ComparisonPauseMilliseconds = region.Pick(10_000, 40_000),
            ResyncsWithoutProof = region.Random.Chance(0.5),
        };
        Site source = region.Random.Chance(0.5) ? new EtcdSite(region, First) : ReplicaAdmin.CreateCluster(region, First, DrawNodes());
        region.Sites.Add(First, source);
        judge = new ReplicaJudge(region, source);
        clients = new ReplicaClients(region, judge);
        admin = new ReplicaAdmin(region, judge, clients);
    }

    public Counters Counters => field ??= region.Count();

    public string Layout => $"{region.Sites.Count - 1} replicas of {(region.At(First) is EtcdSite ? "etcd" : "this store")}, latency "
        + $"{region.LatencyMax} ms, commands of {region.CommandMilliseconds} ms and {region.Feeders.CommandBytes} bytes";

    public int Operations { get; private set; }

    // The fence drills have the time limits of a cluster with usual disks.
    private bool IsSlow => region.CommandMilliseconds >= 1_000;

    public void Run()
    {
        var source = judge.Owner;
        Prepare(source);
        region.TimeoutRate = region.Pick(0, 0.01, 0.03, 0.1);
        var promotes = source is ClusterSite || region.Random.Chance(0.4);
        var count = Math.Min(region.Random.Next(30, region.Pick(100, 400)), region.Scenario.Options.OperationsMax);
        for (; Operations < count; Operations++)
        {
            Act(region.Pick(ours), promotes);
            region.Agenda.Run(region.Random.Next(0, region.Pick(0, 50, 400, 1_000 + region.CommandMilliseconds)));
        }

        EndFaults();
        if (ours.Find(it => it.State.IsReplica && it.State.Source == judge.Owner.Name) is { } replica)
        {
            Finish(replica);
        }
    }

    private int DrawNodes() => region.Pick(1, 2, 2, 3);

    private void Prepare(Site source)
    {
        source.Start(new() { HasSourceLogin = true });
        if (source is ClusterSite cluster)
        {
            ours.Add(cluster);
            cluster.AwaitOpen();
        }

        if (region.Random.Chance(0.7))
        {
            source.Run(new AddUserOperation(AccessTable.Root, ReplicaClients.Bytes("hash")));
            source.Run(new GrantRoleOperation(AccessTable.Root, AccessTable.Root));
        }

        for (var writes = region.Pick(0, 20, 80); writes > 0; writes--)
        {
            clients.Write();
        }

        var names = source is EtcdSite ? region.Pick("b", "b", "bc") : "b";
        ours.AddRange(names.Select(name => admin.StartReplica($"{name}", source, DrawNodes())));
    }

    private void Act(ClusterSite cluster, bool promotes)
    {
        var node = region.Pick(cluster.Nodes);
        var owner = judge.Owner;
        Action action = region.Random.Next(0, 199) switch
        {
            < 4 when promotes => () => admin.Fence(cluster, new() { Promotes = true, TimeoutMilliseconds = 8_000 }),
            < 14 => () => admin.Fence(cluster),
            < 22 => () => admin.Unfence(cluster),
            < 42 when promotes => () => admin.Promote(cluster),
            < 54 when owner is EtcdSite => () => owner.IsStopped = promotes && cluster.State.HoldsFence && !owner.IsStopped,
            54 or 55 => () => node.Restart(region.Random.Next(0, 8_000)),
            56 or 57 => () => node.Freeze(region.Random.Next(0, 12_000)),
            >= 58 and < 64 => () => node.IsCutOff = region.Random.Chance(0.15),
            >= 64 and < 80 when cluster.State.Fault is not null => () => admin.Reinitialize(cluster),
            _ => clients.Write,
        };
        action();
        clients.Read(cluster);
    }

    private void EndFaults()
    {
        region.TimeoutRate = 0;
        ours.ForEach(cluster => cluster.Nodes.ForEach(node => node.IsCutOff = false));
        region.Agenda.Run(21_000);
        judge.Owner.IsStopped = false;

        // A write shows whether a watch has stalled.
        admin.Settle();
        judge.Owner.Run(clients.Put("calm"));
        admin.Settle();
    }

    private void Finish(ClusterSite replica)
    {
        var days = new ReplicaBadDays(region, judge, clients, admin, replica);
        var failover = new FailoverDrill(region, judge, clients, admin, replica);
        Action[] badDays = [.. days.All, .. new BrokenHistories(region, judge, clients, admin, replica).All];
        Action[] drills = [.. new FenceDrills(region, judge, clients, admin, replica).All, failover.Run, failover.Run, failover.Run];

        // By turns, so that a small batch has each of them.
        Action[] endings = IsSlow ? badDays : [.. badDays, .. drills];
        var index = (int)(region.Scenario.Seed % Preset.Seeds) % endings.Length;
        region.Note($"{endings[index].Method.DeclaringType!.Name}.{endings[index].Method.Name} begins");
        endings[index]();
        if (index >= badDays.Length)
        {
            if (!judge.IsSuspended)
            {
                admin.Settle();
            }

            return;
        }

        region.Counters.ReplicaBadDays++;
        admin.Settle();
        if (region.Random.Chance(0.15))
        {
            days.LoseSource();
            return;
        }

        var source = judge.Owner;
        for (var round = 0; round < 6 && source is EtcdSite etcd; round++)
        {
            etcd.ChangeTwice([.. Enumerable.Range(0, 4).Select(index => (ReplicaClients.Bytes($"a{index}"), region.Random.Chance(0.5)))]);
        }

        admin.Settle();
        admin.FenceAndWait(replica);
        admin.PromoteAndWait(replica);
        replica.Run(clients.Put("promoted"));
        admin.Settle();
        if (source is ClusterSite && !IsSlow)
        {
            CheckUsersFollow(replica, source);
        }
        else if (!IsSlow)
        {
            CheckStandbyOfSuccessor(replica);
        }
    }

    private void CheckUsersFollow(Site primary, Site replica)
    {
        primary.Run(new AddRoleOperation("last"));
        region.Agenda.Run(9_000 + (50 * region.LatencyMax));
        ReplicaJudge.Require(replica.Store.Access.Roles.ContainsKey("last"), "replica-liveness", () => $"{replica} lacks a new role.");
    }

    // The history that a promoted cluster has from an etcd can lack changes, which its own standby must put up with.
    private void CheckStandbyOfSuccessor(ClusterSite successor)
    {
        region.Feeders = region.Feeders with { EntryBytesMax = 2 * region.Feeders.EntryBytesMax };
        var standby = admin.StartReplica("d", successor, nodes: 1);

        // A copy that meets a difference begins again, and takes no history.
        region.RunUntil("the standby's copy", 120, () => standby.State is { Stage: ReplicaStage.Streaming } or { CopyRestarts: > 0 });
        ReplicaJudge.Require(standby.State.CopyRestarts == 0, "replica-alarm", () => $"{standby} refuses the history of {successor}.");
        admin.Settle();
        new RetirementDrill(region, judge, clients, successor, standby).Run();
    }
}
