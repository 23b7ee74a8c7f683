using System.Net;
using Grpc.Net.Client;
using Paxos.Node.Clustering;
using Paxos.Node.Settings;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;
using Paxos.Processes.Gray;

namespace Paxos.Node.Tests.Processes;

/// <summary>Nodes that listen on a network, each in a namespace of its own. The test calls them as another machine.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class ClosedClusterTests : IAsyncLifetime, IDisposable
{
    private const string Password = "a-long-password";
    private const string Open = "it is open to anybody on its network";

    private static readonly Dictionary<string, string> Insecure = new() { ["PAXOS_INSECURE"] = "true" };
    private static readonly ClusterShape OneOfEach = new(1, 1, 1, 1);

    private readonly IsolatedCluster network = new();
    private readonly ScratchFolder folder = new();
    private readonly HttpClient http = new(new SocketsHttpHandler { UseProxy = false });

    private ProcessCluster Cluster => network.Nodes!;

    private string RootPassword => $"initialRootPasswordFile: {folder.Sub("password")}";

    public Task InitializeAsync() => File.WriteAllTextAsync(folder.Sub("password"), Password);

    public Task DisposeAsync() => network.DisposeAsync().AsTask();

    public void Dispose()
    {
        http.Dispose();
        folder.Dispose();
    }

    [Fact]
    public async Task Nodes_found_an_open_cluster_only_with_the_word_and_it_then_stays_open_without_it()
    {
        await network.PlaceAsync(NodeUnderTest.Path, ClusterShape.PlaceCombined(3), hasTls: false, "replaceAfterSeconds: 1");
        Cluster.StartMissing();
        foreach (var node in Cluster.Nodes)
        {
            await Cluster.UntilLoggedAsync(node, "paxosctl tls create tls --node ");
            await Cluster.UntilAsync(
                "it says why", async () => (await node.ObstacleAsync())?.Contains("founds none", StringComparison.Ordinal) == true);
        }

        await RestartAllAsync(Insecure);
        Assert.Equal(0, (await RunAsync(Cluster.Nodes[0], "put", "colour", "blue")).ExitCode);
        await RestartAllAsync([]);
        await Cluster.Nodes[0].StartBlankAsync();
        await Cluster.UntilReadyAsync();

        Assert.Equal("blue\n", (await RunAsync(Cluster.Nodes[0], "get", "colour", "--print-value-only")).Output);
        Assert.Single((await RunAsync(Cluster.Nodes[0], "nodes")).Output.Split(Open)[1..]);
    }

    [Theory]
    [InlineData(false, true, "its peer port admits anybody")]
    [InlineData(true, false, "its client port admits anybody")]
    public async Task A_single_node_that_would_admit_anybody_writes_nothing(bool hasTls, bool hasPassword, string reason)
    {
        await network.PlaceAsync(NodeUnderTest.Path, ClusterShape.PlaceCombined(1), hasTls, hasPassword ? [RootPassword] : []);
        var node = Cluster.Nodes[0];

        node.Start();

        Assert.Equal(NodeExitCode.WrongSettings, await node.UntilEndedAsync());
        Assert.Contains(reason, node.Log, StringComparison.Ordinal);
        Assert.Contains($"--node {node.Name} --host {node.Host}'", node.Log, StringComparison.Ordinal);
        Assert.False(Directory.Exists(node.DataFolder) && Directory.EnumerateFileSystemEntries(node.DataFolder).Any());
    }

    [Fact]
    public async Task No_lost_setting_opens_a_closed_cluster_and_the_word_does()
    {
        await network.PlaceAsync(NodeUnderTest.Path, OneOfEach.Place(), hasTls: true);
        var (learner, client) = (Cluster.Of("learner")[0], Cluster.Of("client")[0]);
        Cluster.Configure(client, Cluster.Tls, "clientCertAuth: true");
        await RestartAllAsync([]);
        Assert.DoesNotContain(Open, (await RunAsync(client, [.. AsRoot(), "nodes"])).Output, StringComparison.Ordinal);

        // The client node has no disk, and the learner has founded nothing.
        Cluster.Configure(client, Cluster.Tls, "allowPlain: [client]");
        await RestartAsync(client);
        using var stranger = GrpcChannel.ForAddress($"http://{client.Host}:{client.ClientPort}", new() { HttpClient = http });
        Assert.Equal(
            "Auth.AuthStatus Auth.Authenticate Replica.GetStatus",
            string.Join(' ', await AllMethods.FindUnrefusedAsync(stranger, [], "The cluster is closed")));
        Assert.Equal(0, (await RunAsync(client, [.. AsRoot(), "put", "colour", "blue"])).ExitCode);

        await learner.StopAsync();
        Cluster.Configure(learner, certificates: null);
        learner.Start();
        Assert.Equal(NodeExitCode.WrongSettings, await learner.UntilEndedAsync());
        Assert.Contains("cluster is closed, and its peer port admits anybody", learner.Log, StringComparison.Ordinal);

        Cluster.Configure(learner, Cluster.Tls);
        await RestartAllAsync(Insecure);
        await RestartAllAsync([]);
        Assert.Equal("blue\n", (await RunAsync(client, "get", "colour", "--print-value-only")).Output);
    }

    [Fact]
    public async Task A_node_of_a_cluster_from_loopback_does_not_move_to_a_network_unguarded()
    {
        await network.PlaceAsync(NodeUnderTest.Path, ClusterShape.PlaceCombined(1), hasTls: false);
        var node = Cluster.Nodes[0];
        await using (var local = await CombinedCluster.StartAsync(1))
        {
            await local.Nodes[0].StopAsync();
            Directory.CreateDirectory(Path.GetDirectoryName(node.DataFolder)!);
            Directory.Move(local.Nodes[0].DataFolder, node.DataFolder);
        }

        node.Start();

        Assert.Equal(NodeExitCode.WrongSettings, await node.UntilEndedAsync());
        Assert.True(File.Exists($"{node.DataFolder}/{ClosedRecord.FileName}"));
        Assert.Contains("This node's cluster is closed", node.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_users_the_pages_need_a_login_unless_they_are_public_and_authentication_stays_on()
    {
        await network.PlaceAsync(NodeUnderTest.Path, OneOfEach.Place(), hasTls: true);
        var client = Cluster.Of("client")[0];
        Configure("metricsPort: 9090");
        await RestartAllAsync([]);
        string[] root = [$"--user=root:{Password}"];
        Assert.Equal(0, (await RunAsync(client, [.. root, "quota", "set", "secret/", "1MiB"])).ExitCode);
        Assert.NotEqual(0, (await RunAsync(client, "get", "secret/key")).ExitCode);

        foreach (var node in Cluster.Nodes)
        {
            Assert.Equal("/metrics /readyz", await FindServedAsync(node, node.WebPort));
            Assert.Equal("/metrics /readyz", await FindServedAsync(node, 9090));
        }

        Assert.Contains("with insecure first", (await RunAsync(client, [.. root, "auth", "disable"])).Error, StringComparison.Ordinal);

        Configure("publicPages: true");
        await RestartAllAsync([]);
        Assert.NotEqual(0, (await RunAsync(client, "get", "secret/key")).ExitCode);
        foreach (var node in Cluster.Nodes)
        {
            Assert.Equal("/logs /metrics /readyz /status.json /view-logs", await FindServedAsync(node, node.WebPort));
        }

        void Configure(string setting)
        {
            foreach (var node in Cluster.Nodes)
            {
                Cluster.Configure(node, certificates: null, [.. Cluster.Tls!.PeerSettingsOf(node.Name), RootPassword, setting]);
            }
        }
    }

    private static Task<CommandLine.Outcome> RunAsync(ClusterNode node, params string[] arguments) =>
        CommandLine.RunAsync([$"--endpoints={node.Host}:{node.ClientPort}", .. arguments]);

    private string[] AsRoot() => Cluster.Tls!.Files.FilesOfRoot.ToOptions().Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private async Task<string> FindServedAsync(ClusterNode node, int port)
    {
        var served = new List<string>();
        foreach (var path in new[] { "/logs", "/metrics", "/readyz", "/status.json", "/view-logs" })
        {
            using var response = await http.GetAsync(new Uri($"http://{node.Host}:{port}{path}"));
            Assert.DoesNotContain("secret/", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
            served.AddRange(response.StatusCode == HttpStatusCode.OK ? [path] : []);
        }

        return string.Join(' ', served);
    }

    private async Task RestartAsync(ClusterNode node)
    {
        await node.KillAsync();
        node.Start();
        await Cluster.UntilReadyAsync();
    }

    private async Task RestartAllAsync(Dictionary<string, string> variables)
    {
        await Task.WhenAll(Cluster.Nodes.Where(node => node.IsRunning).Select(node => node.KillAsync()));
        Cluster.SetVariables(variables);
        Cluster.StartMissing();
        await Cluster.UntilReadyAsync();
    }
}
