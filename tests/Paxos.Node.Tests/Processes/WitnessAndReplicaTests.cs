using Grpc.Core;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>The layouts of docs/operate/machines.md. Each machine in turn is down for many snapshots' worth of writes.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class WitnessAndReplicaTests
{
    private const int ValueBytes = 512 << 10;
    private const int Writes = 40;
    private const string All = ZonedCluster.AllRoles;

    private static readonly string[] SmallFiles = ["journalSegmentMebibytes: 4", "snapshotMebibytes: 1"];
    private static readonly (string, string, int)[] WithWitness = [("node1", All, 1), ("node2", All, 2), ("witness", "acceptor", 3)];

    [Fact]
    public async Task Two_machines_and_a_witness_outlast_the_absence_of_each()
    {
        await using var zones = new ZonedCluster(TimeSpan.FromMilliseconds(1), WithWitness, [.. SmallFiles, "trimCopies: 1"]);
        await StopEachInTurnAsync(zones);
    }

    [Fact]
    public async Task Three_machines_and_a_read_replica_outlast_the_absence_of_each()
    {
        await using var zones = new ZonedCluster(
            TimeSpan.FromMilliseconds(2),
            [("node1", All, 1), ("node2", All, 2), ("node3", All, 3), ("replica", "learner,client", 4)],
            SmallFiles);
        await StopEachInTurnAsync(zones);

        var replica = zones.Cluster["replica"];
        await zones.Cluster.UntilAsync("the replica reads locally", async () => (await replica.LookAsync())?.Learner == replica.Name);
        await AssertServesAsync(replica, revision: 1);
    }

    // The learner's reserve stops writes while the acceptor still sees free space.
    [RootFact(IsLong = true)]
    public async Task With_fewer_copies_allowed_a_lone_machine_trims_when_its_shared_disk_runs_low()
    {
        const int LargeKibibytes = 8 << 20;
        const int BelowReserveKibibytes = 254 << 10;
        using var first = MountedDisk.Tmpfs(LargeKibibytes);
        using var second = MountedDisk.Tmpfs(LargeKibibytes);
        await using var zones = new ZonedCluster(TimeSpan.Zero, WithWitness, [.. SmallFiles, "trimWithFewerCopies: true"]);
        var cluster = zones.Cluster;
        var machines = cluster.Of("learner").Zip([first, second]).ToList();
        machines.ForEach(machine => Directory.CreateSymbolicLink(machine.First.DataFolder, machine.Second.Path));
        await zones.StartAsync();
        using (var caller = ZonedCluster.Connect(cluster["node1"]))
        {
            await cluster.UntilAsync("values are separated", async () =>
                await caller.PutAsync("key", 2 * ValueBytes) > 0 && (await cluster["node1"].LookAsync())?.Values is not null);
        }

        foreach (var (node, disk) in machines)
        {
            var absent = cluster.Of("learner").Single(other => other != node);
            await absent.KillAsync();
            var revision = await WriteAsync(node);
            await cluster.UntilLoggedAsync(node, $"trim blocked by {absent.Name}");
            var drive = new DriveInfo(disk.Path);
            disk.Resize((int)((drive.TotalSize - drive.AvailableFreeSpace) >> 10) + BelowReserveKibibytes);

            await UntilJournalsAreSmallAsync(cluster);
            await cluster.UntilAsync("writes are accepted", () => TryPutAsync(node));

            disk.Resize(LargeKibibytes);
            await zones.StartAsync();
            await AssertServesAsync(absent, revision);
        }
    }

    private static async Task StopEachInTurnAsync(ZonedCluster zones)
    {
        var cluster = zones.Cluster;
        await zones.StartAsync();
        foreach (var absent in cluster.Nodes)
        {
            await absent.KillAsync();
            var running = cluster.Of("client").Where(node => node != absent).ToList();
            var revision = await WriteAsync(running[0]);
            await UntilJournalsAreSmallAsync(cluster);
            await AssertServesAsync(running[^1], revision);

            await zones.StartAsync();
            var slot = (await cluster.LookAsync(running[0])).AppliedTo;
            if (absent.Holds("learner"))
            {
                await cluster.UntilAsync($"{absent.Name} has caught up", async () =>
                    await absent.LookAsync() is { Condition: "Ready" } facts && facts.AppliedTo >= slot);
                await AssertServesAsync(absent, revision);
            }
        }
    }

    // Compactions keep the store small, so that snapshots are frequent.
    private static async Task<long> WriteAsync(ClusterNode node)
    {
        using var client = new StoreClient(node.Host, node.ClientPort!.Value, StoreClient.LongTimeout);
        var revision = 0L;
        for (var number = 0; number < Writes; number++)
        {
            revision = await client.PutAsync("key", new string('v', ValueBytes));
            await client.CompactAsync(revision);
        }

        return revision;
    }

    private static Task UntilJournalsAreSmallAsync(ProcessCluster cluster) => cluster.UntilAsync("the journals are trimmed", async () =>
    {
        var reports = await Task.WhenAll(cluster.Of("acceptor").Where(node => node.IsRunning).Select(node => node.LookAsync()));
        return reports.All(facts => facts is { TrimmedTo: > 0, JournalBytes: < Writes * ValueBytes });
    });

    private static async Task AssertServesAsync(ClusterNode node, long revision)
    {
        using var caller = ZonedCluster.Connect(node);
        var read = Assert.Single((await caller.GetAsync("key")).Kvs);
        Assert.InRange(read.ModRevision, revision, long.MaxValue);
        Assert.Equal(ValueBytes, read.Value.Length);
        Assert.True(await caller.WatchOwnPutAsync("watched"));
    }

    private static async Task<bool> TryPutAsync(ClusterNode node)
    {
        using var caller = ZonedCluster.Connect(node);
        try
        {
            return await caller.PutAsync("other") > 0;
        }
        catch (RpcException refusal) when (refusal.StatusCode == StatusCode.ResourceExhausted)
        {
            return false;
        }
    }
}
