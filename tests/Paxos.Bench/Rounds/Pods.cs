using System.Collections.Concurrent;
using System.Diagnostics;
using Paxos.Bench.Output;
using Paxos.Bench.Overload;
using Paxos.Bench.Systems;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;

namespace Paxos.Bench.Rounds;

/// <summary>What a store has spent while an API server did one kind of request.</summary>
/// <param name="ProcessorMicroseconds">Of all the store's members, for each request.</param>
/// <param name="Mebibytes">The most that a member had, without page cache.</param>
internal sealed record PodPhase(string Name, double PerSecond, double SlowMilliseconds, double ProcessorMicroseconds, double Mebibytes);

/// <summary>A real API server creates, updates and lists pods.</summary>
internal sealed class Pods(TextWriter progress)
{
    private const int Count = 10_000;
    private const int Workers = 16;
    private const int PagePods = 500;
    private const int Lists = 5;

    // With the fields that the server adds, a pod is stored in about 5 KB.
    private static readonly string Annotation = new('a', 4_000);

    public static Table Tabulate(IReadOnlyDictionary<string, IReadOnlyList<PodPhase>> bySystem)
    {
        var results = bySystem.SelectMany(system => system.Value.Select(phase => (System: system.Key, Phase: phase)));
        return new(
            ["requests", "system", "/s", "p99 ms", "the store's µs", "a member's MiB"],
            results.GroupBy(result => result.Phase.Name).SelectMany(same => same.Select((result, index) => new[]
            {
                index == 0 ? same.Key : "",
                result.System,
                Table.Text($"{result.Phase.PerSecond:#,0}"),
                Table.Text($"{result.Phase.SlowMilliseconds:#,0}"),
                Table.Text($"{result.Phase.ProcessorMicroseconds:#,0}"),
                Table.Text($"{result.Phase.Mebibytes:#,0}"),
            })));
    }

    public async Task<IReadOnlyList<PodPhase>> MeasureAsync(Func<Task<ISystem>> start)
    {
        await using var system = (IMemberSystem)await start();
        var clients = string.Join(',', system.Endpoints.Select(endpoint => $"http://{endpoint.Host}:{endpoint.Port}"));
        await using var kubernetes = await LocalKubernetes.StartOnAsync(clients);
        await kubernetes.Api.CreateAsync(Kind.Namespace, "metadata: {name: load}");
        var api = kubernetes.Api.In("load");
        await api.CreateAsync(Kind.ServiceAccount, "metadata: {name: default}");
        var path = Kind.Pod.PathOf(api.Namespace);
        var next = string.Empty;
        return
        [
            await MeasureAsync(system, "create", Count, Workers, number =>
                api.SendAsync(HttpMethod.Post, path, Describe(number), "application/json")),
            await MeasureAsync(system, "update", Count, Workers, number =>
                api.MergeAsync(Kind.Pod, $"pod{number}", """{"metadata": {"labels": {"changed": "yes"}}}""")),
            await MeasureAsync(system, $"list, a page of {PagePods}", Lists * Count / PagePods, workers: 1, async _ =>
            {
                var page = await api.SendAsync(HttpMethod.Get, $"{path}?limit={PagePods}&continue={next}");
                next = (string?)page["metadata"]!["continue"] ?? string.Empty;
            }),
        ];
    }

    private static string Describe(int number) => $$$"""
        {"metadata": {"name": "pod{{{number}}}", "annotations": {"text": "{{{Annotation}}}"}},
         "spec": {"containers": [{"name": "web", "image": "web"}]}}
        """;

    private async Task<PodPhase> MeasureAsync(IMemberSystem system, string name, int requests, int workers, Func<int, Task> request)
    {
        await progress.WriteLineAsync($"{system.Name}: {name}");
        using var memory = new MemoryWatch(system.Members);
        var times = new ConcurrentBag<double>();
        var before = Sampling.ProcessorTimeOf(system);
        var clock = Stopwatch.StartNew();
        await Parallel.ForAsync(0, requests, new ParallelOptions { MaxDegreeOfParallelism = workers }, async (number, _) =>
        {
            var begun = clock.Elapsed;
            await request(number);
            times.Add((clock.Elapsed - begun).TotalMilliseconds);
        });
        return new(
            name,
            requests / clock.Elapsed.TotalSeconds,
            times.Order().ElementAt(requests * 99 / 100),
            (Sampling.ProcessorTimeOf(system) - before).TotalMicroseconds / requests,
            memory.PeakOf(_ => true));
    }
}
