using System.Diagnostics;
using Paxos.Cli.Bench;

namespace Paxos.Bench.Overload;

/// <summary>What many writers do to others.</summary>
/// <param name="GainMebibytes">The most that any process gained, the history of the puts included.</param>
internal sealed record FloodResult(
    double PutsPerSecond, long FailedPuts, PoliteResult Polite, int LostLeases, double GainMebibytes, IReadOnlyList<string> Ended);

/// <summary>
/// Measures a <see cref="FloodResult"/>. The writers' three connections go to the nodes in turn. The leases are renewed on the first of
/// them, as by a program that has one client for everything, and the polite caller calls the same node.
/// </summary>
internal sealed class Flood(OverloadOptions options, int seconds)
{
    public const int ValueBytes = 4 << 10;

    // Until then the writers open their streams, and the just-in-time compiler is at work.
    private static readonly TimeSpan RampTime = TimeSpan.FromSeconds(2);

    public async Task<FloodResult> MeasureAsync(LimitedCluster cluster)
    {
        var nodes = cluster.Endpoints;
        using Connection first = new(nodes[0].Uri), second = new(nodes[1].Uri), third = new(nodes[2 % nodes.Count].Uri);
        using var polite = await PoliteCaller.StartAsync(nodes[0].Uri);
        using var memory = new MemoryWatch(cluster.Members);
        using var over = new CancellationTokenSource();
        var leases = new LeaseHolder(first.Etcd.Leases);
        await leases.GrantAsync();
        var renewing = leases.RenewAsync(over.Token);

        var keys = new BenchKeys(Load.Keys, BenchKeys.Folder);
        var value = BenchKeys.RandomValue(ValueBytes);
        var writers = new Writers([first, second, third]);
        var writing = writers.RunAsync(
            options.FloodWriters,
            number => over.IsCancellationRequested ? null : new() { Key = keys[(int)(number % keys.Count)], Value = value });
        await Task.Delay(RampTime);
        var before = writers.Done;
        var clock = Stopwatch.StartNew();
        var latency = await polite.MeasureAsync(() => Task.Delay(TimeSpan.FromSeconds(seconds)));
        var perSecond = (writers.Done - before) / clock.Elapsed.TotalSeconds;
        var lost = leases.Lost;
        await over.CancelAsync();
        await Task.WhenAll(writing, renewing);
        return new(perSecond, writers.Failed, latency, lost, memory.LargestGain, cluster.Ended);
    }
}
