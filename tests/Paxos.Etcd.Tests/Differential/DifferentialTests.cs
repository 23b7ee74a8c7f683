using System.Diagnostics;
using Google.Protobuf;
using Paxos.Etcd.Tests.Servers;
using Xunit.Abstractions;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>
/// Sends random requests to a real etcd and to this product, and compares the responses. PAXOS_SEED repeats a seed.
/// </summary>
public sealed class DifferentialTests(ITestOutputHelper output)
{
    private const int Requests = 10_000;
    private const int RequestsOfLiar = 500;

    // Of some 1,600 transactions; each has two mistakes at least.
    private const int RefusedOtherwiseMax = 40;

    [Fact]
    public Task Every_caller_gets_etcds_answer() => RunWithUsersAsync(TestRun.Seed, requests: 1_200);

    [LongFact]
    public Task Every_caller_gets_etcds_answer_in_a_long_run() => RunWithUsersAsync(TestRun.Seeds(2)[1], Requests);

    [Theory]
    [InlineData(Requests / 4)]
    [LongInlineData(Requests)]
    public async Task Every_answer_is_etcds(int requests)
    {
        var seed = TestRun.Seed;
        await using var etcd = await EtcdServer.StartAsync();
        await using var server = await Subject.StartAsync();
        using var reference = new EtcdConnection(etcd.Endpoint);
        using var subject = new EtcdConnection(server.Endpoint);
        var run = new DifferentialRun(seed, reference, subject);

        var clock = Stopwatch.StartNew();
        await run.RunAsync(requests, etcd.Endpoint, subject.OpenWatches);

        output.WriteLine($"Seed {seed}: {run.Tally}; {run.RefusedOtherwise} for another reason; {clock.Elapsed.TotalSeconds:F0} s");
        Assert.True(run.Differences.Length == 0, run.Differences);
        Assert.True(
            run.RefusedOtherwise <= RefusedOtherwiseMax * requests / Requests,
            $"{run.RefusedOtherwise} transactions were refused for another reason.");
        Assert.True(run.Tally.SmallestShare >= 0.05, $"Some kind is too rare. {run.Tally}");
        Assert.True(run.Tally.ErrorShare >= 0.1, $"Too little is refused. {run.Tally}");
    }

    [Theory]
    [InlineData(Requests / 10)]
    [LongInlineData(Requests)]
    public async Task Quiet_watches_that_come_and_go_get_what_etcds_get(int steps)
    {
        await using var etcd = await EtcdServer.StartAsync();
        await using var server = await Subject.StartAsync();
        using var reference = new EtcdConnection(etcd.Endpoint);
        using var subject = new EtcdConnection(server.Endpoint);
        using var run = new QuietWatchRun(TestRun.Seed, reference, subject);

        await run.RunAsync(steps);

        var first = string.Join('\n', run.Differences.Take(10));
        Assert.True(run.Differences.Count == 0, $"Seed {TestRun.Seed} has {run.Differences.Count} differences:\n{first}");
        Assert.True(run.Reports >= steps / 50, $"Only {run.Reports} requests for progress were answered.");
    }

    [Fact]
    public async Task A_server_that_is_wrong_in_one_field_is_noticed()
    {
        await using var etcd = await EtcdServer.StartAsync();
        await using var second = await EtcdServer.StartAsync();
        using var reference = new EtcdConnection(etcd.Endpoint);
        using var honest = new EtcdConnection(second.Endpoint);
        var run = new DifferentialRun(seed: 1, reference, new Liar(honest));

        await run.RunAsync(RequestsOfLiar, etcd.Endpoint, watches: null);

        Assert.Contains("Seed 1,", run.Differences, StringComparison.Ordinal);
        Assert.Contains("here: RangeResponse", run.Differences, StringComparison.Ordinal);
    }

    private async Task RunWithUsersAsync(int seed, int requests)
    {
        output.WriteLine($"PAXOS_SEED={TestRun.Seed}");
        await using var etcd = await EtcdServer.StartForUsersAsync(isNode: false);
        await using var node = await EtcdServer.StartForUsersAsync(isNode: true);
        using var reference = new EtcdConnection(etcd.Endpoint);
        using var subject = new EtcdConnection(node.Endpoint);
        var run = new UserRun(seed, reference, subject);

        await run.RunAsync(requests);

        output.WriteLine($"{run}");
        Assert.True(run.Differences.Count == 0, $"Seed {seed}. {string.Join('\n', run.Differences)}");
        Assert.True(Math.Min(run.AllowedCount, run.DeniedCount) >= requests / 200, "Rights decided too few requests.");
    }

    /// <summary>A server that never says that a limit left something out.</summary>
    private sealed class Liar(IEtcdEndpoint honest) : IEtcdEndpoint
    {
        public async Task<Answer> SendAsync(IMessage request)
        {
            var answer = await honest.SendAsync(request);
            return answer with { Text = answer.Text.Replace(" more=True", "", StringComparison.Ordinal) };
        }
    }
}
