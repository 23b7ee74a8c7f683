using System.Collections.Concurrent;
using Google.Protobuf.Reflection;
using Xunit.Abstractions;

namespace Paxos.Operator.Tests.Strangers;

/// <summary>Nothing that the project ships or teaches gives a stranger a key or control.</summary>
[Trait("Area", "kubernetes")]
public sealed class StrangerTests(ITestOutputHelper output)
{
    /// <summary>Deployments with the same kinds of host run only once.</summary>
    private static readonly ConcurrentDictionary<string, (string Name, Task Verdict)> Verdicts = [];

    public static TheoryData<string> Deployments => [.. Catalogue.All.Keys];

    [Theory]
    [MemberData(nameof(Deployments))]
    public async Task A_stranger_gets_neither_a_key_nor_control(string name)
    {
        var deployment = Catalogue.All[name];
        await using var site = new Site();
        var hosts = await deployment.SetUpAsync(site);
        if (hosts.Count == 0)
        {
            output.WriteLine("It starts no store.");
            return;
        }

        var kinds = hosts.Select(host => host.Describe()).Distinct().Order(StringComparer.Ordinal);
        var (judged, verdict) = Verdicts.GetOrAdd($"{deployment.FollowsEtcd} {string.Join('\n', kinds)}", _ => (name, JudgeAsync()));
        output.WriteLine($"Its settings have run as: {judged}");
        await verdict;

        async Task JudgeAsync()
        {
            // Without certificates, etcd too reads a stranger's messages before it drops them. The learner shows what comes of them.
            var methods = Requests.Methods.Where(method => !(deployment.FollowsEtcd && method.Service.Name == "Peer"));
            var (owner, breaches) = await TryAsync(site, hosts, methods, deployment.FollowsEtcd);
            Assert.True(breaches.Count == 0, string.Join('\n', breaches));
            await owner.CheckAsync();
        }
    }

    [Fact]
    public async Task With_insecure_the_stranger_gets_all()
    {
        const int Client = 6001, Peer = 7000;
        var resource = Api.Samples.Read("combined.yaml").Replace("\nspec:\n", "\nspec:\n  insecure: true\n", StringComparison.Ordinal);
        await using var site = new Site();

        // In this order none keeps the next from succeeding. Some of the other methods would wait, as for a lock.
        string[] atPeerPort = ["Admin/GetStatus", "Rescue/Plan", "Rescue/Export", "Acceptors/ChangeAcceptors"];
        string[] atClientPort =
        [
            "KV/Range", "Watch/Watch", "Maintenance/Snapshot", "KV/Put", "Cluster/MemberAdd", "Auth/UserAdd", "Auth/UserGrantRole",
            "Auth/AuthEnable",
        ];
        var (_, breaches) = await TryAsync(site, Pods.OfResource(resource), atPeerPort.Concat(atClientPort).Select(Requests.Find));

        output.WriteLine(string.Join('\n', breaches));
        Assert.All(atPeerPort, name => Assert.Contains(breaches, breach => (breach.Attempt, breach.Port) == (name, Peer)));
        Assert.All(
            [.. atClientPort, .. Requests.Gateway.Keys, "/metrics"],
            name => Assert.Contains(breaches, breach => (breach.Attempt, breach.Port, breach.Succeeded) == (name, Client, true)));
        Assert.Contains(breaches, breach => breach.Attempt == Stranger.Joining);
    }

    [Fact]
    public async Task With_insecure_the_stranger_reads_the_plain_chart()
    {
        await using var site = new Site();
        var hosts = await Pods.OfChartAsync(site, "charts/paxos", "--set", "insecure=true,replicaCount=1");

        var (_, breaches) = await TryAsync(site, hosts, [Requests.Find("KV/Range")]);

        Assert.Contains(breaches, breach => breach is { Attempt: "KV/Range", Port: 2379, Succeeded: true });
    }

    // A change of the patterns that finds nothing would pass.
    [Theory]
    [InlineData("manifests/samples/production.yaml on Kubernetes")]
    [InlineData("manifests/samples/documented.yaml on Swarm")]
    [InlineData("manifests/compose.yaml")]
    [InlineData("charts/paxos-operator")]
    [InlineData("docs/operate/kubernetes.md")]
    [InlineData("docs/operate/machines.md")]
    [InlineData("samples/control-plane/static-pod.yaml as a static pod")]
    [InlineData("docs/reference/etcd-image.md")]
    [InlineData("paxosctl local up")]
    public void The_list_has_each_kind_of_deployment(string name) =>
        Assert.Contains(Catalogue.All.Keys, known => known.StartsWith(name, StringComparison.Ordinal));

    private static async Task<(Owner, IReadOnlyList<Breach>)> TryAsync(
        Site site, IReadOnlyList<HostSetup> hosts, IEnumerable<MethodDescriptor> methods, bool followsEtcd = false)
    {
        await site.StartAsync(hosts);
        var owner = new Owner(site);
        await owner.WriteAsync();
        using var stranger = new Stranger(site);
        return (owner, await stranger.TryAsync(methods, (host, port) => followsEtcd && IsOpenInEtcd(host, port)));
    }

    // Without users and certificates, etcd serves anybody on its client URLs.
    private static bool IsOpenInEtcd(HostSetup host, int port) =>
        host.Setting("trusted-ca-file") is null
        && host.Setting("listen-client-urls")?.Split(',').Any(url => new Uri(url).Port == port) == true;
}
