using System.Runtime.Versioning;

namespace Paxos.Swarm.Tests.Cli;

/// <summary><c>swarm upgrade</c> against a fake engine and a fake client node.</summary>
[SupportedOSPlatform("linux")]
[Trait("Area", "slow")]
public sealed class UpgradeCommandTests : IDisposable
{
    private const string Old = "paxos-node:0.8.0";
    private const string New = "paxos-node:0.8.1";
    private const string NewId = "sha256:222";

    private readonly FakeDocker docker = new();

    public void Dispose() => docker.Dispose();

    [Fact]
    public async Task Every_node_is_upgraded_in_order_and_the_leader_transfers_its_leadership_first()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port));

        var outcome = await UpgradeAsync(New);

        Assert.True(outcome.ExitCode == 0, outcome.Error);
        Assert.Equal($"Upgraded 10 nodes to {New}.\n", outcome.Output);
        Assert.Equal(
            ["learner1", "learner2", "acceptor1", "acceptor2", "acceptor3", "proposer2", "proposer3", "proposer1", "client1", "client2"],
            docker.Updated);
        Assert.Equal(["proposer1"], client.Transfers);
        Assert.Contains(
            "service update --detach --quiet --with-registry-auth --no-resolve-image --image sha256:222 --label-add "
            + $"com.docker.stack.image={New} --label-add paxos.dev/image={New} --label-add paxos.dev/version=0.8.1 --container-label-add "
            + "paxos.dev/version=0.8.1 paxos_acceptor1",
            docker.Calls);
        Assert.Contains("Transferring leadership away from proposer1.", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_that_never_becomes_what_is_wanted_is_not_changed_for_ever()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port));
        docker.Write("keeps-labels", "");

        var outcome = await UpgradeAsync(New);

        Assert.NotEqual(0, outcome.ExitCode);
        Assert.Equal(["learner1", "learner1", "learner1"], docker.Updated);
        Assert.Contains("learner1 was changed 3 times and still differs from the desired state", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failed_transfer_of_leadership_is_repeated()
    {
        await using var client = await FakeClientNode.StartAsync();
        client.FailingTransfers = 1;
        docker.Run(FakeDocker.Documented(client.Port), image: New);
        docker.ChangeImage("proposer1", New, Old);

        var outcome = await UpgradeAsync(New);

        Assert.Equal(0, outcome.ExitCode);
        Assert.Equal(["proposer1", "proposer1"], client.Transfers);
        Assert.Contains("proposer1 failed to transfer its leadership: ", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_image_that_every_node_runs_already_changes_nothing()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port));

        var outcome = await UpgradeAsync(Old);

        Assert.Equal((0, $"Every node already runs {Old}.\n"), (outcome.ExitCode, outcome.Output));
        Assert.Empty(docker.Updated);
    }

    [Fact]
    public async Task A_missing_image_is_reported_before_a_node_is_replaced()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port));

        var outcome = await UpgradeAsync("paxos-node:0.8.9");

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains("No such image: paxos-node:0.8.9", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(docker.Updated);
    }

    [Fact]
    public async Task An_update_that_Swarm_paused_is_reported_and_no_further_node_is_replaced()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port));
        docker.Write("bad-image", NewId);

        var outcome = await UpgradeAsync(New);

        Assert.Equal(3, outcome.ExitCode);
        Assert.Contains(
            $"learner1 does not run {New} and Swarm has paused its update: Rejected 1 second ago. no such file The rolling update has "
            + "stopped. Fix the node and run the same command again, or roll back: docker service rollback paxos_learner1",
            outcome.Error,
            StringComparison.Ordinal);
        Assert.Equal(["learner1"], docker.Updated);
    }

    [Fact]
    public async Task A_failed_upgrade_can_be_taken_back_by_the_same_command()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port));
        docker.Write("bad-image", NewId);
        await UpgradeAsync(New);
        docker.Change("tasks/paxos_learner1", "Rejected 1 second ago", "Running 1 second ago");

        var outcome = await UpgradeAsync(Old);

        Assert.Equal((0, $"Upgraded 1 nodes to {Old}.\n"), (outcome.ExitCode, outcome.Output));
    }

    [Fact]
    public async Task Another_build_under_the_same_tag_is_another_image()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port), image: "sha256:111");
        docker.ChangeImage("learner2", "sha256:111", "sha256:000");

        var outcome = await UpgradeAsync(Old);

        Assert.Equal((0, $"Upgraded 1 nodes to {Old}.\n"), (outcome.ExitCode, outcome.Output));
        Assert.Equal(["learner2"], docker.Updated);
    }

    [Fact]
    public async Task An_image_of_a_registry_is_pinned_by_its_digest_and_pulled_where_it_is_missing()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port), image: "r:5000/paxos-node:0.8.1@sha256:d3");
        docker.ChangeImage("client1", "r:5000/paxos-node:0.8.1@sha256:d3", "r:5000/paxos-node:0.8.0");
        docker.Write("registry", "r:5000/paxos-node:0.8.1 sha256:333 r:5000/paxos-node@sha256:d3\n");

        var outcome = await UpgradeAsync("r:5000/paxos-node:0.8.1");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Contains(docker.Calls, call => call.Contains(" --image r:5000/paxos-node:0.8.1@sha256:d3 ", StringComparison.Ordinal));
    }

    // Docker 29 keeps images in containerd's store, where every one has such a digest.
    [Theory]
    [InlineData(1, false, "sha256:333")]
    [InlineData(2, true, "r:5000/paxos-node:0.8.1@sha256:333")]
    [InlineData(2, false, "r:5000/paxos-node:0.8.1")]
    public async Task A_digest_that_equals_the_id_pins_only_what_a_registry_has(int hosts, bool isPushed, string pinned)
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.WriteHosts([.. Enumerable.Range(1, hosts).Select(number => FakeDocker.Host($"host{number}id", $"host{number}"))]);
        docker.Run(FakeDocker.Documented(client.Port));
        docker.Write("images", "r:5000/paxos-node:0.8.1 sha256:333 r:5000/paxos-node@sha256:333\n");
        docker.Write("registry", isPushed ? "r:5000/paxos-node@sha256:333 sha256:333\n" : "");

        await UpgradeAsync("r:5000/paxos-node:0.8.1");

        Assert.Contains(docker.Calls, call => call.Contains($" --image {pinned} ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task What_was_stopped_goes_on_where_it_was()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port), image: New);
        docker.ChangeImage("client2", New, Old);

        var outcome = await UpgradeAsync(New);

        Assert.Equal((0, $"Upgraded 1 nodes to {New}.\n"), (outcome.ExitCode, outcome.Output));
        Assert.Equal(["client2"], docker.Updated);
    }

    [Fact]
    public async Task No_node_is_replaced_while_others_are_not_ready()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port));
        client.Unready["acceptor2"] = true;
        client.Unready["acceptor3"] = true;

        var outcome = await UpgradeAsync(New, "--timeout", "100ms");

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains(
            "The rolling update has stopped: without acceptor2 only 1 acceptors would run, and the quorum needs 2; not ready: acceptor3. "
            + "Fix that and run the same command again.",
            outcome.Error,
            StringComparison.Ordinal);
        Assert.Empty(docker.Updated);
    }

    [Fact]
    public async Task Without_a_client_node_no_node_is_replaced()
    {
        var client = await FakeClientNode.StartAsync();
        await client.DisposeAsync();
        docker.Run(FakeDocker.Documented(client.Port));

        var outcome = await UpgradeAsync(New, "--timeout", "100ms");

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains("The rolling update has stopped: ", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(docker.Updated);
    }

    [Fact]
    public async Task The_only_acceptor_is_replaced_only_when_that_is_asked_for()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port, spec => spec with { Acceptors = spec.Acceptors with { Replicas = 1 } }));

        var refused = await UpgradeAsync(New);
        Assert.Empty(docker.Updated);
        var allowed = await UpgradeAsync(New, "--allow-downtime");

        Assert.Equal(1, refused.ExitCode);
        Assert.Contains(
            "The quorum needs 1 of 1 acceptors, so writes stop while one restarts. To accept the outage, pass --allow-downtime.",
            refused.Error,
            StringComparison.Ordinal);
        Assert.Equal(0, allowed.ExitCode);
        Assert.Contains("acceptor1", docker.Updated);
    }

    private Task<Outcome> UpgradeAsync(string image, params string[] options) =>
        CommandLine.RunAsync(docker.Program, "", ["swarm", "upgrade", "--image", image, .. options]);
}
