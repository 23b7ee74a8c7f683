using System.Net;
using System.Net.Sockets;

namespace Paxos.Protocol.Tests;

/// <summary>What other suites rely on in Paxos.Testing, and would not notice while they pass.</summary>
public sealed class TestingLibraryTests
{
    [Fact]
    public async Task A_wait_that_times_out_names_its_condition_and_shows_the_evidence()
    {
        var failure = await Assert.ThrowsAsync<TimeoutException>(
            () => Wait.UntilAsync("the node answers", () => false, TimeSpan.Zero, evidence: () => Task.FromResult("its log")));

        Assert.Equal("Not within 0 s: the node answers.\nits log", failure.Message);
    }

    [Fact]
    public void Ports_are_reused_late_and_never_while_a_server_listens()
    {
        var busy = FreePorts.Take();
        using var server = new TcpListener(IPAddress.Loopback, busy);
        server.Start();

        var ports = Enumerable.Range(0, 2_000).Select(_ => FreePorts.Take()).ToList();

        Assert.Distinct(ports.Take(500));
        Assert.DoesNotContain(busy, ports);
    }

    [Theory]
    [InlineData(false)]
    [LongInlineData(true)]
    public void A_long_row_runs_only_in_a_long_run(bool isLongRow) => Assert.True(TestRun.IsLong || !isLongRow);

    [Fact]
    public void A_duration_is_limited_only_in_a_long_run()
    {
        var failure = Record.Exception(() => TestRun.AssertTookAtMost(TimeSpan.Zero, TimeSpan.FromSeconds(1), "a call"));

        Assert.Equal(TestRun.IsLong, failure is not null);
    }
}
