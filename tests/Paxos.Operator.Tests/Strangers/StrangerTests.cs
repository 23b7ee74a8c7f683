using Xunit.Abstractions;

namespace Paxos.Operator.Tests.Strangers;

/// <summary>Nothing that the project ships or teaches gives a stranger a key or control.</summary>
[Trait("Area", "kubernetes")]
public sealed class StrangerTests(ITestOutputHelper output)
{
    public static TheoryData<string> Deployments => [.. Catalogue.All.Keys];

    [Theory]
    [MemberData(nameof(Deployments))]
    public async Task A_stranger_gets_neither_a_key_nor_control(string name)
    {
        var deployment = Catalogue.All[name];
        await using var site = new Site();
        var hosts = await deployment.SetUpAsync(site);
        output.WriteLine($"Hosts: {string.Join(' ', hosts.Select(host => host.Name))}");
        if (hosts.Count == 0)
        {
            return;
        }

        var (owner, breaches) = await TryAsync(site, hosts, (host, port) => deployment.FollowsEtcd && IsOpenInEtcd(host, port));

        Assert.True(breaches.Count == 0, string.Join('\n', breaches));
        await owner.CheckAsync();
    }

    [Fact]
    public async Task With_insecure_the_stranger_gets_all()
    {
        const int Client = 6001, Peer = 7000;
        var resource = Api.Samples.Read("combined.yaml").Replace("\nspec:\n", "\nspec:\n  insecure: true\n", StringComparison.Ordinal);
        await using var site = new Site();

        var (_, breaches) = await TryAsync(site, Pods.OfResource(resource), (_, _) => false);

        HashSet<(string, int)> expected =
        [
            ("KV/Range", Client), ("Watch/Watch", Client), ("Maintenance/Snapshot", Client), ("KV/Put", Client), ("Auth/UserAdd", Client),
            ("Auth/UserGrantRole", Client), ("Auth/AuthEnable", Client), ("Cluster/MemberAdd", Client), ("/v3/kv/range", Client),
            ("/v3/watch", Client), ("/metrics", Client), ("Admin/GetStatus", Peer), ("Rescue/Plan", Peer), (Stranger.Joining, 0),
        ];
        output.WriteLine(string.Join('\n', breaches));
        Assert.Superset(expected, breaches.Where(breach => breach.Succeeded).Select(breach => (breach.Attempt, breach.Port)).ToHashSet());
        Assert.Contains(breaches, breach => breach is { Attempt: "Acceptors/ChangeAcceptors", Port: Peer });
        Assert.Contains(breaches, breach => breach is { Attempt: "Rescue/Export", Port: Peer });
    }

    [Fact]
    public async Task So_does_one_who_calls_the_plain_chart_with_insecure()
    {
        await using var site = new Site();

        var (_, breaches) = await TryAsync(site, await Pods.OfChartAsync(site, "charts/paxos", "--set", "insecure=true"), (_, _) => false);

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
    [InlineData("docs/operate/control-plane.md")]
    [InlineData("docs/reference/etcd-image.md")]
    [InlineData("paxosctl local up")]
    public void The_list_has_each_kind_of_deployment(string name) =>
        Assert.Contains(Catalogue.All.Keys, known => known.StartsWith(name, StringComparison.Ordinal));

    private static async Task<(Owner, IReadOnlyList<Breach>)> TryAsync(
        Site site, IReadOnlyList<HostSetup> hosts, Func<HostSetup, int, bool> skips)
    {
        await site.StartAsync(hosts);
        var owner = new Owner(site);
        await owner.WriteAsync();
        using var stranger = new Stranger(site);
        return (owner, await stranger.TryAllAsync(skips));
    }

    // Without users and certificates, etcd serves anybody on its client URLs.
    private static bool IsOpenInEtcd(HostSetup host, int port) =>
        host.Setting("trusted-ca-file") is null
        && host.Setting("listen-client-urls")?.Split(',').Any(url => new Uri(url).Port == port) == true;
}
