using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Google.Protobuf;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Node.Tests.Processes;

/// <summary>Reads with separate roles in several zones.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class ZoneTests(ITestOutputHelper output)
{
    private const int ValueBytes = 20_000;

    // By name, each client node would take a learner in another zone.
    private static readonly (string Name, string Roles, int Zone)[] Nodes =
    [
        ("voter", "proposer,acceptor", 0),
        ("learner1", "learner", 1), ("learner2", "learner", 2), ("learner3", "learner", 3),
        ("client1", "client", 2), ("client2", "client", 3), ("client3", "client", 1),
    ];

    // On a busy machine, scheduling delays can hide a single millisecond.
    [Theory]
    [LongInlineData(20)]
    [LongInlineData(1)]
    public async Task Less_than_a_tenth_of_the_read_bytes_cross_zones(int milliseconds)
    {
        await using var zones = new ZonedCluster(TimeSpan.FromMilliseconds(milliseconds), Nodes);
        var cluster = zones.Cluster;
        await zones.StartAsync();
        var clock = Stopwatch.StartNew();
        await cluster.UntilAsync("each client node uses its zone's learner", async () =>
            await LearnersAsync(cluster) is ["learner2", "learner3", "learner1"]);
        output.WriteLine($"Settled {clock.Elapsed.TotalSeconds:F1} s after all were ready.");

        await ReadAsync(cluster, readsPerWorker: 20);

        var all = 0.0;
        var local = 0.0;
        foreach (var (name, _, zone) in Nodes.Where(node => node.Roles == "client"))
        {
            var near = Regex.Match(await MetricsAsync(cluster[$"learner{zone}"]), "server_id=\"(\\w+)\"").Groups[1].Value;
            foreach (Match sample in Regex.Matches(await MetricsAsync(cluster[name]), "peer_received_bytes_total{From=\"(\\w+)\"} (.+)"))
            {
                var bytes = double.Parse(sample.Groups[2].Value, CultureInfo.InvariantCulture);
                all += bytes;
                local += sample.Groups[1].Value == near ? bytes : 0;
            }
        }

        output.WriteLine($"{1 - (local / all):P1} of the {all:N0} bytes that client nodes received crossed zones.");
        Assert.InRange(local / all, 0.9, 1);
    }

    [LongFact]
    public async Task Without_a_distance_load_moves_no_client_node()
    {
        await using var zones = new ZonedCluster(TimeSpan.Zero, Nodes);
        await zones.StartAsync();
        string?[] spread = ["learner1", "learner2", "learner3"];
        await zones.Cluster.UntilAsync("client nodes have spread", async () => (await LearnersAsync(zones.Cluster)).SequenceEqual(spread));

        for (var clock = Stopwatch.StartNew(); clock.Elapsed < TimeSpan.FromSeconds(20);)
        {
            await ReadAsync(zones.Cluster, readsPerWorker: 50);
            Assert.Equal(spread, await LearnersAsync(zones.Cluster));
        }
    }

    [LongFact]
    public async Task A_list_from_a_distant_learner_takes_few_round_trips()
    {
        var roundTrip = TimeSpan.FromMilliseconds(80);
        await using var zones = new ZonedCluster(roundTrip, [("node", ZonedCluster.AllRoles, 1), ("far", "client", 2)]);
        await zones.StartAsync();
        using var writer = ZonedCluster.Connect(zones.Cluster["node"]);
        await Parallel.ForAsync(0, 150, async (number, _) => await writer.PutAsync($"k{number}", 100_000));
        var list = new RangeRequest { Key = ByteString.CopyFromUtf8("k"), RangeEnd = ByteString.CopyFromUtf8("l") };

        var times = new List<TimeSpan>();
        while (times.Count < 5)
        {
            var clock = Stopwatch.StartNew();
            Assert.Equal(150, (await new KV.KVClient(zones.Cluster.Clients[1].Channel).RangeAsync(list)).Kvs.Count);
            times.Add(clock.Elapsed);
        }

        output.WriteLine($"15 MB in {string.Join(", ", times.Select(time => $"{time.TotalSeconds:F2}"))} s.");
        Assert.InRange(times.Min() / roundTrip, 1, 20);
    }

    private static Task<string?[]> LearnersAsync(ProcessCluster cluster) =>
        Task.WhenAll(cluster.Of("client").Select(async node => (await cluster.LookAsync(node)).Learner));

    private static Task ReadAsync(ProcessCluster cluster, int readsPerWorker) => Task.WhenAll(cluster.Of("client").Select(async node =>
    {
        using var caller = ZonedCluster.Connect(node);
        await caller.PutAsync("key", ValueBytes);
        await Parallel.ForAsync(
            0, 16 * readsPerWorker, new ParallelOptions { MaxDegreeOfParallelism = 16 }, async (_, _) => await caller.GetAsync("key"));
    }));

    private static async Task<string> MetricsAsync(ClusterNode node)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        return await http.GetStringAsync(new Uri($"http://{node.Host}:{node.WebPort}/metrics"));
    }
}
