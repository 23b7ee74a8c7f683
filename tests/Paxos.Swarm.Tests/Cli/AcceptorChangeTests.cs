using System.Runtime.Versioning;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm.Tests.Cli;

/// <summary>The order in which services and the set of acceptors change. Each letter is the host of one acceptor.</summary>
[SupportedOSPlatform("linux")]
[Trait("Area", "slow")]
public sealed class AcceptorChangeTests : IAsyncLifetime, IDisposable
{
    private readonly FakeDocker docker = new();
    private readonly FakeLeader leader;
    private FakeClientNode client = null!;

    public AcceptorChangeTests() => leader = new FakeLeader(docker);

    private IEnumerable<string> Removals => docker.Calls.Where(call => call.StartsWith("service rm", StringComparison.Ordinal));

    public async Task InitializeAsync() => client = await FakeClientNode.StartAsync(leader);

    public async Task DisposeAsync() => await client.DisposeAsync();

    public void Dispose() => docker.Dispose();

    [Theory]
    [InlineData("abc", "abcde", "acceptor4 acceptor5, set 1 2 3 4 5")]
    [InlineData("abc", "ade", "acceptor2, set 1 2* 3, acceptor3, set 1 2 3*")]
    [InlineData("abc", "ebcda", "acceptor4 acceptor5, set 1 2 3 4 5, acceptor1, set 1* 2 3 4 5")]
    public async Task New_acceptors_join_together_and_running_ones_move_one_by_one(string before, string after, string steps)
    {
        Run(before);

        var outcome = await DeployAsync(after);

        Assert.Equal((0, steps), (outcome.ExitCode, string.Join(", ", docker.Deployments)));
        Assert.Contains("PAXOS_JOIN_ONLY: \"true\"", docker.Deployed, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nodes_that_know_too_few_acceptors_restart_after_the_change()
    {
        Run("a");

        var outcome = await DeployAsync("abc");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Equal(["acceptor2 acceptor3", "set 1 2 3", "learner1", "learner2", "acceptor1"], docker.Deployments.Take(5));
    }

    [Fact]
    public async Task Services_stay_until_the_change_is_complete_and_a_second_run_removes_them()
    {
        Run("abcde");
        leader.Completes = false;
        Assert.Equal(3, (await DeployAsync("abc", "--timeout", "1ms")).ExitCode);
        Assert.Empty(Removals);
        leader.Completes = true;

        var outcome = await DeployAsync("abc");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Equal(["set 1 2 3"], docker.Deployments);
        Assert.Equal(["service rm paxos_acceptor4 paxos_acceptor5"], Removals);
    }

    [Fact]
    public async Task A_removed_disk_gives_way_to_a_new_volume_that_its_host_records()
    {
        Run("abc");
        leader.Epoch = 2;
        leader.Removed.Add("acceptor5");

        var outcome = await DeployAsync("abcde");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Equal(["acceptor4 acceptor5", "acceptor5", "set 1 2 3 4 5"], docker.Deployments);
        Assert.Contains("node update --label-add paxos.acceptor5.volume=acceptor5-epoch3 e", docker.Calls);
    }

    [Fact]
    public async Task The_acceptor_of_a_lost_host_moves_before_any_other()
    {
        Run("abc");
        leader.Silent.Add("acceptor3");
        docker.Change("tasks/paxos_acceptor3", "Running", "Pending");

        var outcome = await DeployAsync("dbe");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Equal(["acceptor3", "set 1 2 3*", "acceptor1", "set 1* 2 3"], docker.Deployments);
    }

    [Theory]
    [InlineData("abc", "abcde", 1, "Acceptors can be added only while all members vote, and acceptor3 cannot.")]
    [InlineData("abc", "dbc", 3, "acceptor1 can move only while all other acceptors vote, and acceptor3 does not")]
    [InlineData("a", "b", 1, "acceptor1 would move to an empty volume, but with 1 acceptors the quorum needs all of them.")]
    public async Task Nothing_is_deployed_for_a_change_that_risks_the_quorum(string before, string after, int exitCode, string words)
    {
        Run(before);
        leader.Silent.Add("acceptor3");

        var outcome = await DeployAsync(after, "--timeout", "1ms");

        Assert.Equal((exitCode, 0), (outcome.ExitCode, docker.Deployments.Count));
        Assert.Contains(words, outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stack_without_a_published_port_never_changes_the_cluster_behind_another_endpoint()
    {
        docker.Run(FakeDocker.Documented(client.Port, Unpublished));

        var outcome = await RunAsync(
            "127.0.0.1", $"{client.Port}", "swarm", "scale", "acceptors=5", "-f", docker.WriteResource(client.Port, Unpublished));

        Assert.Equal((3, 0), (outcome.ExitCode, docker.Deployments.Count));
        Assert.Contains("no node of the stack runs on this host", outcome.Error, StringComparison.Ordinal);

        static ClusterSpec Unpublished(ClusterSpec spec) => spec with { Publish = new PublishSpec() };
    }

    [Fact]
    public async Task An_old_file_does_not_undo_a_change()
    {
        Run("abcde");
        leader.Epoch = 1;

        var scale = await RunAsync("swarm", "scale", "clients=3", "-f", docker.WriteResource(client.Port, On("abc")));

        Assert.Equal((1, 0, 0), (scale.ExitCode, docker.Deployments.Count, docker.Updated.Count));
        Assert.Contains("has 3 and the stack has 5", scale.Error, StringComparison.Ordinal);
    }

    private static Func<ClusterSpec, ClusterSpec> On(string hosts) => spec => spec with
    {
        Acceptors = spec.Acceptors with { Replicas = hosts.Length },
        Placement = spec.Placement with { AcceptorNodes = [.. hosts.Select(host => $"{host}")], LearnerNodes = ["a", "b"] },
    };

    private static Func<string, string> HostsOf(string hosts) => node => $"{(node[0] == 'a' ? hosts : "abc")[node[^1] - '1']}";

    private void Run(string hosts)
    {
        docker.WriteHosts([.. "abcde".Select(host => FakeDocker.Host($"{host}", $"{host}"))]);
        docker.Run(FakeDocker.Documented(client.Port, On(hosts)), host: HostsOf(hosts));
        leader.Names = [.. hosts.Select((_, index) => $"acceptor{index + 1}")];
    }

    private Task<Outcome> DeployAsync(string hosts, params string[] options)
    {
        docker.Run(FakeDocker.Documented(client.Port, On(hosts)), host: HostsOf(hosts), afterDeployment: true);
        return RunAsync(["swarm", "deploy", "-f", docker.WriteResource(client.Port, On(hosts)), .. options]);
    }

    private Task<Outcome> RunAsync(params string[] arguments) => CommandLine.RunAsync(docker.Program, "", arguments);
}
