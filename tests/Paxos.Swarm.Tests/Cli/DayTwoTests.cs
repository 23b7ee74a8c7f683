using System.Runtime.Versioning;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm.Tests.Cli;

/// <summary>What a deployment asks the cluster, and in which order it acts. tests/swarm/day-two.sh has real engines.</summary>
[SupportedOSPlatform("linux")]
[Trait("Area", "slow")]
public sealed class DayTwoTests : IAsyncLifetime, IDisposable
{
    private readonly FakeDocker docker = new();
    private FakeClientNode client = null!;

    public async Task InitializeAsync()
    {
        client = await FakeClientNode.StartAsync();
        docker.WriteHosts([.. "abc".Select(host => FakeDocker.Host($"{host}", $"{host}"))]);
    }

    public async Task DisposeAsync() => await client.DisposeAsync();

    public void Dispose() => docker.Dispose();

    [Theory]
    [InlineData(true, 0, "learner1, learner2")]
    [InlineData(false, 3, "learner1")]
    public async Task A_learner_moves_only_while_another_has_the_store(bool isCopied, int exitCode, string deployments)
    {
        Run(On("ab"));
        docker.Run(FakeDocker.Documented(client.Port, On("bc")), host: HostsOf("bc"), afterDeployment: true);
        client.HasCopy = node => isCopied || !docker.Deployments.Contains(node);

        var outcome = await DeployAsync(On("bc"), "--timeout", isCopied ? "1m" : "1ms");

        Assert.Equal((exitCode, deployments), (outcome.ExitCode, string.Join(", ", docker.Deployments)));
    }

    [Fact]
    public async Task A_plan_is_printed_and_only_reads()
    {
        var tls = new TlsSpec { Source = TlsSource.Operator, Clients = ClientTls.Optional };
        Run(On("ab"));

        var outcome = await DeployAsync(spec => On("ac")(spec) with { Tls = tls }, "--dry-run");

        Assert.Contains("learner2: moves to another volume, on c", outcome.Output, StringComparison.Ordinal);
        Assert.Contains("Issue certificates in", outcome.Output, StringComparison.Ordinal);
        Assert.All(docker.Calls, call => Assert.Matches("^(info|version|[a-z]+ (ls|ps|inspect)) ", call));
        Assert.Empty(Directory.GetDirectories(Path.GetDirectoryName(docker.Program)!, "*.tls"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_plan_says_that_backups_stop(bool hasArchive)
    {
        docker.Run(
            FakeDocker.Documented(client.Port, On("ab")),
            host: HostsOf("ab"),
            change: plan => hasArchive && plan.Role == "learner" ? plan.With("PAXOS_ARCHIVE", "s3://bucket") : plan);

        var outcome = await DeployAsync(On("ab"), "--dry-run");

        Assert.Equal((0, hasArchive), (outcome.ExitCode, outcome.Output.Contains("backups stop", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_store_that_does_not_serve_is_not_called_ready()
    {
        Run(On("ab"));
        client.Health = new() { State = "DoesNotServe", Sentence = "does not serve: no majority" };

        var deployed = await DeployAsync(On("ab"), "--timeout", "1ms");
        var status = await CommandLine.RunAsync(docker.Program, "", "swarm", "status");

        Assert.Equal((3, 3), (deployed.ExitCode, status.ExitCode));
        Assert.Contains("the cluster does not serve: no majority", deployed.Error, StringComparison.Ordinal);
        Assert.Contains("The cluster does not serve: no majority.", status.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nodes_of_a_store_that_is_down_do_not_wait_for_each_other()
    {
        Run(On("ab"));
        client.Health = new() { State = "DoesNotServe" };
        client.Unready["learner1"] = client.Unready["learner2"] = true;

        await DeployAsync(spec => On("ab")(spec) with { Logging = new() { Level = "debug" } }, "--timeout", "1ms");

        Assert.Equal(["learner1", "learner2"], docker.Deployments);
    }

    [Fact]
    public async Task A_stack_that_cannot_be_asked_is_not_called_ready()
    {
        ClusterSpec Unpublished(ClusterSpec spec) => On("ab")(spec) with { Publish = new() };
        Run(Unpublished);

        var outcome = await DeployAsync(Unpublished);

        Assert.Equal(0, outcome.ExitCode);
        Assert.Contains("whether the store serves is unknown: no client port is published", outcome.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("are ready", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Any_command_reaches_a_stack_without_a_published_port_through_a_node_on_this_host()
    {
        docker.WriteHosts(FakeDocker.Host("host1id", "host1"));
        docker.Run(FakeDocker.Documented(client.Port, spec => spec with { Version = "0.8.0", Publish = new() }));
        docker.Write("container", $"{client.Port}");

        var outcome = await CommandLine.RunAsync(docker.Program, "", "--endpoints", "swarm://paxos", "nodes");

        Assert.Contains("learner1", outcome.Output, StringComparison.Ordinal);
        Assert.Contains(docker.Calls, call => call.EndsWith("--dial-stdio client1:6001", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("")]
    [InlineData("--insecure-skip-tls-verify")]
    public async Task A_tunnel_that_does_not_open_says_what_Docker_says(string option)
    {
        docker.WriteHosts(FakeDocker.Host("host1id", "host1"));
        docker.Run(FakeDocker.Documented(client.Port, spec => spec with { Publish = new() }));
        docker.Write("container", "gone");

        var outcome = await CommandLine.RunAsync(
            docker.Program, "", $"--endpoints swarm://paxos --timeout 3s nodes {option}".Trim().Split(' '));

        Assert.Contains("container gone is not running", outcome.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("TLS", outcome.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("abc", "ab", null)]
    [InlineData("aab", "bc", "a")]
    [InlineData("aab", "bb", "a or b")]
    public async Task The_status_names_the_hosts_that_the_store_cannot_lose(string acceptors, string learners, string? critical)
    {
        var places = new Dictionary<string, string> { ["acceptor"] = acceptors, ["learner"] = learners };
        docker.Run(FakeDocker.Documented(client.Port), host: node => $"{places.GetValueOrDefault(node[..^1], "aaa")[node[^1] - '1']}");

        var outcome = await CommandLine.RunAsync(docker.Program, "", "swarm", "status");

        Assert.Equal(critical, outcome.Output.Split("The store stops if the host ").ElementAtOrDefault(1)?.Split(" fails.")[0]);
    }

    [Fact]
    public async Task Published_ports_that_cannot_be_reached_do_not_hide_the_tunnel()
    {
        var closed = FreePorts.Take();
        ClusterSpec Published(ClusterSpec spec) => spec with { Publish = new() { ClientFrom = closed, WebFrom = 1 }, Insecure = true };
        docker.WriteHosts(FakeDocker.Host("host1id", "host1"));
        docker.Run(FakeDocker.Documented(client.Port, Published));
        docker.Write("container", $"{client.Port}");

        var outcome = await DeployAsync(Published, "--timeout", "1ms");

        Assert.True(outcome.ExitCode == 0, outcome.Error);
    }

    [Theory]
    [InlineData("sha256:111", 0, "All services are up to date")]
    [InlineData("sha256:000", 1, "no longer has the build of proposer1")]
    public async Task The_build_that_runs_gets_a_tag_or_is_reported_as_lost(string build, int exitCode, string words)
    {
        docker.WriteHosts(FakeDocker.Host("host1id", "host1"));
        docker.Run(FakeDocker.Documented(client.Port), image: build);
        docker.Write("pinned", "localhost/paxos-pinned/paxos:111\nlocalhost/paxos-pinned/paxos:999\n");

        var outcome = await DeployAsync(spec => spec);

        Assert.Equal(exitCode, outcome.ExitCode);
        Assert.Contains(words, outcome.Error, StringComparison.Ordinal);
        Assert.Contains("image tag sha256:111 localhost/paxos-pinned/paxos:111", docker.Calls);
        Assert.Equal(["image rm localhost/paxos-pinned/paxos:999"], docker.Calls.Where(call => call.Contains("image rm")));
    }

    [Theory]
    [InlineData("deploy", "--volumes recovery7 --yes")]
    [InlineData("generate", "It has original, recovery7.")]
    [InlineData("recover --volumes recovery8", "has no volumes of recovery8")]
    [InlineData("recover --volumes 7", "It is '7'.")]
    public async Task A_new_swarm_does_not_guess_which_volumes_have_the_store(string verb, string words)
    {
        docker.WriteHosts(FakeDocker.Host("host1id", "host1"));
        docker.Write("volumes", "paxos_acceptor1\npaxos_acceptor1-recovery7-epoch2\nother_acceptor1-recovery8\n");

        var outcome = await CommandLine.RunAsync(docker.Program, "", ["swarm", .. verb.Split(' '), "-f", docker.WriteResource(1)]);

        Assert.Contains(words, outcome.Error, StringComparison.Ordinal);
        Assert.NotEqual(0, outcome.ExitCode);
    }

    [Fact]
    public async Task A_generated_file_has_the_volumes_of_the_last_recovery()
    {
        docker.Run(FakeDocker.Documented(client.Port, On("ab")), host: HostsOf("ab"), change: plan => plan with { Recovery = 7 });

        var outcome = await CommandLine.RunAsync(docker.Program, "", "swarm", "generate", "-f", docker.WriteResource(1, On("ab")));

        Assert.Contains("source: learner2-recovery7", outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_network_that_has_outlived_its_stack_keeps_its_options()
    {
        docker.Write("network-stays", "");

        var outcome = await DeployAsync(spec => On("ab")(spec) with { Swarm = new() { Mtu = 1400 } });

        Assert.Contains("docker network rm paxos_nodes", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(docker.Deployments);
    }

    [Theory]
    [InlineData("{")]
    [InlineData("{}")]
    [InlineData("""{"disks": null}""")]
    public async Task A_damaged_record_is_not_taken_for_a_first_start(string text)
    {
        Directory.CreateDirectory(Path.Combine(Path.GetDirectoryName(docker.Program)!, "configs"));
        docker.Write("configs/paxos_record-7", text);

        var outcome = await DeployAsync(On("ab"));

        Assert.Contains("docker config rm paxos_record-7", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(docker.Deployments);
    }

    private static Func<ClusterSpec, ClusterSpec> On(string learners) => spec => spec with
    {
        Version = "0.8.0",
        Placement = new() { AcceptorNodes = ["a", "b", "c"], LearnerNodes = [.. learners.Select(host => $"{host}")] },
    };

    private static Func<string, string> HostsOf(string learners) => node => $"{(node[0] == 'l' ? learners : "abc")[node[^1] - '1']}";

    private void Run(Func<ClusterSpec, ClusterSpec> spec) => docker.Run(FakeDocker.Documented(client.Port, spec), host: HostsOf("ab"));

    private Task<Outcome> DeployAsync(Func<ClusterSpec, ClusterSpec> spec, params string[] options) =>
        CommandLine.RunAsync(docker.Program, "", ["swarm", "deploy", "-f", docker.WriteResource(client.Port, spec), .. options]);
}
