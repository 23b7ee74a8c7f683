using System.Diagnostics;
using System.Text.Json.Nodes;
using Grpc.Core;
using Paxos.ControlPlane.Client;
using Paxos.Node.Protos.Etcd;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes;
using Paxos.Processes.Load;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>The host of both the leader and the active operator loses its power. The chart has its defaults.</summary>
public sealed class DeadHostTests(ITestOutputHelper output) : ExclusiveHostsTests
{
    private const string Name = "shop";
    private const string Addresses = "node-endpoints";

    private static readonly TimeSpan GapMax = TimeSpan.FromSeconds(5);

    private TestCluster Cluster => new(Testbed, Name);

    [LocalFact(isLong: true)]
    public async Task The_status_tells_it_the_third_copy_returns_and_applications_hardly_pause()
    {
        var leader = await PlaceLeaderBesideOperatorAsync();
        await using var workload = await Workload.StartAsUserAsync(Cluster, "dead", "load", Addresses, Sharing.Loads);
        var application = (await Cluster.PodsAsync()).Single(pod => !pod.IsClient).Name;
        var survivor = (await Cluster.PodsAsync()).First(pod => pod.IsClient && pod.Name != leader.Name);
        using var go = await GoSample.StartAsync(
            Hosts.Folder, await Cluster.SecretAsync("shop-user-checkout"), Addresses, survivor);
        using var healed = new CancellationTokenSource(TimeLimits.Rollout);
        var putting = MeasurePutsAsync(application, healed.Token);

        await Hosts.LoseHostOfAsync(leader.Name);
        var clock = Stopwatch.StartNew();
        await Cluster.UntilAsync("the status is no longer Ready", resource => !TestCluster.Is(resource, "Ready"));
        output.WriteLine($"No longer Ready after {clock.Elapsed.TotalSeconds:0.0} s.");
        await Cluster.UntilAsync("the dead node is not counted", resource => !ReadyPods(resource).Contains(leader.Name));
        var told = clock.Elapsed;
        var (checkCode, status) = await Hosts.TryPluginAsync("status", Name, "--check");
        await Cluster.UntilAsync("three nodes vote and have the store", resource =>
            (int)resource["status"]!["epoch"]! == 1 && (int)resource["status"]!["acceptors"]!["voting"]! == 3
            && ReadyPods(resource).Count == 3);
        var repaired = clock.Elapsed;
        await Hosts.Api.UntilAsync(Kind.Node, leader.Host, host => !host.Is("Ready"));
        await healed.CancelAsync();
        var goGap = go.LongestGap;

        output.WriteLine($"{status}A true status after {told.TotalSeconds:0.0} s, three copies after {repaired.TotalSeconds:0.0} s.");
        output.WriteLine($"Longest gaps: {(await putting).TotalSeconds:0.0} s in the sample's pod, {goGap.TotalSeconds:0.0} s with Go.");
        output.WriteLine(await workload.FinishAsync());
        Assert.Equal(1, checkCode);
        TestRun.AssertTookAtMost(TimeSpan.FromSeconds(60), told, "a true status");
        TestRun.AssertTookAtMost(TimeSpan.FromSeconds(120), repaired, "the third copy");
        TestRun.AssertTookAtMost(GapMax, await putting, "the longest gap in the sample's pod");
        TestRun.AssertTookAtMost(GapMax, goGap, "the longest gap of the Go sample");
    }

    [LocalFact(isLong: true)]
    public async Task The_chart_installs_on_one_host_and_when_that_dies_the_check_fails_until_the_operator_has_moved()
    {
        await Cluster.KubectlAsync("cordon", "--selector", "kubernetes.io/hostname!=h1");
        await Hosts.InstallOperatorAsync();
        await Cluster.KubectlAsync("uncordon", "--selector", "kubernetes.io/hostname");
        await Cluster.KubectlAsync("cordon", "h1");
        await Cluster.ApplyAsync(Manifests.OpenSample("combined.yaml", Versions));
        await UntilCheckAsync(0);

        await RealHosts.RunAsync("off", "h1");
        var clock = Stopwatch.StartNew();
        var stale = await UntilCheckAsync(1);
        var noticed = clock.Elapsed;
        await UntilCheckAsync(0);

        output.WriteLine($"{stale}The check failed from {noticed.TotalSeconds:0} s to {clock.Elapsed.TotalSeconds:0} s.");
        TestRun.AssertTookAtMost(TimeSpan.FromSeconds(30), noticed, "the check's failure");
        TestRun.AssertTookAtMost(TimeSpan.FromSeconds(120), clock.Elapsed, "the operator's move");

        async Task<string> UntilCheckAsync(int code)
        {
            (int Code, string Text) last = (0, "");
            await Cluster.EventuallyAsync($"the check ends with {code}", async () =>
                (last = await Hosts.TryPluginAsync("status", "combined", "--check")).Code == code);
            return last.Text;
        }
    }

    private static List<string> ReadyPods(JsonObject resource) =>
    [
        .. resource["status"]!["members"]!.AsArray()
            .Where(member => (bool?)member!["ready"] == true).Select(member => (string)member!["pod"]!),
    ];

    // With one of four hosts cordoned, each of the others gets a node. The application runs on the fourth, and so survives.
    private async Task<TestPod> PlaceLeaderBesideOperatorAsync()
    {
        await Hosts.UseHostsAsync(4);
        await Hosts.AddEtcdctlImageAsync();
        await Cluster.KubectlAsync("cordon", "h4");
        await Hosts.InstallOperatorAsync();
        await Cluster.ApplyAsync(Manifests.Sample("application.yaml", Versions)
            .Replace("    users:", "    users:\n    - {name: load, roles: [root]}", StringComparison.Ordinal)
            .Replace("      containers:", "      nodeName: h4\n      containers:", StringComparison.Ordinal));
        await Cluster.UntilReadyAsync();
        await Cluster.KubectlAsync("uncordon", "h4");
        await Cluster.EventuallyAsync("the application is elected", async () =>
            (await Hosts.LogOfAsync("deployment/checkout")).StartsWith("/checkout/leader", StringComparison.Ordinal));

        var operators = Hosts.Api.In(Hosts.OperatorNamespace);
        var holder = (string)(await operators.GetAsync(Kind.Lease, "paxos-operator"))["spec"]!["holderIdentity"]!;
        var host = new TestPod(await operators.GetAsync(Kind.Pod, holder)).Host;
        var pod = (await Cluster.PodsAsync()).Single(one => one.Host == host);
        await MoveLeaderAsync(pod.Name.Split('-')[1]);
        return pod;
    }

    private async Task MoveLeaderAsync(string node)
    {
        var current = (await Cluster.UntilReadyAsync())["status"]!["leader"]!["name"];
        var address = (await Cluster.PodsAsync()).Single(pod => pod.Name == $"{Name}-{current}-0").Address;
        using var client = new StoreClient(address, 6001, StoreClient.LongTimeout, await Cluster.LoadAsync("shop-trust"));
        var login = new AuthenticateRequest { Name = "root", Password = (await Cluster.SecretAsync("shop-root"))["password"] };
        var options = new CallOptions([], DateTime.UtcNow + TimeLimits.Process);
        options.Headers!.Add("token", (await new Auth.AuthClient(client.Channel).AuthenticateAsync(login, options)).Token);
        var members = await new Cluster.ClusterClient(client.Channel).MemberListAsync(new(), options);
        var request = new MoveLeaderRequest { TargetID = members.Members.Single(member => member.Name == node).ID };
        await new Maintenance.MaintenanceClient(client.Channel).MoveLeaderAsync(request, options);
        await Cluster.UntilAsync($"{node} leads", resource => (string?)resource["status"]!["leader"]?["name"] == node);
    }

    // The sample only holds a lease, so its etcdctl is also asked to write, with the pod's own settings.
    private async Task<TimeSpan> MeasurePutsAsync(string pod, CancellationToken end)
    {
        var gaps = new GapClock();
        while (!end.IsCancellationRequested)
        {
            var put = await Cluster.TryKubectlAsync(null, "exec", pod, "--", "etcdctl", "put", "/checkout/1", "a", "--command-timeout=2s");
            if (put.Code == 0)
            {
                gaps.Note();
            }
        }

        return gaps.Longest;
    }
}
