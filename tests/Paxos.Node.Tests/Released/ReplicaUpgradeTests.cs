using System.Text.Json.Nodes;
using Paxos.Node.Tests.Archiving;
using Paxos.Node.Tests.Disk;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Node.Tests.Released;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class ReplicaUpgradeTests(ITestOutputHelper output) : IDisposable
{
    private const string Login = "--user=root:top";

    private readonly ScratchFolder folder = new();
    private int written;

    public void Dispose() => folder.Dispose();

    [LongTheory]
    [InlineData("standby primary")]
    [InlineData("primary standby")]
    [InlineData("standby")]
    public async Task A_primary_and_its_standby_with_users_and_archives_are_upgraded_in_any_order_and_switch(string order)
    {
        await File.WriteAllTextAsync(folder.Sub("password"), "top");
        await using var primary = await StartAsync("primary");
        await primary.ControlAsync("user", "add", "root:top");
        await primary.ControlAsync("user", "grant-role", "root", "root");
        await primary.ControlAsync("auth", "enable");
        var urls = string.Join(',', primary.Clients.Select(client => $"http://{client.Endpoint}"));
        await using var standby = await StartAsync("standby", $"replicaOf: {urls}");
        await AssertFollowsAsync(primary, standby);

        foreach (var cluster in order.Split(' ').Select(name => name == "primary" ? primary : standby))
        {
            foreach (var node in cluster.Nodes)
            {
                await node.StopAsync();
                await RunAsync(primary, "put", $"key/{written++}", "while a node is down");
                node.Program = NodeUnderTest.Path;
                node.Start();
                await cluster.UntilReadyAsync();
                await AssertFollowsAsync(primary, standby);
            }
        }

        await standby.UntilClusterVersionAsync("0.9");
        await RunAsync(standby, "replica", "fence", "--yes");
        await RunAsync(standby, "replica", "promote", "--yes");
        await AssertFollowsAsync(standby, primary);
        foreach (var (cluster, name) in new[] { (primary, "primary"), (standby, "standby") })
        {
            await cluster.UntilArchivedAsync(Login);
            await RunAsync(cluster, "backup", "verify", "--archive", folder.Sub(name));
            var restored = await RunAsync(cluster, "backup", "restore", "--archive", folder.Sub(name), "-w=json");
            Assert.Equal(written + 1, (long)JsonNode.Parse(restored)!["revision"]!);
        }

        output.WriteLine($"Both clusters and both archives have all {written} writes.");
    }

    private static async Task<string> RunAsync(ProcessCluster cluster, params string[] arguments)
    {
        var running = cluster.Nodes.First(node => node.IsRunning);
        var outcome = await Cli.CommandLine.RunAsync([$"--endpoints=127.0.0.1:{running.ClientPort}", Login, .. arguments]);
        Assert.True(outcome.ExitCode == 0, outcome.Output + outcome.Error);
        return outcome.Output;
    }

    private async Task AssertFollowsAsync(ProcessCluster source, ProcessCluster replica)
    {
        await RunAsync(source, "put", $"key/{written++}", "value");
        await RunAsync(replica, "replica", "status", "--wait=2m");
        string[] read = ["get", "key/", "--prefix"];
        Assert.Equal(await RunAsync(source, read), await RunAsync(replica, read));
    }

    private async Task<ProcessCluster> StartAsync(string name, params string[] settings)
    {
        string[] common =
        [
            "journalSegmentMebibytes: 4", "bcryptCost: 4", $"replicaPasswordFile: {folder.Sub("password")}",
            $"archive: {Directory.CreateDirectory(folder.Sub(name)).FullName}", "archiveInterval: 1s",
        ];
        var released = await Releases.BuildNodeAsync(Releases.Last);
        var cluster = CombinedCluster.Place(3, RuntimeVariables.ManyWorkers, [.. common, .. settings]);
        cluster.Nodes.ToList().ForEach(node => node.Program = released);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        return cluster;
    }
}
