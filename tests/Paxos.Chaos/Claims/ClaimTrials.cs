using Paxos.Chaos.Faults;
using Paxos.Chaos.Machine;
using Paxos.Primitives;
using Paxos.Processes;
using Paxos.Processes.Isolation;

namespace Paxos.Chaos.Claims;

/// <summary>Holds one fault at a time on an idle cluster, for so long that all its claims about health must be true.</summary>
/// <param name="check">Takes what should hold, and why it does not.</param>
internal sealed class ClaimTrials(Testbed testbed, Prng random, Progress progress, Action<string, string?> check)
{
    private ProcessCluster Cluster => testbed.Cluster;

    // Gossip probes one member at a time, so it takes longer to find a dead node or link among many.
    private TimeSpan SettleTime => TimeSpan.FromSeconds(testbed.Targets.Count > 3 ? 20 : 10);

    /// <summary>Runs up to <paramref name="countMax"/> different trials.</summary>
    public async Task RunAsync(int countMax, CancellationToken cancellationToken)
    {
        foreach (var create in ListFaults().OrderBy(_ => random.NextBits()).Take(countMax).ToList())
        {
            await Cluster.UntilReadyAsync();
            var fault = create(await Cluster.LeaderAsync());
            try
            {
                await (fault?.StrikeAsync() ?? Task.CompletedTask);
                await JudgeAsync(fault, cancellationToken);
            }
            finally
            {
                await (fault?.HealAsync() ?? Task.CompletedTask);
                Cluster.StartMissing();
            }
        }
    }

    private static async Task<bool> PutAsync(ClusterNode node)
    {
        using var probes = new ClientProbes(node);
        return (await probes.CallAsync("put")).IsOk;
    }

    private IEnumerable<Func<ClusterNode, Fault?>> ListFaults()
    {
        yield return _ => null;
        yield return leader => new KillFault(FaultKind.Kill, Draw("learner", 1, leader));
        yield return leader => new PauseFault(Draw("acceptor", 2, leader));
        if (testbed.Kinds.Contains(FaultKind.Partition))
        {
            yield return leader => new NetworkFault(
                FaultKind.OneWay, Draw("client", 1, leader), $"is not heard by {leader.Name}", it => it.DropToAsync([leader.Host]));
            yield return leader => new NetworkFault(
                FaultKind.OneWay, Draw("client", 1, leader), "hears nobody", it => it.DropFromAsync(Cluster.Nodes.Select(all => all.Host)));
        }

        if (testbed.Kinds.Contains(FaultKind.SlowDisk))
        {
            yield return leader => new HungDiskFault(Draw("acceptor", 2, leader));
        }
    }

    private List<Target> Draw(string role, int count, ClusterNode except) =>
        [.. testbed.Targets.Where(it => it.Node.Holds(role) && it.Node != except).OrderBy(_ => random.NextBits()).Take(count)];

    private async Task JudgeAsync(Fault? fault, CancellationToken cancellationToken)
    {
        var name = fault?.ToString() ?? "no fault";
        var stopped = fault is KillFault or PauseFault ? fault.Targets.Select(target => target.Node) : [];
        var running = Cluster.Nodes.Except(stopped).ToList();

        // A hung disk shows only once somebody has tried to write.
        var attempt = fault is HungDiskFault ? PutAsync(Cluster.Of("client")[0]) : Task.CompletedTask;
        await Task.WhenAll(attempt, Task.Delay(SettleTime, cancellationToken));
        var checker = new ClaimChecker(running, fault);
        var wrong = await checker.CheckAsync(Cluster);
        progress.Say($"{name}: {string.Join(" | ", checker.Summaries)}");
        check($"with {name}, all claims about health are true", wrong.Count == 0 ? null : string.Join('\n', wrong));

        // A process that waits for a frozen file system cannot be killed.
        if (checker.MayFail > 0 && fault is not HungDiskFault)
        {
            var victims = running.OrderBy(_ => random.NextBits()).Take(checker.MayFail).ToList();
            await Task.WhenAll(victims.Select(node => node.KillAsync()));
            var claim = $"with {name}, writes go on without {string.Join(", ", victims.Select(node => node.Name))}, as was claimed";
            var clients = running.Except(victims).Where(node => node.Holds("client")).ToList();
            await Cluster.UntilAsync(claim, async () => (await Task.WhenAll(clients.Select(PutAsync))).Contains(true));
            check(claim, null);
        }
    }
}
