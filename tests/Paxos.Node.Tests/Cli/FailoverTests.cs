using System.Diagnostics;
using Grpc.Core;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Paxos.Node.Tests.Cli;

public sealed class FailoverTests
{
    // Half of the time that the calls here may take, which is what a silent endpoint once cost.
    private static readonly TimeSpan LongerThanAnyMachineNeeds = TimeSpan.FromSeconds(25);

    [Theory]
    [InlineData("write", "v")]
    [InlineData("read")]
    public async Task An_unreachable_endpoint_is_skipped_for_the_next(params string[] command)
    {
        using var dead = ReservedPort.Refusing();
        await using var node = await FakeClientNode.StartAsync();

        var outcome = await CommandLine.RunAsync(["--endpoints", $"{dead.Endpoint},{node.Endpoint}", .. command]);

        Assert.Equal(0, outcome.ExitCode);
        Assert.Empty(outcome.Error);
    }

    [Fact]
    public async Task When_no_endpoint_can_be_reached_each_is_named_and_nothing_was_written()
    {
        using var first = ReservedPort.Refusing();
        using var second = ReservedPort.Refusing();

        var outcome = await CommandLine.RunAsync("--endpoints", $"{first.Endpoint},{second.Endpoint}", "write", "v");

        Assert.Equal(3, outcome.ExitCode);
        Assert.Equal(
            $"paxosctl: {first.Endpoint} cannot be reached: Connection refused; "
            + $"{second.Endpoint} cannot be reached: Connection refused. Nothing was written.\n",
            outcome.Error);
    }

    [Fact]
    public async Task A_host_that_does_not_exist_is_named()
    {
        var outcome = await CommandLine.RunAsync("nowhere.invalid", "6001", "read");

        Assert.Equal(3, outcome.ExitCode);
        Assert.Contains("nowhere.invalid:6001 cannot be reached: ", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Area", "slow")]
    public async Task A_write_that_gets_no_response_may_have_happened_and_is_not_sent_to_another()
    {
        await using var silent = await FakeClientNode.StartAsync();
        await using var node = await FakeClientNode.StartAsync();
        silent.Store.FailNext(context => Task.Delay(Timeout.Infinite, context.CancellationToken));

        var outcome = await CommandLine.RunAsync(
            "--endpoints", $"{silent.Endpoint},{node.Endpoint}", "--timeout", "5s", "write", "v");

        Assert.Equal(3, outcome.ExitCode);
        Assert.Equal(
            $"paxosctl: {silent.Endpoint} did not respond in time. The write may or may not have happened.\n",
            outcome.Error);
        Assert.Empty(node.Store.Requests);
    }

    // In etcd's API this status also covers writes that may have been executed; elsewhere it means that they were not.
    [Fact]
    public async Task A_write_that_timed_out_by_etcds_word_is_not_sent_to_another()
    {
        await using var first = await FakeClientNode.StartAsync();
        await using var second = await FakeClientNode.StartAsync();
        first.Store.FailNext(StatusCode.Unavailable, "etcdserver: request timed out, possibly due to connection lost");

        var outcome = await CommandLine.RunAsync("--endpoints", $"{first.Endpoint},{second.Endpoint}", "write", "v");

        Assert.Equal(3, outcome.ExitCode);
        Assert.Contains("The write may or may not have happened.", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(second.Store.Requests);
    }

    [Fact]
    public async Task An_endpoint_that_drops_all_packets_costs_little()
    {
        using var dropping = await ReservedPort.DroppingAsync();
        await using var node = await FakeClientNode.StartAsync();
        var clock = Stopwatch.StartNew();

        var outcome = await CommandLine.RunAsync("--endpoints", $"{dropping.Endpoint},{node.Endpoint}", "write", "v");

        Assert.Equal((0, ""), (outcome.ExitCode, outcome.Error));
        TestRun.AssertTookAtMost(LongerThanAnyMachineNeeds, clock.Elapsed, "the failover");
    }

    [Fact]
    public async Task A_read_that_one_node_does_not_serve_goes_to_the_next()
    {
        await using var holding = await FakeClientNode.StartAsync();
        await using var node = await FakeClientNode.StartAsync();
        holding.Store.FailNext(context => Task.Delay(Timeout.Infinite, context.CancellationToken));
        var clock = Stopwatch.StartNew();

        var outcome = await CommandLine.RunAsync("--endpoints", $"{holding.Endpoint},{node.Endpoint}", "read");

        Assert.Equal((0, ""), (outcome.ExitCode, outcome.Error));
        TestRun.AssertTookAtMost(LongerThanAnyMachineNeeds, clock.Elapsed, "the failover");
    }

    [Fact]
    public async Task A_write_is_sent_to_a_node_that_serves_reads()
    {
        await using var cutOff = await FakeClientNode.StartAsync();
        await using var node = await FakeClientNode.StartAsync();
        cutOff.Store.HoldsReads = true;

        var outcome = await CommandLine.RunAsync("--endpoints", $"{cutOff.Endpoint},{node.Endpoint}", "write", "v");

        Assert.Equal((0, ""), (outcome.ExitCode, outcome.Error));
        Assert.Empty(cutOff.Store.Requests);
        Assert.Single(node.Store.Requests);
    }

    [Fact]
    [Trait("Area", "slow")]
    public async Task A_write_that_no_node_could_take_was_surely_not_made()
    {
        await using var cutOff = await FakeClientNode.StartAsync();
        cutOff.Store.HoldsReads = true;

        var outcome = await CommandLine.RunAsync("--endpoints", cutOff.Endpoint, "--timeout", "5s", "write", "v");

        Assert.Equal(3, outcome.ExitCode);
        Assert.Equal($"paxosctl: {cutOff.Endpoint} did not respond in time. Nothing was written.\n", outcome.Error);
    }

    [Fact]
    [Trait("Area", "slow")]
    public async Task The_reason_is_reported_when_the_cluster_does_not_serve()
    {
        await using var node = await FakeClientNode.StartAsync();
        node.Store.HoldsReads = true;
        node.Store.Service = new() { State = "DoesNotServe", Sentence = "does not serve: no majority, 1 of 3 acceptors, 2 needed" };

        var outcome = await CommandLine.RunAsync("--endpoints", node.Endpoint, "--timeout", "5s", "write", "v");

        Assert.Equal(
            "paxosctl: The cluster does not serve: no majority, 1 of 3 acceptors, 2 needed. Nothing was written.\n", outcome.Error);
    }

    [Fact]
    public async Task The_clusters_state_in_a_rejection_is_reported()
    {
        await using var node = await FakeClientNode.StartAsync();
        var trailers = new Metadata { { "paxos-service", "serves reads only: full" } };
        node.Store.FailNext(_ => throw new RpcException(new Status(StatusCode.ResourceExhausted, "The store is full."), trailers));

        var outcome = await CommandLine.RunAsync(node, "write", "v");

        Assert.Equal(
            $"paxosctl: {node.Endpoint} refused (ResourceExhausted): The store is full. The cluster serves reads only: full. "
            + "Nothing was written.\n",
            outcome.Error);
    }

    [Fact]
    public async Task A_full_store_is_reported_with_the_remedy()
    {
        await using var node = await FakeClientNode.StartAsync();
        node.Store.FailNext(StatusCode.ResourceExhausted, "etcdserver: mvcc: database space exceeded");

        var outcome = await CommandLine.RunAsync(node, "write", "v");

        Assert.Contains("'paxosctl compaction REVISION'", outcome.Error, StringComparison.Ordinal);
        Assert.Contains("'paxosctl alarm disarm'", outcome.Error, StringComparison.Ordinal);
    }

    // A proxy, such as the one behind a container's published port, accepts connections even when nothing runs behind it.
    [Fact]
    public async Task A_write_goes_to_the_next_endpoint_when_the_first_accepts_the_connection_and_never_responds()
    {
        using var silent = ReservedPort.Silent();
        await using var node = await FakeClientNode.StartAsync();

        var outcome = await CommandLine.RunAsync(
            "--endpoints", $"{silent.Endpoint},{node.Endpoint}", "--timeout", "5s", "write", "v");

        Assert.Equal((0, ""), (outcome.ExitCode, outcome.Error));
        Assert.Single(node.Store.Requests);
    }

    [Fact]
    public async Task A_write_is_sent_to_the_next_when_the_first_takes_the_connection_and_closes_it()
    {
        using var closing = ReservedPort.Silent();
        await using var node = await FakeClientNode.StartAsync();
        var taken = closing.CloseNextAsync();

        var outcome = await CommandLine.RunAsync("--endpoints", $"{closing.Endpoint},{node.Endpoint}", "write", "v");

        await taken;
        Assert.Equal((0, ""), (outcome.ExitCode, outcome.Error));
        Assert.Single(node.Store.Requests);
    }

    [Fact]
    public async Task A_connection_that_is_closed_at_once_is_reported_and_nothing_was_written()
    {
        using var closing = ReservedPort.Silent();
        var taken = closing.CloseNextAsync();

        var outcome = await CommandLine.RunAsync("--endpoints", closing.Endpoint, "write", "v");

        await taken;
        Assert.Equal(3, outcome.ExitCode);
        Assert.Equal(
            $"paxosctl: {closing.Endpoint} cannot be reached: it closed the connection at once; "
                + "perhaps it wants TLS: --tls-folder, --cacert or https://. Nothing was written.\n",
            outcome.Error);
    }

    [Fact]
    public async Task A_write_whose_connection_breaks_may_have_happened_and_is_not_sent_to_another()
    {
        await using var broken = await FakeClientNode.StartAsync();
        await using var node = await FakeClientNode.StartAsync();
        broken.Store.FailNext(context =>
        {
            context.GetHttpContext().Abort();
            return Task.CompletedTask;
        });

        var outcome = await CommandLine.RunAsync("--endpoints", $"{broken.Endpoint},{node.Endpoint}", "write", "v");

        Assert.Equal(3, outcome.ExitCode);
        Assert.Contains("The write may or may not have happened.", outcome.Error, StringComparison.Ordinal);
        Assert.Empty(node.Store.Requests);
    }

    [Fact]
    public async Task A_read_whose_connection_breaks_goes_to_the_next_endpoint()
    {
        await using var broken = await FakeClientNode.StartAsync();
        await using var node = await FakeClientNode.StartAsync(store: broken.Store);
        broken.Store.Put(null, Google.Protobuf.ByteString.CopyFromUtf8("v"));
        broken.Store.FailNext(context =>
        {
            context.GetHttpContext().Abort();
            return Task.CompletedTask;
        });

        var outcome = await CommandLine.RunAsync("--endpoints", $"{broken.Endpoint},{node.Endpoint}", "read");

        Assert.Equal(0, outcome.ExitCode);
        Assert.EndsWith("\tv\n", outcome.Output, StringComparison.Ordinal);
    }

    // client.proto: UNAVAILABLE says that nothing was stored, so another client node may be asked for the same write.
    [Fact]
    public async Task A_write_that_a_node_could_not_serve_is_sent_to_the_next()
    {
        await using var leaderless = await FakeClientNode.StartAsync();
        await using var node = await FakeClientNode.StartAsync();
        leaderless.Store.FailNext(StatusCode.Unavailable, "no leader is known");

        var outcome = await CommandLine.RunAsync("--endpoints", $"{leaderless.Endpoint},{node.Endpoint}", "write", "v");

        Assert.Equal(0, outcome.ExitCode);
        Assert.Single(node.Store.Requests);
    }

    [Theory]
    [InlineData(StatusCode.Unavailable, 3, "cannot serve now: why. Nothing was written.")]
    [InlineData(StatusCode.DeadlineExceeded, 3, "did not respond in time. The write may or may not have happened.")]
    [InlineData(StatusCode.Aborted, 3, "aborted the request: why. The write may or may not have happened.")]
    [InlineData(StatusCode.ResourceExhausted, 1, "refused (ResourceExhausted): why. Nothing was written.")]
    [InlineData(StatusCode.InvalidArgument, 1, "refused (InvalidArgument): why. Nothing was written.")]
    [InlineData(StatusCode.Internal, 1, "failed: why. The write may or may not have happened.")]
    public async Task Each_status_has_its_exit_code_and_says_whether_the_write_may_have_happened(
        StatusCode status, int exitCode, string message)
    {
        await using var node = await FakeClientNode.StartAsync();
        node.Store.FailNext(status, "why");

        var outcome = await CommandLine.RunAsync(node, "write", "v");

        Assert.Equal(exitCode, outcome.ExitCode);
        Assert.Equal($"paxosctl: {node.Endpoint} {message}\n", outcome.Error);
    }

    [Fact]
    public async Task A_web_port_is_recognised_as_no_client_port()
    {
        await using var web = await FakeClientNode.StartAsync(HttpProtocols.Http1);

        var outcome = await CommandLine.RunAsync(web, "write", "v");

        Assert.Equal(3, outcome.ExitCode);
        Assert.Contains("does not speak gRPC; is it a client port", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_interrupted_write_may_have_happened()
    {
        await using var node = await FakeClientNode.StartAsync();
        using var interrupt = new CancellationTokenSource();
        node.Store.FailNext(async context =>
        {
            await interrupt.CancelAsync();
            await Task.Delay(Timeout.Infinite, context.CancellationToken);
        });

        var outcome = await CommandLine.RunAsync(
            ["--endpoints", node.Endpoint, "write", "v"], new MemoryStream(), [], interrupt.Token);

        Assert.Equal(3, outcome.ExitCode);
        Assert.Equal("paxosctl: Interrupted. The write may or may not have happened.\n", outcome.Error);
    }
}
