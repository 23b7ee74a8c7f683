using System.Diagnostics;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Released;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace Paxos.Node.Tests.Processes.SmallRequests;

/// <summary>Runs phases on a drawn store, prints a line for each, and fails at the end with all that was wrong.</summary>
internal sealed class Trial(Layout layout, int seed, ITestOutputHelper output)
{
    private static readonly TimeSpan RenewalGapMax = TimeSpan.FromSeconds(2);

    private readonly List<string> findings = [];
    private readonly Stopwatch clock = Stopwatch.StartNew();

    /// <summary>Writes what a store lacks for a phase.</summary>
    public static Task FillAsync(DrawnStore store, Phase phase)
    {
        if (phase.Kinds is [{ FollowsEmptyPoll: true }] && store.IsWideUsed)
        {
            store.Missing |= Parts.Wide;
        }

        return store.FillAsync((TxnRequest)Kind.Queue.Draw(new Operations(store, new Random(0), "poll", 0)).Request);
    }

    public async Task RunAsync(IEnumerable<string> names)
    {
        var phases = new Queue<Phase>(names.Select(name => Phase.Parse(name, seed)));

        // After a member's end the other phases get a new cluster, so that one run shows all that fails.
        while (phases.Count > 0)
        {
            await RunOnNewClusterAsync(phases);
        }

        Assert.True(findings.Count == 0, string.Join('\n', findings));
    }

    private void Print(string line) => output.WriteLine($"[{clock.Elapsed.TotalSeconds,5:0.0} s] {line}");

    private void Report(IEnumerable<Phase> cause, List<string> found)
    {
        if (found.Count > 0)
        {
            findings.AddRange(found);
            findings.Add($"  Repeat: {(TestRun.IsLong ? "PAXOS_LONG_TESTS=1 " : "")}PAXOS_SEED={seed} "
                + $"{Phase.Variable}={string.Join(',', cause)} "
                + $"dotnet test tests/Paxos.Node.Tests -c Release --filter SmallRequestTests.{layout}");
            found.ForEach(finding => Print($"  FAILED {finding}"));
        }
    }

    private async Task RunOnNewClusterAsync(Queue<Phase> phases)
    {
        await using var nodes = new LimitedNodes(layout, NodeUnderTest.Path);
        var store = new DrawnStore(seed, nodes.Cluster.Clients);
        Print($"{layout}, seed {seed}, {(LimitedNodes.HasCgroups(NodeUnderTest.Path) ? "in cgroups" : "without cgroups")}: {store}");
        Assert.True(await nodes.RestartAsync(), string.Join('\n', nodes.Ended));
        List<Phase> done = [];
        var serves = true;
        while (serves && phases.TryDequeue(out var phase))
        {
            done.Add(phase);
            List<string> found = [];
            serves = await TryAsync(nodes, found, async () =>
            {
                await FillAsync(store, phase);
                await RunPhaseAsync(nodes, store, phase, $"{done.Count}", found);
            });
            Report([phase], found);
        }

        List<string> afterRestart = [];
        await TryAsync(nodes, afterRestart, async () =>
        {
            if (await nodes.RestartAsync())
            {
                await store.CheckAsync();
                Print($"restarted, with a peak of {nodes.Cluster.Nodes.Max(node => node.PeakMebibytes)} MiB");
            }
        });
        Report(done, [.. afterRestart.Select(finding => $"after a restart of all: {finding}")]);
    }

    /// <returns>Whether the cluster can be used further.</returns>
    private static async Task<bool> TryAsync(LimitedNodes nodes, List<string> found, Func<Task> step)
    {
        try
        {
            await step();
        }
        catch (Exception failure) when (failure is RpcException or TimeoutException or XunitException or HttpRequestException)
        {
            found.AddRange([.. nodes.Ended, failure.Message]);
            return false;
        }

        var ended = nodes.Ended;
        found.AddRange(ended);
        return ended.Count == 0;
    }

    private async Task RunPhaseAsync(LimitedNodes nodes, DrawnStore store, Phase phase, string name, List<string> found)
    {
        var cluster = nodes.Cluster;
        using var callers = new Callers(phase, name, store, cluster.Clients);
        var watchers = cluster.Clients.Select(client => new Markers(client, name)).ToList();
        try
        {
            // Serializable reads must find the store whole.
            await nodes.UntilServingAsync();
            await Task.WhenAll([callers.ConnectAsync(), .. watchers.Select(watcher => watcher.StartAsync())]);
            await using var leases = await HeldLeases.GrantAsync(cluster.Clients);
            store.IsWideUsed = true;
            store.Missing = phase.Kinds.Aggregate(Parts.None, (all, kind) => all | kind.Consumes);
            Print($"{phase}{(phase.Kinds.Count is > 1 and < 10 ? $" of {string.Join(", ", phase.Kinds.Select(kind => kind.Name))}" : "")}");
            cluster.Nodes.ToList().ForEach(node => node.ResetPeak());
            var lag = await callers.RunAsync(cluster);
            var (peak, fullest) = cluster.Nodes.Max(node => (node.PeakMebibytes, node.Name));
            PrintOutcomes(
                callers.Tallies,
                $"renewals {leases.LongestGap.TotalSeconds:0.0} s apart (own lag {lag.TotalSeconds:0.0} s); peak {peak} MiB at {fullest}");

            // When a member has ended, broken calls and gaps only follow from that.
            if (await nodes.UntilServingAsync())
            {
                var gap = leases.LongestGap;
                if ((await Record.ExceptionAsync(() => leases.AssertHeldAsync(cluster.Clients[0]))) is { } lost)
                {
                    found.Add($"{phase.Name}: another application's lease: {lost.Message}");
                }

                if (Record.Exception(() => TestRun.AssertTookAtMost(RenewalGapMax, gap, "from one renewal to the next")) is { } late)
                {
                    found.Add($"{phase.Name}: {late.Message}");
                }

                var stored = await watchers[0].ReadAsync();
                found.AddRange(callers.Tallies.SelectMany(tally => tally.Judge(watchers, stored)));
            }
        }
        finally
        {
            await Task.WhenAll(watchers.Select(watcher => watcher.DisposeAsync().AsTask()));
        }
    }

    private void PrintOutcomes(IReadOnlyList<Tally> tallies, string figures)
    {
        int Sum(Outcome outcome) => tallies.Sum(tally => tally[outcome]);
        Print($"  {Sum(Outcome.Answered)} answered, {Sum(Outcome.Refused)} refused, {Sum(Outcome.TimedOut)} timed out, "
            + $"{Sum(Outcome.Left)} left, {Sum(Outcome.Failed)} failed; {figures}"
            + (tallies.Count > 1 ? $"; {tallies.MaxBy(tally => tally.EndedAt)!.Kind.Name} took longest" : ""));
        foreach (var tally in tallies.OrderByDescending(tally => (tally[Outcome.TimedOut], tally[Outcome.Refused])).Take(3))
        {
            tally.Reasons.ToList().ForEach(reason => Print($"    {tally.Kind.Name}: {reason}"));
        }
    }
}
