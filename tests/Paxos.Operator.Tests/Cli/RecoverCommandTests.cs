using Paxos.ControlPlane.Client;
using Paxos.Deployment.Resource;
using Paxos.Operator.Tests.Planning;

namespace Paxos.Operator.Tests.Cli;

/// <summary>What <c>operator recover</c> shows and refuses. The end-to-end tests have whole recoveries.</summary>
[Trait("Area", "kubernetes")]
public sealed class RecoverCommandTests
{
    [Theory]
    [InlineData("", 0, "(?s)survivors.*revision 42.*would lose.*archive.*would lose.*--from survivors --yes")]
    [InlineData("--from archive", 0, "--from archive --yes")]
    [InlineData("-o json", 0, "\"phase\": \"Possible\"")]
    [InlineData("--from backup --yes", 2, "survivors or archive. It is 'backup'")]
    [InlineData("--yes", 1, "spec.paused")]
    public Task A_paused_cluster_is_shown_and_not_changed(string options, int exitCode, string pattern)
    {
        var world = RecoveryTests.WithoutMajority(NodeLayout.Combined);
        world.Edit(spec => spec with { Paused = true });
        return ExpectAsync(world, options, exitCode, pattern);
    }

    [Fact]
    public Task A_cluster_with_a_majority_is_refused() => ExpectAsync(SimulatedClusters.Settled(), "--yes", 1, "no lost majority");

    [Theory]
    [InlineData("--from survivors --yes", "cannot be mounted again")]
    [InlineData("--yes", "with --from")]
    public Task A_survivor_that_cannot_save_is_not_passed_over(string options, string pattern)
    {
        var world = RecoveryTests.WithoutMajority(NodeLayout.Combined);
        world.Remove<k8s.Models.V1PersistentVolumeClaim>(world.PodOf("acceptor1").Claim!);
        return ExpectAsync(world, options, 1, pattern);
    }

    private static async Task ExpectAsync(SimulatedCluster world, string options, int exitCode, string pattern)
    {
        await using var staged = await StagedCluster.CreateAsync(world);

        var run = await CommandLine.RunAsync(staged, $"operator recover paxos -n {staged.Namespace} {options}".Trim().Split(' '));

        Assert.Matches(pattern, exitCode == 0 ? run.Output : run.Error);
        Assert.Equal(exitCode, run.ExitCode);
        Assert.Null((await staged.Api.GetAsync(Kind.Cluster, StagedCluster.Name))["metadata"]!["annotations"]?["paxos.dev/recover"]);
    }
}
