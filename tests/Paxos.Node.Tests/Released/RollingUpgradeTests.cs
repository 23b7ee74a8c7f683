using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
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
public sealed partial class RollingUpgradeTests(ITestOutputHelper output)
{
    private const string LastWithoutValueFiles = "0.4.0";
    private const string LastWithoutClusterVersion = "0.7.0";

    [Fact]
    public async Task An_upgrade_from_the_last_release_fails_no_call_and_can_be_undone_until_its_last_node()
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

        // A new client node meets old learners, a new uploader an old leader, and an old learner a new leader. Then each role goes back.
        string[] reverted = ["learner1", "acceptor1", "proposer1"];
        (string Name, string Program, string[] Nodes, string Version)[] steps =
        [
            ("first", NodeUnderTest.Path, ["client1", "learner1"], "0.8"),
            ("most", NodeUnderTest.Path, [.. cluster.Nodes.Select(it => it.Name).Except(["client1", "learner1", "learner2"])], "0.8"),
            ("back", last, ["client1", .. reverted], "0.8"),
            ("all", NodeUnderTest.Path, ["client1", .. reverted, "learner2"], "0.9"),
        ];
        List<(DateTimeOffset Date, long Revision)> points = [await MarkPointInTimeAsync(cluster)];
        foreach (var (name, program, nodes, version) in steps)
        {
            await RollBesideLoadAsync(cluster, name, cluster.Clients[nodes.Contains("client1") ? 1 : 0], program, nodes);
            points.Add(await MarkPointInTimeAsync(cluster));
            await cluster.UntilClusterVersionAsync(version);
        }

        await AssertRefusedAsync(cluster, cluster["acceptor1"], last);
        await AssertRefusedAsync(cluster, cluster["learner1"], last);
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

    // The last release leaves a cluster that it has not founded at the cluster version 0.7.
    [Fact]
    [Trait("Rule", "U3")]
    public async Task A_cluster_at_the_initial_version_is_raised_during_its_upgrade_and_both_programs_make_the_same_snapshots()
    {
        var last = await Releases.BuildNodeAsync(Releases.Last);
        await using var cluster = ReleasedDataTests.Place(hasSpares: true);
        await DataTarball.ExtractAsync(ReleasedVersion.PathOf(LastWithoutClusterVersion, "data.tar.gz"), cluster);
        cluster.Nodes.ToList().ForEach(node => node.Program = last);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        var (first, second) = (cluster.Clients[0], cluster.Clients[1]);
        var contents = await File.ReadAllTextAsync(ReleasedVersion.PathOf(LastWithoutClusterVersion, "data.txt"));
        Assert.Equal(contents, await new SampleStore(first.Channel).DescribeAsync());

        await RollBesideLoadAsync(cluster, "first", first, NodeUnderTest.Path, ["learner1", "acceptor1", "client2"]);
        await AssertSnapshotsAgreeAsync(cluster, "0.7");

        // The restart of the other proposer makes the new one lead.
        await RollBesideLoadAsync(cluster, "proposer", first, NodeUnderTest.Path, ["proposer1"]);
        await RollBesideLoadAsync(cluster, "leader", second, last, ["node1"]);
        await AssertSnapshotsAgreeAsync(cluster, "0.8");

        await RollBesideLoadAsync(cluster, "all", second, NodeUnderTest.Path, ["acceptor2", "node1"]);
        await cluster.UntilClusterVersionAsync("0.9");
        await cluster.ControlAsync("backup", "now", "--wait");
        await cluster.ControlAsync("backup", "verify");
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

    private static async Task AssertRefusedAsync(ProcessCluster cluster, ClusterNode node, string older)
    {
        await node.StopAsync();
        var before = HashFiles();
        node.Program = older;
        node.Start();

        Assert.Equal(2, await node.UntilEndedAsync());
        Assert.Contains("The cluster version is 0.9", node.LogTail(5), StringComparison.Ordinal);
        Assert.Equal(before, HashFiles());
        node.Program = NodeUnderTest.Path;
        node.Start();
        await cluster.UntilReadyAsync(node);

        Dictionary<string, string> HashFiles() => Directory.EnumerateFiles(node.DataFolder, "*", SearchOption.AllDirectories)
            .Where(path => Path.GetFileName(path) != "lock")
            .ToDictionary(path => path, path => Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(path))));
    }

    // The id of a snapshot is its slot and the hash of its bytes.
    private static async Task AssertSnapshotsAgreeAsync(ProcessCluster cluster, string version)
    {
        await cluster.UntilClusterVersionAsync(version);
        var from = (await cluster.LookAsync(cluster["learner1"])).AppliedTo;
        List<(string Own, string Other)> pairs = [];
        await cluster.UntilAsync("both learners have made a snapshot of one slot", async () =>
        {
            await new SampleStore(cluster.Clients[0].Channel).FillAsync();
            pairs = [.. List("learner1").Join(List("node1"), it => it.Slot, it => it.Slot, (own, other) => (own.Hash, other.Hash))];
            return pairs.Count > 0;
        });

        Assert.All(pairs, pair => Assert.Equal(pair.Own, pair.Other));
        await cluster.UntilClusterVersionAsync(version);

        IEnumerable<(ulong Slot, string Hash)> List(string name) => MadeSnapshot().Matches(cluster[name].Log)
            .Select(match => (Slot: ulong.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture), match.Groups[2].Value))
            .Where(it => it.Slot > from);
    }

    [GeneratedRegex(@"saved the snapshot (\d+)#(\w+), \d+ chunks, made from its own store")]
    private static partial Regex MadeSnapshot();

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
