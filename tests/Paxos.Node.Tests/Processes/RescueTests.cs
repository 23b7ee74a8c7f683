using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Grpc.Net.Client;
using Paxos.Node.Protos;
using Paxos.Node.Tests.Archiving;
using Paxos.Node.Tests.Cli;
using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Node.Tests.Processes;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class RescueTests(ITestOutputHelper output) : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("paxos-rescue-").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task A_cluster_without_a_majority_continues_as_a_new_one_with_the_writes_that_only_an_acceptor_has()
    {
        await using var old = Place(new ClusterShape(Proposers: 1, Clients: 1));
        await old.UntilReadyAsync();
        await RunAsync(old, 0, "OK", "put a 1");
        await old.UntilAsync("all acceptors are known", async () => (await PlanAsync(old)).Contains("no rescue is needed"));
        await old.UntilAsync("learner1 has the write", async () => Regex.IsMatch(await PlanAsync(old), @"learner1 +answers +\d+ +2"));

        // acceptor1 must vote for the next write, and the only learner that applies it is lost.
        await Task.WhenAll(old["learner1"].StopAsync(), old["acceptor3"].KillAsync());
        await RunAsync(old, 0, "OK", "put b 2");
        await Task.WhenAll(old.Nodes.Where(node => node.IsRunning).Select(node => node.KillAsync()));
        old["acceptor1"].Start();
        await old.UntilAsync("acceptor1 runs", async () => await old["acceptor1"].LookAsync() is not null);
        Array.ForEach(["learner1", "client1"], name => old[name].Start());

        // The learner's first plan comes before gossip has found acceptor1.
        var plan = string.Empty;
        await old.UntilAsync("a first plan", async () => (plan = await PlanAsync(old, old["learner1"].PeerAddress)).Contains("--lost"));
        Assert.DoesNotContain("--lost acceptor1", plan, StringComparison.Ordinal);
        await old.UntilAsync("a plan", async () => (plan = await PlanAsync(old)).Split("--lost").Length == 3);
        output.WriteLine(plan);
        var file = old["learner1"].DataFolder + ".snapshot";
        var begin = $"{plan[plan.IndexOf("rescue begin", StringComparison.Ordinal)..].TrimEnd()} --file {file}";

        await RunAsync(old, 2, "needs --cluster", "rescue begin");
        await RunAsync(old, 1, "--cluster names another one", begin.Replace("--cluster ", "--cluster 0"));
        await RunAsync(old, 1, "--lost must name exactly", begin.Replace("acceptor2=", "acceptor1="));
        await RunAsync(old, 1, "learner2 is not one", begin.Replace("--from learner1", "--from learner2"));
        Assert.False(File.Exists(file));
        await RunAsync(old, 0, $"--restore-from {file}", begin);
        await using var fresh = Place(new ClusterShape(Proposers: 1, Acceptors: 1, Learners: 1, Clients: 1), $"restoreFrom: {file}");
        await fresh.UntilReadyAsync();
        await RunAsync(fresh, 0, "a\n1\nb\n2\n", "get a c");
        await RunAsync(old, 2, "no backup is overwritten", begin);

        old["acceptor2"].Start();
        await RunAsync(old, 1, "acceptor1, acceptor2 can", begin + "2");
    }

    [Fact]
    public async Task A_learner_saves_only_without_a_majority_and_a_cluster_from_its_file_continues_the_archive()
    {
        string[] archive = [$"archive: {folder}", "archiveInterval: 1s"];
        await using var old = Place(new ClusterShape(Proposers: 1, Learners: 1, Clients: 1), archive);
        await old.UntilReadyAsync();
        await RunAsync(old, 0, "OK", "put a 1");
        await RunAsync(old, 0, string.Empty, "backup now --wait");
        var learner = old["learner1"];
        var file = $"{learner.DataFolder}/rescue.snapshot";

        Assert.Contains("can still elect", (string?)(await SaveAsync("first"))["failure"], StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(learner.DataFolder, "rescue*"));
        await Task.WhenAll(old["acceptor2"].KillAsync(), old["acceptor3"].KillAsync());
        Assert.Equal(2, (long?)(await SaveAsync("second"))["revision"]);
        await learner.StopAsync();

        await using var fresh = Place(new(Proposers: 1, Acceptors: 1, Learners: 1, Clients: 1), [.. archive, $"restoreFrom: {file}"]);
        await fresh.UntilReadyAsync();
        await RunAsync(fresh, 0, "a\n1\n", "get a");
        await RunAsync(fresh, 0, string.Empty, "backup now --wait");
        await RunAsync(fresh, 0, "Superseded", $"backup list --archive {folder}");

        async Task<JsonNode> SaveAsync(string request)
        {
            using var channel = GrpcChannel.ForAddress($"http://{learner.PeerAddress}");
            using var web = new HttpClient();
            var plan = await new Rescue.RescueClient(channel).PlanAsync(new());
            JsonNode? outcome = null;
            await old.UntilAsync("the export ends", async () =>
            {
                await new RescueSource.RescueSourceClient(channel).SaveAsync(new() { ClusterId = plan.ClusterId, Request = request });
                outcome = JsonNode.Parse(await web.GetStringAsync($"http://{learner.Host}:{learner.WebPort}/status.json"))!["rescue"];
                return (string?)outcome?["request"] == request && (outcome!["revision"] ?? outcome["failure"]) is not null;
            });
            return outcome!;
        }
    }

    [LongFact]
    public async Task Only_root_rescues_a_store_with_users_even_at_a_client_node_that_has_forgotten_them()
    {
        await using var old = Place(new ClusterShape(Proposers: 1, Learners: 1, Clients: 1));
        await old.UntilReadyAsync();
        foreach (var command in new[] { "user add root:pw", "user grant-role root root", "auth enable", "--user root:pw put a 1" })
        {
            await RunAsync(old, 0, string.Empty, command);
        }

        await Task.WhenAll(old["acceptor2"].KillAsync(), old["acceptor3"].KillAsync());
        var plan = string.Empty;
        string[] asRoot = ["--endpoints", old.Clients[0].Endpoint, "--user", "root:pw", "rescue", "plan"];
        await old.UntilAsync("a plan", async () => (plan = (await CommandLine.RunAsync(asRoot)).Output).Split("--lost").Length == 3);
        var file = old["learner1"].DataFolder + ".snapshot";
        var begin = $"{plan[plan.IndexOf("rescue begin", StringComparison.Ordinal)..].TrimEnd()} --file {file}";
        await RunAsync(old, 0, file, $"--user root:pw {begin}");

        await old["client1"].KillAsync();
        old["client1"].Start();
        string[] asStranger = ["--endpoints", old.Clients[0].Endpoint];
        await old.UntilAsync("a stranger's plan is refused", async () =>
            (await CommandLine.RunAsync([.. asStranger, "rescue", "plan"])).Error.Contains("etcdserver: no leader"));
        Assert.NotEqual(0, (await CommandLine.RunAsync([.. asStranger, .. (begin + "2").Split(' ')])).ExitCode);
        Assert.False(File.Exists(file + "2"));
    }

    [Fact]
    public async Task A_former_leader_beside_emptied_members_serves_from_its_own_store()
    {
        await using var cluster = await CombinedCluster.StartAsync(3);
        await RunAsync(cluster, 0, "OK", "put a 1");
        var survivor = await cluster.LeaderAsync();
        var others = cluster.Nodes.Where(node => node != survivor).ToList();
        await Task.WhenAll(others.Select(node => node.KillAsync()));
        await Task.WhenAll(others.Select(node => node.StartBlankAsync()));
        await cluster.UntilLoggedAsync(survivor, "bring back the data folder");

        // Root's login for a rescue is such a read.
        var outcome = await CommandLine.RunAsync(["--endpoints", $"127.0.0.1:{survivor.ClientPort}", "get", "a", "--consistency", "s"]);

        Assert.Equal("a\n1\n", outcome.Output + outcome.Error);
    }

    [Fact]
    public async Task A_survivor_that_was_away_reads_how_far_the_archive_has_gone()
    {
        await using var cluster = await ArchivingCluster.StartAsync(3, folder);
        var survivor = cluster.Nodes[2];
        await survivor.StopAsync();
        await RunAsync(cluster, 0, "OK", "put late 1");
        await cluster.UntilArchivedAsync();
        await Task.WhenAll(cluster.Nodes.Where(node => node.IsRunning).Select(node => node.KillAsync()));
        survivor.Start();
        await cluster.UntilAsync("the survivor runs", async () => await survivor.LookAsync() is not null);

        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        JsonNode status = null!;
        await cluster.UntilAsync("it has read the archive", async () =>
        {
            status = JsonNode.Parse(await http.GetStringAsync(new Uri($"http://127.0.0.1:{survivor.WebPort}/status.json")))!;
            return status["archive"]?["end"]?["slot"] is not null;
        });

        Assert.True((long)status["archive"]!["end"]!["slot"]! > (long)status["learner"]!["appliedTo"]!, $"{status["archive"]}");
    }

    [LongFact]
    public async Task A_store_of_twice_the_memory_is_rescued_with_the_large_values_that_only_an_acceptor_has()
    {
        const int Count = 10_000, Late = 200;
        const string Memory = "memoryMebibytes: 256";
        await using var old = Place(new ClusterShape(Proposers: 1, Clients: 1), Memory);
        await old.UntilReadyAsync();
        await LargeValues.WriteAsync(old.Clients[0], Count, round: 1);
        await old.UntilAsync("learner1 has them", async () => await old["learner1"].LookAsync() is { Values.Count: Count });
        await Task.WhenAll(old["learner1"].StopAsync(), old["acceptor3"].KillAsync());
        await LargeValues.WriteAsync(old.Clients[0], Late, round: 2);
        await Task.WhenAll(old.Nodes.Where(node => node.IsRunning).Select(node => node.KillAsync()));
        Array.ForEach(["acceptor1", "learner1", "client1"], name => old[name].Start());
        var plan = string.Empty;
        await old.UntilAsync("a plan", async () => (plan = await PlanAsync(old)).Split("--lost").Length == 3 && plan.Contains("--from"));
        var file = old["learner1"].DataFolder + ".snapshot";

        await RunAsync(old, 0, "Saved", $"{plan[plan.IndexOf("rescue begin", StringComparison.Ordinal)..].TrimEnd()} --file {file}");
        await using var fresh = Place(new(Proposers: 1, Acceptors: 1, Learners: 1, Clients: 1), Memory, $"restoreFrom: {file}");
        await fresh.UntilReadyAsync();

        await LargeValues.CheckAsync(fresh.Clients[0], Late, round: 2);
        await LargeValues.WriteAsync(fresh.Clients[0], Late, round: 1);
        await LargeValues.CheckAsync(fresh.Clients[0], Count, round: 1);
    }

    private static ProcessCluster Place(ClusterShape shape, params string[] settings)
    {
        var cluster = new ProcessCluster(NodeUnderTest.Path, shape, ["journalSegmentMebibytes: 4", .. settings]);
        cluster.StartMissing();
        return cluster;
    }

    private static async Task<string> PlanAsync(ProcessCluster cluster, string? endpoint = null) =>
        (await CommandLine.RunAsync(["--endpoints", endpoint ?? cluster.Clients[0].Endpoint, "rescue", "plan"])).Output;

    private async Task RunAsync(ProcessCluster cluster, int exitCode, string words, string command)
    {
        var outcome = await CommandLine.RunAsync(["--endpoints", cluster.Clients[0].Endpoint, .. command.Split(' ')]);
        output.WriteLine($"$ {command}\n{outcome.Error}{outcome.Output}");
        Assert.True((outcome.Error + outcome.Output).Contains(words), $"No '{words}' in: {outcome.Error}{outcome.Output}");
        Assert.Equal(exitCode, outcome.ExitCode);
    }
}
