using System.Diagnostics;
using Paxos.ControlPlane.Client;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>Operators that end, and an API server that they cannot reach.</summary>
public sealed class OperatorAwayTests : RealHostsTests
{
    private const string Name = "orders";

    /// <summary>The lease's own times, of a program whose clock is the machine's: see OperatorSettings.</summary>
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Retry = TimeSpan.FromSeconds(2.4);

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Extra time for a busy machine.</summary>
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(30);

    [LocalFact]
    public async Task A_second_operator_takes_over_at_once_after_SIGTERM_and_within_the_lease_after_SIGKILL()
    {
        await UntilHolderAsync("first");
        var second = Hosts.StartOperator("second");
        var cluster = await ReadyAsync();
        Assert.Equal("first", await HolderAsync());

        var clock = Stopwatch.StartNew();
        Assert.True(await Hosts.Operator.TerminateAsync() == 0, await Hosts.LogAsync());
        await UntilHolderAsync("second");
        TestRun.AssertTookAtMost(Retry + Slack, clock.Elapsed, "the takeover after SIGTERM");
        await RepairsAsync(cluster);

        Hosts.StartOperator("third");
        clock.Restart();
        await second.KillAsync();
        await UntilHolderAsync("third");
        Assert.True(clock.Elapsed >= Lease - Retry - Retry, $"The lease was taken after only {clock.Elapsed}.");
        TestRun.AssertTookAtMost(Lease + Retry + Slack, clock.Elapsed, "the takeover after SIGKILL");
        await RepairsAsync(cluster);
    }

    [LocalFact]
    public async Task After_SIGTERM_the_lease_is_released_through_a_slow_API_server()
    {
        await UntilHolderAsync("first");
        await Wait.UntilAsync(
            "the operator knows that it leads",
            () => Task.FromResult(Hosts.LogOf(Hosts.Operator).Contains("has acquired", StringComparison.Ordinal)),
            TimeLimits.Kubernetes,
            LookInterval,
            Hosts.LogAsync);
        Hosts.Proxy.Latency = TimeSpan.FromSeconds(1.5);

        Assert.Equal(0, await Hosts.Operator.TerminateAsync());
        Assert.Empty(await HolderAsync() ?? "");
    }

    [LocalFact(isLong: true)]
    public async Task SIGTERM_at_any_moment_of_the_start_is_no_failure()
    {
        // The signal comes later each time, until ten operators have completed their start before it.
        var completed = 0;
        for (var milliseconds = 1; completed < 10; milliseconds += 1 + (milliseconds / 25))
        {
            Assert.True(milliseconds < 10_000, $"Only {completed} operators have logged their start within 10 s.");
            var starting = Hosts.StartOperator($"after-{milliseconds}-ms");
            await Task.Delay(milliseconds);
            var exitCode = await starting.TerminateAsync();

            var log = Hosts.LogOf(starting);
            Assert.True(exitCode is 0 or OperatorProcess.TerminatedExitCode, $"{starting.Identity} exited with {exitCode}:\n{log}");
            Assert.DoesNotContain("Exception", log, StringComparison.Ordinal);
            completed += log.Split('\n')[0].Contains("Application started", StringComparison.Ordinal) ? 1 : 0;
        }
    }

    [LocalFact(isLong: true)]
    public async Task Nodes_serve_and_pods_restart_without_operator_and_API_server_and_what_broke_is_repaired_afterwards()
    {
        var cluster = await ReadyAsync();
        await using var workload = await Workload.StartAsync(cluster, "away");
        await Hosts.Operator.KillAsync();

        // A lost pod is Kubernetes' own concern.
        var before = (await cluster.PodsAsync()).First(pod => pod.Role == "acceptor");
        await cluster.DeletePodAsync(before.Name);
        await cluster.EventuallyAsync("the acceptor's pod is back", async () =>
            (await cluster.PodsAsync()).Any(pod => pod.Name == before.Name && pod.Uid != before.Uid && pod.IsReady));

        // An operator without a server cannot keep its lease: it ends, and the next one waits for the server.
        await cluster.KubectlAsync("delete", "svc", $"{Name}-client");
        var next = Hosts.StartOperator("next");
        await UntilHolderAsync("next");
        Hosts.Proxy.IsAway = true;
        Assert.Equal(OperatorProcess.LostExitCode, await next.Ended.WaitAsync(Lease + Slack));
        Hosts.StartOperator("last");
        await workload.UntilWritingAsync();
        Hosts.Proxy.IsAway = false;

        await UntilHolderAsync("last");
        await cluster.EventuallyAsync("the service is back", async () =>
            (await cluster.TryKubectlAsync(null, "get", "svc", $"{Name}-client")).Code == 0);
        await cluster.UntilReadyAsync();
        await workload.FinishAsync();
    }

    private async Task<TestCluster> ReadyAsync()
    {
        var cluster = new TestCluster(Testbed, Name);
        await cluster.ApplyAsync(Manifests.Open(Name, Versions, acceptors: 3));
        await cluster.UntilReadyAsync();
        return cluster;
    }

    // The one that leads works.
    private static async Task RepairsAsync(TestCluster cluster)
    {
        await cluster.KubectlAsync("delete", "svc", $"{Name}-client");
        await cluster.EventuallyAsync("the service is back", async () =>
            (await cluster.TryKubectlAsync(null, "get", "svc", $"{Name}-client")).Code == 0);
    }

    private async Task<string?> HolderAsync() =>
        (string?)(await Hosts.Api.FindAsync(Kind.Lease, "paxos-operator"))?["spec"]!["holderIdentity"];

    private Task UntilHolderAsync(string identity) => Wait.UntilAsync(
        $"{identity} holds the lease",
        async () => await HolderAsync() == identity,
        TimeLimits.Kubernetes,
        LookInterval,
        async () => $"{await HolderAsync()} holds it.\n{await Hosts.LogAsync()}");
}
