using System.Diagnostics;
using Grpc.Core;
using Paxos.Bench.Goals;
using Paxos.Bench.Output;
using Paxos.Processes;
using Paxos.Processes.Crowds;

namespace Paxos.Bench.Overload;

/// <summary>The parts <c>fan-out</c> and <c>greedy</c>: very many callers at one node in a cgroup, which is new for each row.</summary>
internal sealed class Crowds(string program, IReadOnlyList<bool>? tls, TextWriter progress)
{
    private const int LimitMebibytes = 512;
    private const int Watchers = 2_000;
    private const int Puts = 10;
    private const int TimesTooMany = 10;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);

    public Task<IReadOnlyList<Figure>> MeasureFanOutAsync() => MeasureEachAsync<WatchTransport>(tls ?? [false, true], async (node, by) =>
    {
        var clock = Stopwatch.StartNew();
        var complete = await RawWatcher.FanOutAsync(node, by, Watchers, Puts, Timeout);
        return new("watchers that get all", complete, "", AtLeast: Watchers, Details: Table.Text($"in {clock.Elapsed.TotalSeconds:0} s"));
    });

    public Task<IReadOnlyList<Figure>> MeasureGreedAsync() => MeasureEachAsync<Multiplied>(tls ?? [false], async (node, what) =>
    {
        using var timeout = new CancellationTokenSource(Timeout);
        using var greedy = new GreedyCaller(node, timeout.Token);
        await greedy.AskAsync(what, TimesTooMany);
        await progress.WriteLineAsync(greedy.Refusal);
        var clock = Stopwatch.StartNew();
        var isRight = await node.ServeModestCallerAsync() && greedy.Refusal.Contains("memory limit", StringComparison.Ordinal);
        var details = Table.Text($"of {greedy.Asked:#,0}; a modest caller is served in {clock.ElapsedMilliseconds} ms");
        return new("admitted", isRight ? greedy.Admitted : 0, "", AtLeast: 1, Details: details);
    });

    private async Task<IReadOnlyList<Figure>> MeasureEachAsync<TKind>(IReadOnlyList<bool> modes, Func<CrowdedNode, TKind, Task<Figure>> run)
        where TKind : struct, Enum
    {
        var figures = new List<Figure>();
        foreach (var (hasTls, kind) in modes.SelectMany(_ => Enum.GetValues<TKind>(), (hasTls, kind) => (hasTls, kind)))
        {
            var name = $"{kind}{(hasTls ? " with TLS" : "")}";
            using var limit = new MemoryCgroup(LimitMebibytes, Path.GetFullPath(program));
            await using var node = new CrowdedNode(limit.Program, hasTls);
            await node.StartAsync();
            try
            {
                var figure = await run(node, kind);
                figures.Add(figure with { Name = $"{name}: {figure.Name}", Details = $"{figure.Details}; peak {node.PeakMebibytes} MiB" });
            }
            catch (Exception failure) when (failure is RpcException || RawWatcher.IsBroken(failure))
            {
                figures.Add(new(name, 0, "", AtLeast: 1, Details: $"failed: {failure.Message}"));
            }

            await progress.WriteLineAsync($"{figures[^1].Name}: {figures[^1].Value} {figures[^1].Details}");
            if (!figures[^1].IsMet)
            {
                await progress.WriteLineAsync(node.Node.LogTail(5));
            }
        }

        return figures;
    }
}
