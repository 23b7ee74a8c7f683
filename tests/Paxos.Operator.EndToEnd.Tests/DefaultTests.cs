using System.Security.Cryptography;
using Grpc.Core;
using Paxos.ControlPlane.Client;
using Paxos.Node.Protos.Etcd;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>A resource with only the required fields.</summary>
public sealed class DefaultTests(ITestOutputHelper output) : RealHostsTests
{
    private const int ValueBytes = 100_000;

    [LocalFact(isLong: true)]
    public async Task Learners_can_be_scaled_although_the_resource_leaves_their_number_out()
    {
        var cluster = new TestCluster(Testbed, "minimal");
        await cluster.ApplyAsync($"{Manifests.OpenSample("minimal.yaml", Versions)}    replicas: 5\n  paused: true");
        await cluster.UntilAsync("five acceptors get three learners", it => (int?)it["status"]?["learners"]?["desired"] == 3);

        await cluster.KubectlAsync("scale", "pxc/minimal", "--replicas=4");

        await cluster.UntilAsync("four learners are wanted", it => (int?)it["status"]!["learners"]!["desired"] == 4);
    }

    [LocalFact(isLong: true)]
    public async Task On_small_disks_writes_stop_at_the_quota_that_is_shown_and_no_node_runs_out_of_memory()
    {
        var cluster = new TestCluster(Testbed, "minimal");
        await cluster.ApplyAsync($"{Manifests.OpenSample("minimal.yaml", Versions)}  layout: Combined");
        await cluster.UntilReadyAsync();
        using var client = new StoreClient((await cluster.ClientsAsync())[0], 6001, TimeLimits.Process);
        var maintenance = new Maintenance.MaintenanceClient(client.Channel);
        var shown = (await maintenance.StatusAsync(new())).DbSizeQuota;

        // In a burst the journals outgrow their snapshots, and refuse writes until they are trimmed. The limit is a refusal that lasts.
        var (_, first) = await FillAsync();
        await cluster.EventuallyAsync("the store comes near its quota", async () => (await FillAsync()).Status.DbSize > shown * 90 / 100);
        var (refusal, full) = await FillAsync();

        output.WriteLine($"MiB: quota at first {shown >> 20}, at last {full.DbSizeQuota >> 20}; "
            + $"the burst was refused at {first.DbSize >> 20}, and writes stopped at {full.DbSize >> 20}.");
        output.WriteLine(refusal.Status.Detail);

        // The quota is the disks' forecast, so either may be reached first.
        Assert.Matches("database space exceeded|the disk of", refusal.Status.Detail);
        Assert.InRange(full.DbSize, shown * 90 / 100, shown * 115 / 100);
        Assert.All(await Testbed.ListAsync(Kind.Pod), pod =>
        {
            var (resources, state) = (pod["spec"]!["containers"]![0]!["resources"]!, pod["status"]!["containerStatuses"]![0]!);
            output.WriteLine($"{pod.Name}: {resources.ToJsonString()}, {state["restartCount"]} restarts");
            Assert.Equal(("1Gi", "1Gi"), ((string?)resources["requests"]!["memory"], (string?)resources["limits"]!["memory"]));
            Assert.Equal(0, (int)state["restartCount"]!);
        });

        async Task<(RpcException Refusal, StatusResponse Status)> FillAsync()
        {
            var refused = await Assert.ThrowsAsync<RpcException>(async () =>
            {
                for (var written = 0L; written < 1 << 30; written += 8 * ValueBytes)
                {
                    await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => client.AppendAsync(RandomNumberGenerator.GetBytes(ValueBytes))));
                }
            });
            return (refused, await maintenance.StatusAsync(new()));
        }
    }
}
