using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Grpc.Core;
using Paxos.Node.Tests.Archiving;
using Paxos.Node.Tests.Disk;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;
using Paxos.Processes.Load;
using Xunit.Abstractions;

namespace Paxos.Node.Tests.Released;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class RollingUpgradeTests(ITestOutputHelper output)
{
    private const string LastWithoutValueFiles = "0.4.0";
    private const string LastWithoutClusterVersion = "0.7.0";

    [Fact]
    public async Task An_upgrade_from_the_last_release_fails_no_call_and_can_be_undone()
    {
        const int Count = 50;
        var last = await Releases.BuildNodeAsync(Releases.Last);
        using var archive = new ScratchFolder();
        string[] settings = ["journalSegmentMebibytes: 4", "valueCacheMebibytes: 0", $"archive: {archive.Path}", "archiveInterval: 1s"];
        await using var cluster = new ProcessCluster(last, new ClusterShape(), settings);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await LargeValues.WriteAsync(cluster.Clients[0], Count, round: 1);
        await cluster.ControlAsync("backup", "now", "--wait");
        await using var leases = await HeldLeases.GrantAsync(cluster.Clients);

        // A new client node meets old learners, a new uploader an old leader, and an old learner a new leader. Then all go back.
        string[] rest = [.. cluster.Nodes.Select(node => node.Name).Where(name => name != "client1")];
        (string Name, string Program, string[] Nodes)[] steps =
        [
            ("first", NodeUnderTest.Path, ["client1", "learner1"]),
            ("most", NodeUnderTest.Path, [.. rest.Except(["learner1", "learner2"])]),
            ("all", NodeUnderTest.Path, ["learner2"]),
            ("back", last, ["client1"]),
            ("down", last, rest),
        ];
        List<(DateTimeOffset Date, long Revision)> points = [await MarkPointInTimeAsync(cluster)];
        foreach (var (name, program, nodes) in steps)
        {
            await RollBesideLoadAsync(cluster, name, cluster.Clients[nodes.Contains("client1") ? 1 : 0], program, nodes);
            points.Add(await MarkPointInTimeAsync(cluster));
            await cluster.UntilClusterVersionAsync("0.8");
        }

        output.WriteLine($"{await leases.AssertHeldAsync(cluster.Clients[0])} renewals were acknowledged.");
        await LargeValues.CheckAsync(cluster.Clients[0], Count, round: 1);
        await cluster.ControlAsync("backup", "verify", "--archive", archive.Path);
        var listed = JsonNode.Parse((await cluster.ControlAsync("backup", "list", "-w=json")).Output)!;
        Assert.Null((string?)Assert.Single(listed["windows"]!.AsArray())!["gap"]);
        foreach (var (date, revision) in points)
        {
            var restored = await cluster.ControlAsync("backup", "restore", $"--at={date:O}", "-w=json");
            Assert.Equal(revision, (long)JsonNode.Parse(restored.Output)!["revision"]!);
        }
    }

    [LongFact]
    [Trait("Rule", "U3")]
    public async Task A_release_below_the_cluster_version_stops_at_the_folders_and_leaves_them_whole()
    {
        var older = await Releases.BuildNodeAsync(LastWithoutClusterVersion);
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(), "journalSegmentMebibytes: 4");
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await cluster.UntilClusterVersionAsync("0.8");
        await LargeValues.WriteAsync(cluster.Clients[0], count: 5, round: 1);

        foreach (var node in new[] { cluster["acceptor1"], cluster["learner1"] })
        {
            await node.StopAsync();
            var before = HashFiles(node);
            node.Program = older;
            node.Start();

            Assert.Equal(2, await node.UntilEndedAsync());
            Assert.Matches("format version 4.* up to 3", node.LogTail(5));
            Assert.Equal(before, HashFiles(node));
            output.WriteLine(node.LogTail(1));
            node.Program = NodeUnderTest.Path;
            node.Start();
            await cluster.UntilReadyAsync(node);
        }

        await cluster["learner2"].KillAsync();
        await LargeValues.CheckAsync(cluster.Clients[0], count: 5, round: 1);

        static Dictionary<string, string> HashFiles(ClusterNode node) =>
            Directory.EnumerateFiles(node.DataFolder, "*", SearchOption.AllDirectories)
                .Where(path => Path.GetFileName(path) != "lock")
                .ToDictionary(path => path, path => Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(path))));
    }

    [LongFact]
    public async Task A_large_store_is_converted_after_an_upgrade_and_a_kill_meanwhile_loses_nothing()
    {
        const int Count = 6_000;
        await using var cluster = new ProcessCluster(await Releases.BuildNodeAsync(LastWithoutValueFiles), new ClusterShape());
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await LargeValues.WriteAsync(cluster.Clients[0], Count, round: 1);

        foreach (var node in cluster.Nodes)
        {
            await node.StopAsync();
            node.Program = NodeUnderTest.Path;
        }

        cluster.StartMissing();
        await KillWhileConvertingAsync(cluster["learner2"]);
        await cluster.UntilReadyAsync();

        await LargeValues.CheckAsync(cluster.Clients[0], Count, round: 1);
        await cluster["learner1"].KillAsync();
        await LargeValues.CheckAsync(cluster.Clients[0], Count, round: 1);

        async Task KillWhileConvertingAsync(ClusterNode learner)
        {
            await cluster.UntilAsync("the conversion begins", () => Task.FromResult(LargeValues.FilesOf(learner).Length > 0));
            await learner.KillAsync();
            learner.Start();
            await LargeValues.UntilSavedAsync(cluster, learner);
        }
    }

    [LongFact]
    public async Task A_cluster_of_an_older_version_moves_to_tls_without_a_failed_request()
    {
        var older = await Releases.BuildNodeAsync(Releases.Last);
        await using var cluster = new ProcessCluster(older, new ClusterShape(), hasTls: true, "journalSegmentMebibytes: 4");
        cluster.Nodes.ToList().ForEach(node => cluster.Configure(node, certificates: null));
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        using StoreClient first = cluster.Clients[0].With(null), second = cluster.Clients[1].With(null);

        await RollAllAsync(cluster, "plain", [first, second], "allowPlain: [client, peer, web]");
        foreach (var node in cluster.Nodes)
        {
            await cluster.UntilAsync($"{node.Name} has TLS links only", async () => await node.LookAsync() is { PlainPeerConnections: 0 });
        }

        await RollAllAsync(cluster, "tls", cluster.Clients);

        await Assert.ThrowsAsync<RpcException>(() => first.AppendAsync("plaintext"));
    }

    private static async Task<(DateTimeOffset Date, long Revision)> MarkPointInTimeAsync(ProcessCluster cluster)
    {
        await cluster.UntilArchivedAsync();
        return (DateTimeOffset.UtcNow.AddMilliseconds(-1), await cluster.Clients[0].ReadRevisionAsync());
    }

    // The writers use the client node that stays, as applications with both endpoints do.
    private async Task RollAllAsync(ProcessCluster cluster, string prefix, IReadOnlyList<StoreClient> clients, params string[] settings)
    {
        string[][] halves =
        [
            ["acceptor1", "proposer1", "learner1", "client2", "acceptor2"],
            ["proposer2", "proposer3", "client1", "learner2", "acceptor3"],
        ];
        foreach (var (names, client) in halves.Zip(clients))
        {
            await RollBesideLoadAsync(cluster, $"{prefix}-{names[0]}", client, NodeUnderTest.Path, names, node =>
            {
                Assert.DoesNotContain("whose role never sends", node.Log, StringComparison.Ordinal);
                cluster.Configure(node, cluster.Tls, settings);
            });
        }
    }

    private async Task RollBesideLoadAsync(
        ProcessCluster cluster, string prefix, StoreClient client, string program, string[] names, Action<ClusterNode>? prepare = null)
    {
        await using var load = ClientLoad.Start(prefix, [client], writers: 4, readers: 2, TimeSpan.FromMilliseconds(10));
        foreach (var name in names)
        {
            prepare?.Invoke(cluster[name]);
            var began = load.Now;
            await RollAsync(cluster, load, program, name);
            output.WriteLine($"{prefix}: {name} rolled from {began.TotalSeconds:F1} to {load.Now.TotalSeconds:F1} s.");
        }

        var verdict = await Audit.CheckAsync(load, client);
        output.WriteLine($"{load.Prefix}: {load.Writes.Count} writes, {load.Recorder.Failures.Values.Sum()} failed: {verdict.Kind}");
        Assert.True(verdict.IsLinearizable, verdict.ToString());
        var failed = load.Recorder.Calls.Where(call => !call.IsAnswered)
            .Select(call => $"{call.Process} at {CallRecorder.Time(call.InvokedAt).TotalSeconds:F1} s");
        var failures = load.Recorder.Failures;
        Assert.True(failures.Count == 0, $"{prefix}: {string.Join(", ", failures)}: {string.Join(", ", failed)}");
    }

    private static async Task RollAsync(ProcessCluster cluster, ClientLoad load, string program, params string[] names)
    {
        foreach (var node in names.Select(name => cluster[name]))
        {
            await node.StopAsync();
            node.Program = program;
            node.Start();
            await cluster.UntilReadyAsync(node);
            await load.UntilAcknowledgedAsync(50, load.Now);
        }
    }
}
