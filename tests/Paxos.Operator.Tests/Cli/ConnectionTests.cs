using Paxos.Operator.Tests.Planning;

namespace Paxos.Operator.Tests.Cli;

/// <summary>How the API server, the namespace and the resource are found, and the messages when they are not.</summary>
[Trait("Area", "kubernetes")]
public sealed class ConnectionTests
{
    private static readonly string[] Status = ["operator", "status", "paxos"];

    [Fact]
    public async Task A_missing_name_is_reported_with_the_existing_ones()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());

        var run = await CommandLine.RunAsync(staged, "operator", "status", "paxo", "-n", staged.Namespace);

        Assert.Equal(
            (1, "paxosctl: There is no PaxosCluster 'paxo' in namespace 'prod' of http://server (context loopback). Did you mean 'paxos'? "
                + "Found: paxos.\n"),
            (run.ExitCode, staged.Steady(run.Error)));
        Assert.Empty(run.Output);
    }

    [Theory]
    [InlineData("default", "There is no PaxosCluster 'paxos' in namespace 'default' of {0}. The namespace has no PaxosClusters.")]
    [InlineData("nowhere", "There is no namespace 'nowhere' on {0}.")]
    public async Task An_empty_namespace_and_one_that_is_not_there_are_told_apart(string @namespace, string message)
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());

        var run = await CommandLine.RunAsync(staged, [.. Status, "-n", @namespace]);

        var expected = message.Replace("{0}", "http://server (context loopback)", StringComparison.Ordinal);
        Assert.Equal((1, $"paxosctl: {expected}\n"), (run.ExitCode, staged.Steady(run.Error)));
    }

    [Theory]
    [InlineData(401, "does not accept these credentials")]
    [InlineData(403, "denies permission to read the PaxosCluster 'paxos' in namespace 'default'")]
    [InlineData(500, "refused the request to read the PaxosCluster 'paxos' in namespace 'default': 500")]
    public async Task A_rejection_is_reported_with_server_and_namespace(int code, string message)
    {
        await using var staged = await StagedCluster.StartAsync();
        staged.Proxy.Faults.Answer(request => request.Verb == "get", code, int.MaxValue);

        var run = await CommandLine.RunAsync(staged, Status);

        Assert.Equal(1, run.ExitCode);
        Assert.StartsWith($"paxosctl: http://server (context loopback) {message}", staged.Steady(run.Error), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unreachable_server_is_reported_with_its_own_exit_code()
    {
        await using var staged = await StagedCluster.StartAsync();
        staged.Proxy.IsAway = true;

        var run = await CommandLine.RunAsync(staged, Status);

        Assert.Equal(3, run.ExitCode);
        Assert.StartsWith(
            "paxosctl: http://server (context loopback) cannot be reached: ", staged.Steady(run.Error), StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_may_not_be_seen_beside_the_resource_hides_nothing_else()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        staged.Proxy.Faults.Answer(request => request.Resource is "events" or "deployments.apps", 403, int.MaxValue);

        var run = await CommandLine.RunAsync(staged, [.. Status, "-n", staged.Namespace]);

        Assert.Equal(0, run.ExitCode);
        Assert.Matches("READY +yes", run.Output);
        Assert.Matches("OPERATOR +unknown: ", run.Output);
        Assert.Contains("EVENTS could not be read.", run.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("WHAT TO DO NEXT", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Several_kubeconfigs_are_one_and_the_contexts_namespace_is_the_default()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        var second = Path.Combine(staged.Folder, "second");
        await File.WriteAllTextAsync(second, $$"""
            apiVersion: v1
            kind: Config
            contexts: [{name: production, context: {cluster: loopback, user: test, namespace: {{staged.Namespace}} } }]
            """);
        var variables = new Dictionary<string, string> { ["KUBECONFIG"] = $"/nowhere/at/all:{staged.Kubeconfig}:{second}" };

        var other = await CommandLine.RunAsync("paxosctl", variables, null, [.. Status, "--context", "production"]);
        var usual = await CommandLine.RunAsync("paxosctl", variables, null, Status);

        Assert.Equal((0, ""), (other.ExitCode, other.Error));
        Assert.Contains("in namespace 'default'", usual.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invalid_kubeconfig_is_reported_with_the_rule_that_it_breaks()
    {
        await using var staged = await StagedCluster.StartAsync();
        var broken = Path.Combine(staged.Folder, "broken");
        await File.WriteAllTextAsync(broken, "clusters: [");

        var missing = await CommandLine.RunAsync(staged, [.. Status, "--kubeconfig", "/no/such/file"]);
        var unknown = await CommandLine.RunAsync(staged, [.. Status, "--context", "elsewhere"]);
        var unreadable = await CommandLine.RunAsync(staged, [.. Status, "--kubeconfig", broken]);
        var nowhere = await CommandLine.RunAsync("paxosctl", new() { ["KUBECONFIG"] = "/no/such/file" }, null, Status);
        var nothing = await CommandLine.RunAsync("paxosctl", [], null, Status);

        Assert.Equal(
            (2, "paxosctl: --kubeconfig must name a file. '/no/such/file' does not exist.\n"), (missing.ExitCode, missing.Error));
        Assert.Equal(2, unknown.ExitCode);
        Assert.Contains("--context must be one of loopback, the contexts of", unknown.Error, StringComparison.Ordinal);
        Assert.Equal(2, unreadable.ExitCode);
        Assert.Contains($"{broken} is not a usable kubeconfig", unreadable.Error, StringComparison.Ordinal);
        Assert.Equal((2, "paxosctl: KUBECONFIG must name a file. '/no/such/file' does not exist.\n"), (nowhere.ExitCode, nowhere.Error));
        Assert.Equal(2, nothing.ExitCode);
        Assert.Contains("No Kubernetes cluster is configured", nothing.Error, StringComparison.Ordinal);
    }
}
