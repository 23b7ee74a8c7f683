using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;
using Paxos.Processes.Gray;
using Paxos.Processes.Slowness;
using Xunit.Abstractions;
using Shell = Paxos.Processes.Isolation.Shell;

namespace Paxos.Node.Tests.Processes;

/// <summary>Large values between real nodes with the default timings, each of which receives 10 Mbit/s. The kernel counts.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed partial class ThinLinkTests(ITestOutputHelper output)
{
    private const int ValueBytes = 1_000_000;
    private const int LeaseSeconds = 5;

    [RootFact]
    public Task Three_members_send_large_puts_once() => PutAsync(isCombined: true, hasTls: false);

    [RootFact(IsLong = true)]
    public Task Ten_nodes_with_TLS_send_large_puts_once() => PutAsync(isCombined: false, hasTls: true);

    [RootFact]
    public Task A_member_with_TLS_is_sent_once_what_it_has_missed() => CatchUpAsync(isCombined: true, hasTls: true, values: 6);

    [RootFact(IsLong = true)]
    public Task One_of_ten_nodes_is_sent_once_what_it_has_missed() => CatchUpAsync(isCombined: false, hasTls: false, values: 12);

    private async Task PutAsync(bool isCombined, bool hasTls)
    {
        await using var cluster = new IsolatedCluster();
        await cluster.StartAsync(NodeUnderTest.Path, isCombined, hasTls);
        var nodes = cluster.Nodes!;
        var leader = await nodes.LeaderAsync();
        var serving = cluster.Serving.ToList();
        var entries = Enumerable.Range(0, 4).Select(number => serving[number % serving.Count]).ToList();

        // The application's own link to its client node is limited and counted too.
        var copies = 1 + nodes.Nodes.Count(node => node != leader && (node.Holds("acceptor") || node.Holds("learner")));
        var needed = entries.Sum(entry => copies + (entry.Name == leader.Name ? 0 : 1)) * (long)ValueBytes;
        await MeasureAsync(cluster, "4 puts", needed, serving.First(member => member.Name != leader.Name), async () =>
        {
            await Task.WhenAll(entries.Select((entry, number) => PutAsync(entry, $"large{number}")));
            await UntilAppliedAsync(nodes);
        });
    }

    private async Task CatchUpAsync(bool isCombined, bool hasTls, int values)
    {
        await using var cluster = new IsolatedCluster();
        await cluster.StartAsync(NodeUnderTest.Path, isCombined, hasTls);
        var nodes = cluster.Nodes!;
        var leader = await nodes.LeaderAsync();
        var absent = nodes.Of("learner").Last(node => node != leader);
        var entry = cluster.Serving.First(member => member.Name != absent.Name);
        await absent.StopAsync();
        for (var number = 0; number < values; number++)
        {
            await PutAsync(entry, $"large{number}");
        }

        await MeasureAsync(cluster, "catch-up", (long)values * ValueBytes, entry, () =>
        {
            absent.Start();
            return UntilAppliedAsync(nodes);
        });
    }

    private async Task MeasureAsync(IsolatedCluster cluster, string name, long needed, IsolatedMember holder, Func<Task> work)
    {
        using var caller = CallerAt(holder);
        var leader = await cluster.Nodes!.LeaderAsync();
        var ballot = (await cluster.Nodes.LookAsync(leader)).Ballot;
        var ports = cluster.Members.Select(member => member.Network.BridgePort).ToList();
        await Task.WhenAll(ports.Select(LimitAsync));
        using var pace = new PeriodicTimer(TimeSpan.FromSeconds(LeaseSeconds / 3.0));
        var renewing = RenewAsync(caller, await caller.GrantAsync(LeaseSeconds), pace);
        var watch = Stopwatch.StartNew();

        await work();

        var took = watch.Elapsed;
        pace.Dispose();
        var slowest = await renewing;
        var carried = (await Task.WhenAll(ports.Select(ReadCarriedAsync))).Sum();
        output.WriteLine($"{name}, {cluster.Members.Count} nodes: {carried / 1e6:f1} MB carried, {needed / 1e6:f1} MB needed "
            + $"({(double)carried / needed:f2} times), {took.TotalSeconds:f1} s; slowest renewal {slowest.TotalSeconds:f1} s");
        Assert.InRange((double)carried / needed, 1, 1.5);
        Assert.Equal(ballot, (await cluster.Nodes.LookAsync(leader)).Ballot);
    }

    private static StoreCaller CallerAt(IsolatedMember member) => new(member.Client!.Another(TimeLimits.Process), TimeLimits.Process);

    private static async Task PutAsync(IsolatedMember entry, string key)
    {
        using var caller = CallerAt(entry);
        await caller.PutAsync(key, ValueBytes);
    }

    private static async Task UntilAppliedAsync(ProcessCluster nodes)
    {
        var began = DateTimeOffset.UtcNow;
        ulong? newest = null;
        await nodes.UntilAsync("all learners have the values", async () =>
        {
            // A status from before the last put does not have its slot.
            var all = await Task.WhenAll(nodes.Of("learner").Select(node => node.LookAsync()));
            newest ??= all.All(facts => facts?.ReportedAt > began) ? all.Max(facts => facts!.AppliedTo) : null;
            return all.All(facts => facts?.AppliedTo >= newest);
        });
    }

    /// <returns>The time of the slowest renewal.</returns>
    private static async Task<TimeSpan> RenewAsync(StoreCaller caller, long lease, PeriodicTimer pace)
    {
        var times = new List<TimeSpan>();
        for (var goesOn = true; goesOn;)
        {
            goesOn = await pace.WaitForNextTickAsync();
            var watch = Stopwatch.StartNew();
            Assert.True(await caller.KeepAliveAsync(lease), $"The lease is lost after renewals of {string.Join(", ", times)}.");
            times.Add(watch.Elapsed);
        }

        return times.Max();
    }

    private static Task LimitAsync(string port) =>
        Shell.RunAsync("tc", "qdisc", "add", "dev", port, "root", "tbf", "rate", "10mbit", "burst", "32kb", "latency", "50ms");

    private static async Task<long> ReadCarriedAsync(string port)
    {
        var (_, text) = await Shell.TryAsync("tc", "-s", "qdisc", "show", "dev", port);
        return long.Parse(SentBytes().Match(text).Groups[1].Value, CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(@"Sent (\d+) bytes")]
    private static partial Regex SentBytes();
}
