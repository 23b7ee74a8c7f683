using System.Runtime.Versioning;
using Paxos.Deployment;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm.Tests.Cli;

/// <summary>The verbs that need an engine, and their messages when it is missing or not as required.</summary>
[SupportedOSPlatform("linux")]
public sealed class DockerCommandTests : IDisposable
{
    private readonly FakeDocker docker = new();

    public static TheoryData<string> Verbs =>
    [
        $"swarm deploy -f {Sample}",
        "swarm status",
        "swarm upgrade --image paxos-node:0.8.1",
        $"swarm scale learners=3 -f {Sample}",
    ];

    private static string Sample => new StackCase("documented").Resource;

    public void Dispose() => docker.Dispose();

    [Theory]
    [MemberData(nameof(Verbs))]
    public async Task Without_docker_the_message_says_where_to_get_it(string verb)
    {
        var outcome = await CommandLine.RunAsync("/nowhere/docker", "", verb.Split(' '));

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains(
            "The program '/nowhere/docker' is needed and cannot be started: ", outcome.Error, StringComparison.Ordinal);
        Assert.Contains("apt-get install docker.io", outcome.Error, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Verbs))]
    public async Task Without_a_daemon_the_message_says_how_to_start_one(string verb)
    {
        docker.Write("fails", "Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?\n");

        var outcome = await RunAsync(verb);

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains("The Docker daemon is not running: Cannot connect", outcome.Error, StringComparison.Ordinal);
        Assert.Contains("sudo systemctl start docker", outcome.Error, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Verbs))]
    public async Task Without_permission_the_message_says_how_to_get_it(string verb)
    {
        docker.Write("fails", "permission denied while trying to connect to the Docker daemon socket at unix:///var/run/docker.sock\n");

        var outcome = await RunAsync(verb);

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains("This user may not access the Docker daemon: permission denied", outcome.Error, StringComparison.Ordinal);
        Assert.Contains("sudo usermod -aG docker", outcome.Error, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Verbs))]
    public async Task Without_Swarm_mode_the_message_says_how_to_switch_it_on(string verb)
    {
        docker.Write("swarm", """{"LocalNodeState":"inactive","ControlAvailable":false,"NodeID":""}""");

        var outcome = await RunAsync(verb);

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains("Swarm mode must be active on this host. It is 'inactive'.", outcome.Error, StringComparison.Ordinal);
        Assert.Contains("docker swarm init", outcome.Error, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Verbs))]
    public async Task On_a_worker_the_message_says_how_to_make_it_a_manager(string verb)
    {
        docker.Write("swarm", """{"LocalNodeState":"active","ControlAvailable":false,"NodeID":"w7"}""");

        var outcome = await RunAsync(verb);

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains("This host must be a manager of its swarm. It is a worker.", outcome.Error, StringComparison.Ordinal);
        Assert.Contains("docker node promote w7", outcome.Error, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Verbs))]
    public async Task A_stack_that_was_not_made_from_a_PaxosCluster_is_left_alone(string verb)
    {
        docker.RunForeignService();

        var outcome = await RunAsync(verb);

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains(
            "There is a stack 'paxos' that was not made from a PaxosCluster of that name: its service paxos_web has no label "
            + "paxos.dev/cluster=paxos. It was not changed",
            outcome.Error,
            StringComparison.Ordinal);
        Assert.Empty(docker.Updated);
        Assert.Empty(docker.Deployed);
    }

    [Theory]
    [InlineData("swarm status")]
    [InlineData("swarm upgrade --image paxos-node:0.8.1")]
    public async Task A_stack_that_is_not_there_is_named(string verb)
    {
        var outcome = await RunAsync($"{verb} --stack orders");

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains("There is no stack 'orders' in this swarm.", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_stack_is_deployed_at_once_and_the_only_host_is_labelled()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port), afterDeployment: true);

        var outcome = await RunAsync($"swarm deploy -f {docker.WriteResource(client.Port)}");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Equal(
            ["proposer1 proposer2 proposer3 acceptor1 acceptor2 acceptor3 learner1 learner2 client1 client2"], docker.Deployments);
        Assert.Contains(docker.Calls, call => call.StartsWith("node update --label-add paxos.acceptor1=true ", StringComparison.Ordinal));
        Assert.Contains("stack deploy --resolve-image never --with-registry-auth --compose-file - paxos", docker.Calls);
        Assert.Contains("paxosctl swarm status --stack paxos", outcome.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("node-update", "2", 0)]
    [InlineData("stack-deploy", "2", 0)]
    [InlineData("node-update", "100", 1)]
    public async Task A_command_is_repeated_a_few_times_after_a_version_conflict(string command, string conflicts, int exitCode)
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port), afterDeployment: true);
        docker.Write($"conflicts-{command}", conflicts);

        var outcome = await RunAsync($"swarm deploy -f {docker.WriteResource(client.Port)}");

        Assert.Equal(exitCode, outcome.ExitCode);
        Assert.Equal(exitCode == 0, docker.Deployed.Contains("acceptor1", StringComparison.Ordinal));
        Assert.Equal(exitCode != 0, outcome.Error.Contains("update out of sequence", StringComparison.Ordinal));
    }

    // Another build under the same tag, or a name server that is away, must not matter to a node that starts again.
    [Fact]
    public async Task A_local_image_is_pinned_by_its_id_and_keeps_its_name_in_a_label()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port), afterDeployment: true);

        await RunAsync($"swarm deploy -f {docker.WriteResource(client.Port)}");

        Assert.Contains("    image: \"sha256:111\"\n", docker.Deployed, StringComparison.Ordinal);
        Assert.Contains("        paxos.dev/image: \"paxos-node:0.8.0\"\n", docker.Deployed, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_table_of_a_new_stack_waits_until_gossip_reports_ready_nodes()
    {
        await using var client = await FakeClientNode.StartAsync();
        client.StaleResponses = 2;
        docker.Run(FakeDocker.Documented(client.Port));

        var outcome = await RunAsync($"swarm deploy -f {docker.WriteResource(client.Port)}");

        Assert.Contains("acceptor1   acceptor   Alive", outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stack_whose_learners_are_placed_by_host_name_records_its_layout()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port, ByName), afterDeployment: true);

        await RunAsync($"swarm deploy -f {docker.WriteResource(client.Port, ByName)}");

        Assert.Contains("node update --label-add paxos.separate=true host1id", docker.Calls);

        static ClusterSpec ByName(ClusterSpec spec) => spec with { Placement = new() { LearnerNodes = ["host1", "host1"] } };
    }

    [Theory]
    [InlineData("combined", "combined.learner1", "")]
    [InlineData("combined", "combined.separate", "")]
    [InlineData("combined", "unrelated", "combined_learner1")]
    [InlineData("minimal", "minimal.combined", "")]
    public async Task The_other_layout_is_refused_after_the_stack_was_removed(string sample, string label, string volumes)
    {
        docker.WriteHosts(FakeDocker.Host("host1id", "host1", label));
        docker.Write("volumes", volumes);

        var outcome = await RunAsync($"swarm deploy -f {Path.Combine(Repository.Root, "manifests", "samples", $"{sample}.yaml")}");

        Assert.Contains("spec.layout cannot be changed", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(docker.Deployed);
    }

    [Fact]
    public async Task In_a_larger_swarm_the_user_chooses_the_host_of_each_disk()
    {
        docker.WriteHosts(FakeDocker.Host("host1id", "host1"), FakeDocker.Host("host2id", "host2", "paxos.acceptor1"));

        var outcome = await RunAsync($"swarm deploy -f {Sample}");

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains(
            "No host has: paxos.acceptor2, paxos.acceptor3, paxos.learner1, paxos.learner2.", outcome.Error, StringComparison.Ordinal);
        Assert.Contains("docker node update --label-add paxos.acceptor2=true HOST", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(docker.Deployed);
    }

    [Theory]
    [InlineData("swarm deploy -f")]
    [InlineData("swarm scale learners=3 -f")]
    [InlineData("swarm upgrade --image paxos-node:0.8.1")]
    public async Task A_placement_on_two_hosts_is_rejected_and_both_are_named(string verb)
    {
        docker.Run(FakeDocker.Documented(6001));
        string[] labels = ["paxos.acceptor1", "paxos.acceptor2", "paxos.acceptor3", "paxos.learner1", "paxos.learner2"];
        docker.WriteHosts(FakeDocker.Host("host1id", "host1", labels), FakeDocker.Host("host2id", "host2", "paxos.acceptor2"));

        var outcome = await RunAsync(verb.EndsWith("-f", StringComparison.Ordinal) ? $"{verb} {docker.WriteResource(6001)}" : verb);

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains(
            "The label paxos.acceptor2 must be on exactly one host, the one with the node's volume. On any other host the node would start "
            + "with no data. It is on host1 (host1id) and host2 (host2id).",
            outcome.Error,
            StringComparison.Ordinal);
        Assert.Empty(docker.Deployed);
        Assert.Empty(docker.Updated);
    }

    [Fact]
    public async Task A_deployment_does_not_change_the_image()
    {
        docker.Run(FakeDocker.Documented(6001), image: "paxos-node:0.8.1");

        var outcome = await RunAsync($"swarm deploy -f {docker.WriteResource(6001)}");

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains("paxosctl swarm upgrade --stack paxos --image paxos-node:0.8.0", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(docker.Deployed);
    }

    // 'docker stack deploy' asks the registry, and keeps its answer.
    [Theory]
    [InlineData("paxos-node:0.8.0")]
    [InlineData("paxos-node:0.8.0@sha256:0123")]
    public async Task A_stack_that_is_as_its_resource_says_is_left_alone(string image)
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port), image);

        var outcome = await RunAsync($"swarm deploy -f {docker.WriteResource(client.Port)}");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Contains("All services are up to date.", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(docker.Deployments);
    }

    [Fact]
    public async Task Changes_that_restart_nodes_are_announced_and_made_one_after_another()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port));

        var outcome = await RunAsync($"swarm deploy -f {docker.WriteResource(client.Port, Logging)}");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Contains(
            "paxosctl: Changes one after another:\n  proposer1, proposer2, proposer3, acceptor1, acceptor2, acceptor3, learner1, "
            + "learner2, client1, client2: PAXOS_LOG_LEVEL\n",
            outcome.Error,
            StringComparison.Ordinal);
        Assert.Equal(
            ["learner1", "learner2", "acceptor1", "acceptor2", "acceptor3", "proposer2", "proposer3", "proposer1", "client1", "client2"],
            docker.Deployments);
        Assert.Equal(["proposer1"], client.Transfers);
    }

    [Fact]
    public async Task Only_the_nodes_that_changed_restart()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port));
        var larger = new ResourcesSpec { Limits = new ResourceLimits { Memory = Quantity.Parse("3Gi") } };

        var resource = docker.WriteResource(client.Port, spec => spec with { Clients = spec.Clients with { Resources = larger } });

        var outcome = await RunAsync($"swarm deploy -f {resource}");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Equal(["client1", "client2"], docker.Deployments);
    }

    private static ClusterSpec Logging(ClusterSpec spec) => spec with { Logging = new LoggingSpec { Level = "debug" } };

    [Fact]
    public async Task Only_changes_that_stop_all_writes_need_an_option()
    {
        await using var client = await FakeClientNode.StartAsync();
        static ClusterSpec One(ClusterSpec spec) => spec with { Acceptors = spec.Acceptors with { Replicas = 1 } };
        docker.Run(FakeDocker.Documented(client.Port, One));
        var resource = docker.WriteResource(client.Port, spec => Logging(One(spec)));

        var refused = await RunAsync($"swarm deploy -f {resource}");
        var deployedFirst = docker.Deployed;
        var asked = await RunAsync($"swarm deploy --allow-downtime -f {resource}");

        Assert.Equal((1, ""), (refused.ExitCode, deployedFirst));
        Assert.Contains(
            "acceptor1 must restart, but 1 of the 1 acceptors must be running to accept writes. To accept the outage, pass "
            + "--allow-downtime.",
            refused.Error,
            StringComparison.Ordinal);
        Assert.Equal(0, asked.ExitCode);
        Assert.Equal(["proposer1 proposer2 proposer3 acceptor1 learner1 learner2 client1 client2"], docker.Deployments);
    }

    [Fact]
    public async Task A_change_of_the_network_is_rejected()
    {
        docker.Run(FakeDocker.Documented(6001));
        var resource = docker.WriteResource(6001, spec => spec with { Swarm = new SwarmSpec { EncryptNetwork = true } });

        var outcome = await RunAsync($"swarm deploy -f {resource}");

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains(
            "encrypted=(none), and the resource specifies true. Swarm cannot change a network.", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(docker.Deployed);
    }

    // A host that was drained and is back is empty, so Swarm puts everything there that starts anew.
    [Fact]
    public async Task Nodes_of_a_role_are_spread_over_the_hosts_again()
    {
        await using var client = await FakeClientNode.StartAsync();
        string[] labels = ["paxos.acceptor1", "paxos.acceptor2", "paxos.acceptor3", "paxos.learner1", "paxos.learner2"];
        docker.WriteHosts(FakeDocker.Host("host1id", "host1", labels), FakeDocker.Host("host2id", "host2"));
        docker.Run(
            FakeDocker.Documented(client.Port),
            image: "paxos-node:0.8.1",
            host: node => node.StartsWith("proposer", StringComparison.Ordinal) ? "host2id" : "host1id");
        docker.ChangeImage("proposer2", "paxos-node:0.8.1", "paxos-node:0.8.0");

        var outcome = await RunAsync("swarm upgrade --image paxos-node:0.8.1");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Contains(
            docker.Calls, call => call.EndsWith("--constraint-add node.id != host2id paxos_proposer2", StringComparison.Ordinal));
        Assert.Contains("service update --detach --quiet --constraint-rm node.id != host2id paxos_proposer2", docker.Calls);
    }

    private Task<Outcome> RunAsync(string verb) => CommandLine.RunAsync(docker.Program, "", verb.Split(' '));
}
