using System.Net.Sockets;
using System.Text.Json.Nodes;
using Paxos.ApiServer.Processes;
using Paxos.ApiServer.Resources;
using Paxos.Chaos;
using Paxos.Chaos.Machine;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Reading;
using Paxos.Operator.Planning.Objects;

namespace Paxos.ApiServer.Tests;

/// <summary>Real nodes in pods as the operator makes them, on networks as users have them.</summary>
public sealed class OperatorPodTests : IAsyncLifetime
{
    private const int PodsMax = 5;
    private const string Client = "db-client";

    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(90);

    private readonly string _folder = Directory.CreateTempSubdirectory("paxos-pods-").FullName;
    private LoopbackApiServer? _server;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        if (_server is not null)
        {
            // With it the pods end.
            await _server.DisposeAsync();
        }

        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task Callers_that_hear_late_of_a_client_nodes_end_are_not_refused_while_it_is_replaced()
    {
        if (!await StartAsync(new ServerSettings { EndpointsDelay = TimeSpan.FromSeconds(2) }))
        {
            return;
        }

        Create("0.5.0");
        await EventuallyAsync(() => AreReady(List(BuiltIns.Pod)));
        await EventuallyAsync(() => Endpoints().Count == 2);
        var first = Endpoints()[0]["targetRef"]!;
        using var replaced = new CancellationTokenSource();
        var calling = CallAsync(replaced.Token);

        var pods = $"api/v1/namespaces/default/pods/{first["name"]}";
        await new ApiClient(_server!.Address).SendAsync(HttpMethod.Delete, pods);
        await _server.Cluster.RestAsync();
        Assert.Contains(Endpoints(), endpoint => IsOf(endpoint, first));
        await EventuallyAsync(() => Endpoints().TrueForAll(endpoint => !IsOf(endpoint, first)));
        await EventuallyAsync(() => Endpoints().Count == 2);
        await replaced.CancelAsync();

        Assert.Empty(await calling);
    }

    [Fact]
    public async Task Where_there_is_IPv6_alone_nodes_find_each_other_and_become_ready()
    {
        if (!await StartAsync(new ServerSettings(), isIpv6: true))
        {
            return;
        }

        Create("0.5.0");

        await EventuallyAsync(() => AreReady(List(BuiltIns.Pod)));
        await EventuallyAsync(() => Endpoints().Count == 2);
        Assert.All(List(BuiltIns.Pod), pod => Assert.StartsWith("fd", (string?)pod["status"]!["podIPs"]![0]!["ip"]));
        Assert.All(List(BuiltIns.EndpointSlice), slice => Assert.Equal("IPv6", (string?)slice["addressType"]));
    }

    // The operator gives nodes before 0.3.0 the address 0.0.0.0. They run, and nobody reaches them.
    [Fact]
    public async Task Where_there_is_IPv6_alone_nodes_that_listen_on_IPv4_are_started_again_and_again()
    {
        if (!await StartAsync(new ServerSettings(), isIpv6: true))
        {
            return;
        }

        Create("0.1.0", startupTries: 5);

        var log = Path.Combine(_folder, "default.db-acceptor1-0.log");
        await EventuallyAsync(() => List(BuiltIns.Pod).Count(pod => Restarts(pod) > 0) == PodsMax && IsListening(log));
        Assert.DoesNotContain(List(BuiltIns.Pod), Controllers.World.IsReady);
    }

    private async Task<bool> StartAsync(ServerSettings settings, bool isIpv6 = false)
    {
        var obstacle = isIpv6 && !Socket.OSSupportsIPv6 ? "this machine has no IPv6" : await Networks.ObstacleAsync();
        if (obstacle is not null)
        {
            Console.WriteLine($"No pods as processes: {obstacle}");
            return false;
        }

        var pods = await ProcessPods.StartAsync(Image, _folder, PodsMax, new Progress(Console.Out), isIpv6);
        _server = await LoopbackApiServer.StartAsync(settings with { Pods = pods });
        return true;
    }

    // This machine's own files stand for an image; the program is the one that was built beside this test.
    private static PodImage? Image(string name) => new("/",
    [
        "/usr/bin/env",
        $"DOTNET_ROOT={Path.GetDirectoryName(Environment.ProcessPath)}",
        Path.Combine(AppContext.BaseDirectory, "paxos-node"),
    ]);

    // The pods' user is the platform's: that of the image may not read a checkout in somebody's home.
    private void Create(string version, int? startupTries = null)
    {
        var reading = ClusterReader.Read($$"""
            apiVersion: paxos.dev/v1alpha1
            kind: PaxosCluster
            metadata: {name: db, namespace: default}
            spec:
              version: "{{version}}"
              podUser: Platform
              image: {repository: paxos-node}
              acceptors: {replicas: 1, storage: {size: 1Gi} }
              proposers: {replicas: 1}
              learners: {replicas: 1}
            """);
        Assert.Empty(reading.Errors);
        foreach (var made in DesiredObjects.ToList(DesiredObjects.Build(reading.Cluster!))["items"]!.AsArray())
        {
            var container = made!["spec"]?["template"]?["spec"]?["containers"]?[0];

            // A pod's own /tmp would hide the program of a checkout that is in this machine's /tmp.
            container?["volumeMounts"]?.AsArray().RemoveAll(mount => (string?)mount!["mountPath"] == "/tmp");
            if (startupTries is { } tries && container?["startupProbe"] is { } probe)
            {
                probe["failureThreshold"] = tries;
            }

            var type = _server!.Writer.Catalog.All.Single(type => type.Kind == (string?)made!["kind"]);
            _server.Writer.Create(type, "default", (JsonObject)made!.DeepClone(), new Writing.WriteOptions { Manager = "test" });
        }
    }

    // Dials every endpoint in turn, as long as it is published, and returns those that refused.
    private async Task<List<string>> CallAsync(CancellationToken end)
    {
        var refused = new List<string>();
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (!end.IsCancellationRequested)
        {
            foreach (var endpoint in Endpoints())
            {
                using var caller = new TcpClient();
                try
                {
                    await caller.ConnectAsync((string)endpoint["addresses"]![0]!, NodeImage.ClientPort, CancellationToken.None);
                }
                catch (SocketException e)
                {
                    refused.Add($"{endpoint["targetRef"]!["name"]}: {e.SocketErrorCode}");
                }
            }

            await pace.WaitForNextTickAsync(CancellationToken.None);
        }

        return refused;
    }

    private IReadOnlyList<JsonObject> List(ResourceType type) => _server!.Store.List(type, "default").Objects;

    private List<JsonNode> Endpoints() =>
    [
        .. List(BuiltIns.EndpointSlice).Where(slice => Controllers.World.NameOf(slice) == Client)
            .SelectMany(slice => slice["endpoints"]!.AsArray().Select(endpoint => endpoint!)),
    ];

    private static bool AreReady(IReadOnlyList<JsonObject> pods) => pods.Count == PodsMax && pods.All(Controllers.World.IsReady);

    private static int? Restarts(JsonObject pod) => pod["status"]?["containerStatuses"]?[0]?["restartCount"].AsInt();

    private static bool IsListening(string log)
    {
        using var reader = new StreamReader(new FileStream(log, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return reader.ReadToEnd().Contains("Now listening on: http://0.0.0.0:", StringComparison.Ordinal);
    }

    private static bool IsOf(JsonNode endpoint, JsonNode pod) => (string?)endpoint["targetRef"]!["uid"] == (string?)pod["uid"];

    private async Task EventuallyAsync(Func<bool> holds)
    {
        using var end = new CancellationTokenSource(WaitMax);
        while (true)
        {
            var changed = _server!.Store.NextChange;
            if (holds())
            {
                return;
            }

            await changed.WaitAsync(end.Token);
        }
    }
}
