using System.Globalization;
using Microsoft.Extensions.Time.Testing;
using Paxos.ControlPlane.Client;
using Paxos.Operator.Tests.Planning;
using PodState = Paxos.ControlPlane.Hosts.PodState;

namespace Paxos.Operator.Tests.Cli;

/// <summary><c>status --check</c> on a status that says Ready, beside an operator's Deployment that says the same.</summary>
[Trait("Area", "kubernetes")]
public sealed class StaleStatusTests
{
    [Theory]
    [InlineData("first", 3, 0)]
    [InlineData("first", 20, 1)]
    [InlineData("first", -3_600, 1)]
    [InlineData("", 0, 1)]
    public async Task The_check_fails_unless_the_operator_renews_its_lease(string holder, int secondsAgo, int exitCode)
    {
        await using var staged = await StageAsync();
        await RenewAsync(staged, holder, secondsAgo);

        var run = await CheckAsync(staged, staged.Now);

        Assert.Equal(exitCode, run.ExitCode);
        Assert.Equal(exitCode == 1, run.Output.Contains("OperatorSilent", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_lease_that_changes_counts_as_renewed_whatever_the_clocks_say()
    {
        await using var staged = await StageAsync();
        await RenewAsync(staged, "first", secondsAgo: 3_600);
        var read = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        staged.Proxy.Faults.Noted += request => _ = request.Resource == "leases.coordination.k8s.io" && read.TrySetResult();

        var checking = CheckAsync(staged, staged.Now);
        await read.Task.WaitAsync(TimeLimits.Kubernetes);
        await RenewAsync(staged, "first", secondsAgo: 3_598);

        Assert.Equal(0, (await checking).ExitCode);
    }

    [Fact]
    public async Task Without_rights_on_the_operator_a_failed_pod_that_stays_unreported_fails_the_check()
    {
        const string Pod = "paxos-acceptor2-0";
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        await staged.MakeObjectsAsync();
        staged.Proxy.Faults.Answer(request => request.Resource is "deployments.apps" or "leases.coordination.k8s.io", 403, int.MaxValue);
        staged.Pods.Decide = pod => pod.Name == Pod ? PodState.NotReady : PodState.Ready;
        var failed = await staged.Api.UntilAsync(Kind.Pod, Pod, pod => !pod.Is("Ready"));
        var since = (DateTimeOffset)failed.Condition("Ready")!["lastTransitionTime"]!;

        var soon = await CheckAsync(staged, since.AddSeconds(5));
        var late = await CheckAsync(staged, since.AddSeconds(31));

        Assert.Equal((0, 1), (soon.ExitCode, late.ExitCode));
        Assert.Matches($"(?s)OperatorBehind.*{Pod}", late.Output);
    }

    private static async Task<StagedCluster> StageAsync()
    {
        var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        await staged.InstallOperatorAsync();
        await staged.Api.MergeAsync(Kind.Cluster, "paxos/status", $$"""{"status": {"keptBy": "{{staged.Namespace}}/px"} }""");
        return staged;
    }

    private static async Task RenewAsync(StagedCluster staged, string holder, int secondsAgo)
    {
        var time = staged.Now.AddSeconds(-secondsAgo).ToString("yyyy-MM-ddTHH:mm:ss.ffffffZ", CultureInfo.InvariantCulture);
        await staged.Api.ApplyAsync(Kind.Lease, "px", $$"""
            apiVersion: coordination.k8s.io/v1
            kind: Lease
            metadata: {name: px}
            spec: {holderIdentity: "{{holder}}", leaseDurationSeconds: 15, renewTime: "{{time}}"}
            """);
    }

    private static Task<CommandLine> CheckAsync(StagedCluster staged, DateTimeOffset now) => CommandLine.RunAsync(
        "paxosctl",
        new() { ["KUBECONFIG"] = staged.Kubeconfig },
        new FakeTimeProvider(now),
        ["operator", "status", StagedCluster.Name, "-n", staged.Namespace, "--check", "-o", "json"]);
}
