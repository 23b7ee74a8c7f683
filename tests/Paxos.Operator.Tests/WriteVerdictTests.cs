using System.Diagnostics;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Api.Status;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Node.Tests.Disk;
using Paxos.Node.Tests.Observability.Pages;
using Paxos.Operator.Tests.Planning;
using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Operator.Tests;

/// <summary>
/// Each limit is named alike by the refusal, by the summary of another client node, by a learner's page, by an acceptor's metric, and by
/// the condition that the operator makes of the leader's status.
/// </summary>
[Trait("Area", "node")]
[Trait("Rule", "S2")]
public sealed class WriteVerdictTests(BrowserFixture browser, ITestOutputHelper output) : IClassFixture<BrowserFixture>
{
    private int keys;

    [Fact]
    public async Task The_quota_of_a_prefix_and_then_that_of_the_store()
    {
        await using var cluster = Create("quotaMebibytes: 4");
        await StartAsync(cluster);
        await RunAsync(cluster, "quota", "set", "keys/", "1MiB");

        await FillAsync(cluster, "PrefixQuota", "", "its quota of 1048576 bytes");
        await RunAsync(cluster, "quota", "remove", "keys/");
        await UntilTakenAsync(cluster);
        await FillAsync(cluster, "Quota", "client1", "the quota is 4096 KiB at client1");
        await RunAsync(cluster, "del", "keys/", "--prefix");
        await RunAsync(cluster, "alarm", "disarm");
        await UntilTakenAsync(cluster);
    }

    [Fact]
    public async Task The_memory_of_a_learner()
    {
        await using var cluster = Create("memoryMebibytes: 256");
        await StartAsync(cluster);

        await FillAsync(cluster, "Memory", "learner1", "the memory of learner1 holds a store of", keyBytes: 4_000);
    }

    [RootFact]
    public Task The_disk_of_a_learner() => FillDiskAsync("learner1", 460, "LearnerDisk", "the disk of learner1 is nearly full");

    [RootFact]
    public Task The_disk_of_an_acceptor() => FillDiskAsync("acceptor1", 24, "AcceptorDisk", "free space on the disk of acceptor1");

    private static ProcessCluster Create(params string[] settings) => new(NodeUnderTest.Path, new ClusterShape(1, 1, 1, 2), settings);

    private static Task StartAsync(ProcessCluster cluster)
    {
        cluster.StartMissing();
        return cluster.UntilReadyAsync();
    }

    private static async Task<string> RunAsync(ProcessCluster cluster, params string[] words) =>
        (await CommandLine.RunAsync(["--endpoints", cluster.Clients[1].Endpoint, .. words])).Output;

    private static async Task<string> GetAsync(ClusterNode node, string path)
    {
        using var http = new HttpClient();
        return await http.GetStringAsync(new Uri($"http://127.0.0.1:{node.WebPort}{path}"));
    }

    private static async Task<string> ReadMetricAsync(ProcessCluster cluster) => (await GetAsync(cluster["acceptor1"], "/metrics"))
        .Split('\n').Single(line => line.StartsWith("paxos_write_limit", StringComparison.Ordinal) && line.EndsWith('1'));

    private static async Task<string> ReadConditionAsync(ProcessCluster cluster)
    {
        var report = NodeReport.Parse(await GetAsync(cluster["proposer1"], "/status.json"));
        var pods = SimulatedClusters.Changeable();
        (pods.ServiceState, pods.Sentence) = (report.Service!.State, report.Service.Sentence);
        pods.Alarms.AddRange(report.Alarms);
        var ready = pods.Status().Conditions.Single(condition => condition.Type == "Ready");
        return $"Ready={ready.Status} {ready.Reason}: {ready.Message}";
    }

    private async Task FillDiskAsync(string node, int mebibytes, string limit, string words)
    {
        using var disk = MountedDisk.Tmpfs(mebibytes << 10);
        await using var cluster = Create("memoryMebibytes: 256", "journalSegmentMebibytes: 4");
        Directory.CreateSymbolicLink(cluster[node].DataFolder, disk.Path);
        await StartAsync(cluster);

        await FillAsync(cluster, limit, node, words);
        disk.Resize(2 * mebibytes << 10);
        await UntilTakenAsync(cluster);
    }

    private async Task FillAsync(ProcessCluster cluster, string limit, string node, string words, int keyBytes = 0)
    {
        await using var page = await browser.OpenAsync();
        await page.GoToAsync($"http://127.0.0.1:{cluster["learner1"].WebPort}/");
        var sinceTaken = Stopwatch.StartNew();
        string[] texts = [];
        var metric = "";
        await cluster.UntilAsync($"all name {limit}", async () =>
        {
            string? refusal;
            while ((refusal = await TryWriteAsync(cluster, keyBytes)) is null)
            {
                sinceTaken.Restart();
            }

            var summary = (await RunAsync(cluster, "nodes")).Trim().Split('\n')[^1];
            texts = [refusal, summary, await page.TextAsync("#reason"), await ReadConditionAsync(cluster)];
            metric = await ReadMetricAsync(cluster);
            return texts.All(text => text.Contains(words, StringComparison.OrdinalIgnoreCase))
                && metric == $$"""paxos_write_limit{limit="{{limit}}",member="{{node}}"} 1""";
        });

        output.WriteLine($"{limit}, {sinceTaken.Elapsed.TotalSeconds:0.0} s after the last write that was taken");
        output.WriteLine($"  refusal: {texts[0]}\n  summary: {texts[1]}\n  page: {texts[2]}\n  condition: {texts[3]}\n  metric: {metric}");
        TestRun.AssertTookAtMost(TimeSpan.FromSeconds(10), sinceTaken.Elapsed, $"naming {limit}");
    }

    private Task UntilTakenAsync(ProcessCluster cluster) => cluster.UntilAsync("no limit is named, and writes go on", async () =>
        (await ReadMetricAsync(cluster)).Contains("None", StringComparison.Ordinal) && await TryWriteAsync(cluster, keyBytes: 0) is null);

    // Keys stay in memory, and large values leave it.
    private async Task<string?> TryWriteAsync(ProcessCluster cluster, int keyBytes)
    {
        var value = ByteString.CopyFrom(new byte[keyBytes > 0 ? 0 : 40_000]);
        var puts = Enumerable.Range(0, keyBytes > 0 ? 100 : 10)
            .Select(_ => new RequestOp { RequestPut = new() { Key = EtcdPort.Bytes($"keys/{keys++}".PadRight(keyBytes)), Value = value } });
        try
        {
            var kv = new KV.KVClient(cluster.Clients[0].Channel);
            await kv.TxnAsync(new() { Success = { puts } }, deadline: DateTime.UtcNow.AddSeconds(3));
            return null;
        }
        catch (RpcException failure)
        {
            var reason = failure.Trailers.GetValue("paxos-service") ?? failure.Trailers.GetValue("paxos-refusal");
            return failure.StatusCode == StatusCode.ResourceExhausted ? $"{failure.Status.Detail}: {reason}" : failure.Status.Detail;
        }
    }
}
