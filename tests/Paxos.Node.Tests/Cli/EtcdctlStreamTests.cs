using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Tests.Cli;

/// <summary>Long-running commands survive the loss of a node.</summary>
public sealed class EtcdctlStreamTests
{
    [Fact]
    public async Task A_watch_whose_node_is_cut_off_goes_on_at_the_next_where_it_was()
    {
        await using var cutOff = await FakeClientNode.StartAsync();
        await using var node = await FakeClientNode.StartAsync();
        cutOff.Store.FailNext(StatusCode.Unavailable, "etcdserver: no leader");
        using var watch = new RunningWatch(
            "--timeout", "60s", "--endpoints", $"{cutOff.Endpoint},{node.Endpoint}", "watch", "k", "-w", "json");

        Assert.Contains("\"mod_revision\":7", await watch.NextLineAsync(), StringComparison.Ordinal);

        Assert.Equal(0, await watch.InterruptAsync());
        Assert.Single(node.Store.Requests.OfType<WatchCreateRequest>());
    }

    [Fact]
    public async Task A_lease_that_one_node_does_not_renew_is_renewed_by_the_next()
    {
        await using var holding = await FakeClientNode.StartAsync();
        await using var node = await FakeClientNode.StartAsync();
        holding.Store.FailNext(context => Task.Delay(Timeout.Infinite, context.CancellationToken));

        var outcome = await CommandLine.RunAsync(
            "--endpoints", $"{holding.Endpoint},{node.Endpoint}", "lease", "keep-alive", "--once", "abc");

        Assert.Equal((0, "lease 0000000000000abc keepalived with TTL(60)\n"), (outcome.ExitCode, outcome.Output));
        Assert.Single(node.Store.Requests);
    }

    // Word for word, with the space at the end, what etcdctl 3.4 prints.
    [Fact]
    public async Task Alarms_are_listed_and_ended_as_etcdctl_does()
    {
        const string Alarm = "memberID:10276657743932975437 alarm:NOSPACE \n";
        await using var node = await FakeClientNode.StartAsync();

        Assert.Equal(Alarm, (await CommandLine.RunAsync(node, "alarm", "list")).Output);
        Assert.Equal(
            "{\"alarms\":[{\"memberID\":10276657743932975437,\"alarm\":1}]}\n",
            (await CommandLine.RunAsync(node, "alarm", "list", "-w", "json")).Output);
        Assert.Equal(4, (await CommandLine.RunAsync(node, "alarm", "list", "-w", "table")).ExitCode);
        Assert.Equal(4, (await CommandLine.RunAsync(node, "alarm", "disarm", "-w", "table")).ExitCode);
        Assert.Matches("8e9e05c52164694d", (await CommandLine.RunAsync(node, "alarm", "list", "-w", "fields", "--hex")).Output);
        Assert.Equal(128, (await CommandLine.RunAsync(node, "alarm", "disarm", "all")).ExitCode);
        Assert.Equal(Alarm, (await CommandLine.RunAsync(node, "alarm", "disarm")).Output);
        Assert.Equal(new CommandLine.Outcome(0, "", ""), await CommandLine.RunAsync(node, "alarm", "list"));
    }
}
