using Paxos.Protocol;
using Paxos.Protocol.Store;
using Paxos.Simulator.Running;

namespace Paxos.Simulator.Replicating;

/// <summary>
/// One or two replicas follow an etcd or a cluster of this store, while administrators fence, undo and promote at random, and feeders fail.
/// Then the faults end, a bad day comes and goes, and a last switch must succeed at the first attempt.
/// </summary>
internal sealed class ReplicaRun : ISeededRun
{
    private readonly ReplicaWorld world;
    private readonly RunOptions options;
    private readonly ReplicaClients clients;
    private readonly ReplicaAdmin admin;

    public ReplicaRun(ulong seed, RunOptions options, Trace trace)
    {
        this.options = options;
        world = new ReplicaWorld(new Prng(seed), trace);
        clients = new ReplicaClients(world);
        admin = new ReplicaAdmin(world, clients);
        var isEtcd = world.Random.Chance(0.5);
        world.Clusters.Add(new StoreCluster(world, "a") { IsEtcd = isEtcd, HidesPasswords = isEtcd && world.Random.Chance(0.5) });
        world.Clusters.AddRange(world.Pick("b", "b", "bc").Select(name => new StoreCluster(world, $"{name}")));
        foreach (var cluster in Ours)
        {
            var settings = world.Options with { Source = cluster.Name == "a" ? "" : "a" };
            cluster.Nodes.AddRange(Enumerable.Range(1, world.Pick(1, 2, 3))
                .Select(number => new FeederNode(world, cluster, settings with { Name = $"{cluster.Name}{number}" })));
        }
    }

    public Counters Counters => world.Counters;

    public string Layout => $"{world.Clusters.Count - 1} replicas of {(world.Clusters[0].IsEtcd ? "etcd" : "this store")}, "
        + $"latency {world.LatencyMax} ms, syncs {world.SyncMilliseconds} ms, commands of {world.Options.CommandBytes} bytes";

    public int Operations { get; private set; }

    private List<StoreCluster> Ours => world.Clusters.FindAll(cluster => !cluster.IsEtcd);

    private List<FeederNode> Nodes => [.. Ours.SelectMany(cluster => cluster.Nodes)];

    public void Run()
    {
        Prepare(world.Clusters[0]);
        world.LossRate = world.Pick(0, 0.01, 0.03, 0.1);
        var promotes = !world.Clusters[0].IsEtcd || world.Random.Chance(0.4);
        for (var count = Math.Min(world.Random.Next(100, 400), options.OperationsMax); Operations < count; Operations++)
        {
            Act(world.Pick([.. Ours]), promotes);
            world.Agenda.Run(world.Random.Next(0, world.Pick(0, 50, 400, 1_000 + world.SyncMilliseconds)));
        }

        EndFaults();
        if (Ours.Find(it => it.State.IsReplica && it.State.Source == world.Judge.Owner.Name) is { } replica)
        {
            Finish(replica);
        }
    }

    private void Prepare(StoreCluster source)
    {
        if (world.Random.Chance(0.7))
        {
            source.Run(new AddUserOperation(AccessTable.Root, ReplicaClients.Bytes("hash")));
            source.Run(new GrantRoleOperation(AccessTable.Root, AccessTable.Root));
        }

        for (var writes = world.Pick(0, 20, 80); writes > 0; writes--)
        {
            clients.Write();
        }

        Nodes.ForEach(node => node.Restart(world.Random.Next(0, 500)));
        RefreshForever();
    }

    private void RefreshForever()
    {
        Nodes.ForEach(node => node.Refresh());
        world.Agenda.After(2_000, RefreshForever);
    }

    private void Act(StoreCluster cluster, bool promotes)
    {
        var node = world.Pick([.. cluster.Nodes]);
        var owner = world.Judge.Owner;
        Action action = world.Random.Next(0, 199) switch
        {
            < 4 when promotes => () => admin.Fence(cluster, new() { Promotes = true, TimeoutMilliseconds = 8_000 }),
            < 14 => () => admin.Fence(cluster),
            < 22 => () => admin.Unfence(cluster),
            < 42 when promotes => () => admin.Promote(cluster),
            < 54 when owner.IsEtcd => () => owner.IsStopped = promotes && cluster.State.HoldsFence && !owner.IsStopped,
            54 or 55 => () => node.Restart(world.Random.Next(0, 8_000)),
            56 or 57 => () => node.Freeze(world.Random.Next(0, 12_000)),
            >= 58 and < 64 => () => node.IsCutOff = world.Random.Chance(0.15),
            >= 64 and < 80 when cluster.State.Fault is not null => () => admin.Reinitialize(cluster),
            _ => clients.Write,
        };
        action();
        clients.Read(cluster);
    }

    private void EndFaults()
    {
        world.LossRate = 0;
        Nodes.ForEach(node => node.IsCutOff = false);
        world.Agenda.Run(21_000);
        world.Judge.Owner.IsStopped = false;

        // A write shows whether a watch has stalled.
        admin.Settle();
        world.Judge.Owner.Run(clients.Put("calm"));
        admin.Settle();
    }

    private void Finish(StoreCluster replica)
    {
        // The drills have the time limits of a cluster with usual disks.
        if (world.SyncMilliseconds < 1_000 && world.Random.Chance(0.4))
        {
            var fences = new FenceDrills(world, clients, admin, replica);
            world.Pick<Action>(fences.RunOne, fences.RunOne, new FailoverDrill(world, clients, admin, replica).Run)();
            return;
        }

        var days = new ReplicaBadDays(world, clients, admin, replica);
        days.RunOne();
        if (world.Random.Chance(0.15))
        {
            days.LoseSource();
            return;
        }

        var source = world.Judge.Owner;
        admin.FenceAndWait(replica);
        admin.PromoteAndWait(replica);
        replica.Run(clients.Put("promoted"));
        admin.Settle();
        if (!source.IsEtcd && world.SyncMilliseconds < 1_000)
        {
            CheckUsersFollow(replica, source);
            CheckLagOfChain(source);
        }
    }

    private void CheckUsersFollow(StoreCluster primary, StoreCluster replica)
    {
        primary.Run(new AddRoleOperation("last"));
        world.Agenda.Run(9_000 + (50 * world.LatencyMax));
        ReplicaWorld.Expect(replica.Store.Access.Roles.ContainsKey("last"), "replica-liveness", () => $"{replica} lacks a new role.");
    }

    // A switch makes the former primary's other replica the end of a chain.
    private void CheckLagOfChain(StoreCluster middle)
    {
        if (Ours.Find(it => it.State.IsReplica && it.State.Source == middle.Name) is { } last)
        {
            middle.Nodes.ForEach(node => node.IsCutOff = true);
            world.Agenda.Run(30_000);
            var lag = last.Nodes.Min(node => node.Health.LagMilliseconds);
            ReplicaWorld.Expect(lag > 20_000, "replica-status", () => $"the lag of {last} is {lag} ms after 30 s without the primary.");
        }
    }
}
