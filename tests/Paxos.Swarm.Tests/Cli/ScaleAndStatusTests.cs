using System.Runtime.Versioning;

namespace Paxos.Swarm.Tests.Cli;

/// <summary><c>swarm scale</c> and <c>swarm status</c>, on a fake engine.</summary>
[SupportedOSPlatform("linux")]
public sealed class ScaleAndStatusTests : IDisposable
{
    private readonly FakeDocker docker = new();

    private static string Sample => new StackCase("documented").Resource;

    public void Dispose() => docker.Dispose();

    [Fact]
    public async Task A_scale_adds_a_node_and_leaves_all_others_alone()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port));
        var resource = docker.WriteResource(client.Port);

        var outcome = await RunAsync($"swarm scale learners=3 -f {resource}");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Equal(["learner3"], docker.Deployments);
        Assert.Contains($"Set spec.learners.replicas to 3 in {resource}", outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_scale_takes_away_what_is_too_much_and_nothing_else()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port));

        var outcome = await RunAsync($"swarm scale proposers=2 -f {docker.WriteResource(client.Port)}");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Equal(["service rm paxos_proposer3"], docker.Calls.Where(call => call.StartsWith("service rm", StringComparison.Ordinal)));
        Assert.Empty(docker.Deployments);
    }

    [Theory]
    [InlineData("acceptors=4", 2, "with acceptors=4: spec.acceptors.replicas must be odd")]
    [InlineData("learners=0", 2, "with learners=0: spec.learners.replicas must be a whole number from 1 to 32. It is 0")]
    [InlineData("clients=0", 2, "with clients=0: spec.clients.replicas must be a whole number from ")]
    [InlineData("learners=-1", 2, "must be ROLE=NUMBER where ROLE is proposers, acceptors, learners or clients. It is 'learners=-1'.")]
    [InlineData("learners=99999999999", 2, "It is 'learners=99999999999'.")]
    [InlineData("voters=3", 2, "It is 'voters=3'.")]
    [InlineData("learners", 2, "It is 'learners'.")]
    public async Task An_impossible_scale_is_reported(string change, int exitCode, string words)
    {
        docker.Run(FakeDocker.Documented(1));

        var outcome = await RunAsync($"swarm scale {change} -f {Sample}");

        Assert.Equal(exitCode, outcome.ExitCode);
        Assert.Contains(words, outcome.Error, StringComparison.Ordinal);
        Assert.Empty(docker.Deployed);
    }

    [Fact]
    public async Task A_stack_that_was_never_deployed_is_not_scaled()
    {
        var outcome = await RunAsync($"swarm scale learners=3 -f {Sample}");

        Assert.Equal(1, outcome.ExitCode);
        Assert.Contains($"Deploy it: paxosctl swarm deploy -f {Sample}", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(docker.Deployed);
    }

    [Fact]
    public async Task The_status_has_the_clusters_view_and_Swarms_beside_it()
    {
        await using var client = await FakeClientNode.StartAsync();
        docker.Run(FakeDocker.Documented(client.Port, spec => spec with
        {
            Acceptors = spec.Acceptors with { Replicas = 1 },
            Proposers = spec.Proposers with { Replicas = 1 },
            Learners = spec.Learners with { Replicas = 1 },
            Clients = spec.Clients with { Replicas = 1 },
        }));
        docker.Change("tasks/paxos_acceptor1", "}\n", "}\n" + """
            {"ID":"older","Name":"paxos_acceptor1.1","Node":"host1id","Image":"","CurrentState":"Failed 1 hour ago","Error":"exit 86"}

            """);

        var outcome = await RunAsync("swarm status");

        Assert.Equal(0, outcome.ExitCode);
        Golden.Check("Paxos.Swarm.Tests/Cli/status.txt", outcome.Output);
    }

    // A host that left and joined again is there twice, by the same name.
    [Fact]
    public async Task Hosts_that_share_a_name_are_told_apart_by_their_ids()
    {
        await using var client = await FakeClientNode.StartAsync();
        var left = FakeDocker.Host("host0id", "host1", "paxos.acceptor1");
        left["Status"]!["State"] = "down";
        docker.WriteHosts(left, FakeDocker.Host("host1id", "host1", "paxos.acceptor1"));
        docker.Run(FakeDocker.Documented(client.Port));

        var status = await RunAsync("swarm status");
        var deployed = await RunAsync($"swarm deploy -f {docker.WriteResource(client.Port)}");

        Assert.Equal((0, 0), (status.ExitCode, deployed.ExitCode));
        Assert.DoesNotContain("node inspect host1", docker.Calls);
    }

    [Fact]
    public async Task Swarms_view_is_shown_when_no_client_node_answers()
    {
        docker.Run(FakeDocker.Documented(1));

        var outcome = await RunAsync("swarm status");

        Assert.Equal(3, outcome.ExitCode);
        Assert.Contains("paxos_acceptor1", outcome.Output, StringComparison.Ordinal);
        Assert.Contains("paxosctl: no client node reports the members: ", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stack_without_any_task_has_a_status()
    {
        var port = FreePorts.Take();
        var cluster = FakeDocker.Documented(port);
        docker.Run(cluster);
        foreach (var service in StackGenerator.Generate(cluster).Services)
        {
            docker.Write($"tasks/paxos_{service.Name}", "");
        }

        var outcome = await RunAsync($"swarm status --endpoints 127.0.0.1:{port}");

        Assert.Equal(3, outcome.ExitCode);
        Assert.Matches("paxos_acceptor1 +None", outcome.Output);
    }

    private Task<Outcome> RunAsync(string verb) => CommandLine.RunAsync(docker.Program, "", verb.Split(' '));
}
