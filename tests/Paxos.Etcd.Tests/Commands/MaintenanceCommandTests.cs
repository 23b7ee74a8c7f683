using Paxos.Cli.Bench;
using Paxos.Cli.Etcdctl.Checks;
using Paxos.Cli.Output;
using Paxos.Etcd.Tests.Servers;
using static Paxos.Etcd.Tests.Commands.RunningCommand;

namespace Paxos.Etcd.Tests.Commands;

[Collection(nameof(BothStores))]
public sealed class MaintenanceCommandTests(BothStores stores)
{
    // The verdict depends on the machine.
    [Fact]
    public async Task A_check_ends_with_a_verdict_and_leaves_no_key()
    {
        await using var check = new RunningCommand(stores["paxos"], "check perf --duration 200ms --auto-defrag");

        var verdict = await check.ExitAsync() == 0 ? "PASS" : "FAIL";

        Assert.Matches($"^Defragmenting .* Defragmented .*Throughput .*Slowest .*Stddev .* {verdict}$", await check.Output.ReadAsync());
        Assert.Empty(await OutputOfAsync(stores["paxos"], "get /etcdctl-check-perf/ --prefix"));
    }

    [Theory]
    [MemberData(nameof(BothStores.Names), MemberType = typeof(BothStores))]
    public async Task An_interrupted_check_leaves_no_key(string store)
    {
        await using var watch = new RunningCommand(stores[store], "watch checked/ --prefix --rev 1");
        await using var check = new RunningCommand(stores[store], "check perf --prefix checked/ --duration 1h");
        Assert.Equal("PUT", await watch.Output.ReadAsync(1));

        Assert.NotEqual(0, await check.InterruptAsync());

        Assert.Empty(await OutputOfAsync(stores[store], "get checked/ --prefix"));
    }

    [Theory]
    [InlineData(91, 500, 0, "PASS: Throughput is 91 writes/s\nPASS: Slowest request took 0.500000s\nPASS: Stddev is 0.052.*\nPASS\n$")]
    [InlineData(90, 1, 0, "(?s)^FAIL: Throughput too low: 90 writes/s.*FAIL\n$")]
    [InlineData(100, 501, 0, "Slowest request took too long: 0.501000s\nPASS.*\nFAIL\n$")]
    [InlineData(100, 2_000, 0, "Stddev too high: 0.19.*\nFAIL\n$")]
    [InlineData(100, 1, 3, "^FAIL: too many errors\nFAIL: ERROR.full. -> 3\n(PASS.*\n){3}FAIL\n$")]
    public void The_verdict_has_etcdctls_limits(int writes, int slowestMilliseconds, long errors, string expected)
    {
        var latencies = new LatencyHistogram();
        for (var write = 0; write < writes; write++)
        {
            latencies.Record(TimeSpan.FromMilliseconds(write == 0 ? slowestMilliseconds : 0));
        }

        Dictionary<string, long> reasons = errors > 0 ? new() { ["full"] = errors } : [];
        using var output = new StringWriter();

        CheckCommand.Evaluate(new(OutputFormat.Simple, output), new(latencies, TimeSpan.FromSeconds(1), reasons), writesPerSecond: 100);

        Assert.Matches(expected, output.ToString());
    }

    [Fact]
    public async Task A_link_named_etcdctl_prints_etcdctls_version_lines()
    {
        using var output = new StringWriter();
        var program = new Cli.Paxosctl(
            new() { Input = Stream.Null, Output = output, Error = output, ReadVariable = _ => null, ProgramPath = "bin/etcdctl" });

        Assert.Equal(0, await program.RunAsync(["version"], CancellationToken.None));
        Assert.Equal("etcdctl version: 3.7.1\nAPI version: 3.7\n", output.ToString());
    }

    [LongFact]
    public async Task The_memory_for_ten_thousand_keys_is_measured()
    {
        await using var etcd = await EtcdServer.StartAsync();
        await using var paxos = await PaxosServer.StartAsync();

        foreach (var endpoint in new[] { etcd.Endpoint, paxos.Endpoint })
        {
            Assert.Matches(
                @"^Start .*Compacted with revision 10002 PASS: Approximate system memory used : -?\d+\.\d\d MB\.$",
                await OutputOfAsync(endpoint, "check datascale --auto-compact"));
        }
    }

    [Theory]
    [InlineData(128, "conflicting environment key", "ETCDCTL_WATCH_KEY=a watch b -- true")]
    [InlineData(128, "ETCDCTL_WATCH_KEY is empty", "ETCDCTL_WATCH_RANGE_END=a watch b")]
    [InlineData(128, "a command goes after", "watch a b true")]
    [InlineData(128, "takes no argument", "watch -i a")]
    [InlineData(1, "executable file not found", "watch a -- no-such-program")]
    [InlineData(128, "--prefix must not be empty", "check perf --prefix=")]
    [InlineData(128, "copied again", "make-mirror SELF --prefix a --dest-prefix ab")]
    [InlineData(128, "--dest-cert needs --dest-key", "make-mirror SELF --prefix a --dest-prefix b --dest-cert a.crt")]
    [InlineData(4, "table not supported", "move-leader 1 -w table")]
    public async Task A_mistake_is_named_before_anything_is_done(int exitCode, string expected, string line)
    {
        await using var verb = new RunningCommand(stores["paxos"], line.Replace("SELF", stores["paxos"], StringComparison.Ordinal));

        Assert.Equal(exitCode, await verb.ExitAsync());
        Assert.Contains(expected, await verb.Error.ReadAsync(), StringComparison.Ordinal);
    }
}
