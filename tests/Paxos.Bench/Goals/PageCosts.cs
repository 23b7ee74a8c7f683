using System.Diagnostics;
using Paxos.Bench.Output;
using Paxos.Bench.Systems;
using Paxos.Processes;
using Paxos.Processes.Browsing;

namespace Paxos.Bench.Goals;

/// <summary>How soon the cluster's page is there, and what open pages cost ten idle nodes.</summary>
internal static class PageCosts
{
    private const int Loads = 9;
    private const int Pages = 50;

    // The page times itself, until the frame that has the summary is painted. Asking it from here would add the protocol's delays.
    private const string SummaryClock = """
        window.summaryShown = new Promise((resolve) => {
          const check = () => {
            if (!document.getElementById('seen')?.textContent.startsWith('seen')) requestAnimationFrame(check);
            else setTimeout(() => resolve(performance.now() - performance.getEntriesByType('navigation')[0].responseStart));
          };
          requestAnimationFrame(check);
        });
        """;

    private static readonly TimeSpan Span = TimeSpan.FromSeconds(20);

    public static async Task<IReadOnlyList<Figure>> MeasureAsync()
    {
        await using var system = await PaxosCluster.StartApartAsync(new ClusterShape(), "pageShowKeys: true");
        var nodes = system.Cluster.Nodes;
        var times = await TimeSummariesAsync(nodes);
        await Task.Delay(Span / 2);
        var idle = await MeasureLoadAsync(system, []);
        var one = await MeasureLoadAsync(system, [nodes[0]]) - idle;
        var all = await MeasureLoadAsync(system, nodes) - idle;
        return
        [
            new("time from the first byte to the visible summary", times[Loads / 2], "ms", AtMost: 300,
                Details: Table.Text($"median of {Loads} new tabs, {times[0]:0} to {times[^1]:0}")),
            new($"{Pages} open pages at one node cost all nodes", one, "% of a core", AtMost: 2,
                Details: Table.Text($"beside {idle:0.0}% without pages; programs that ask as the page does")),
            new("the same, spread over all ten nodes", all, "% of a core", AtMost: 2),
        ];
    }

    private static async Task<double[]> TimeSummariesAsync(IReadOnlyList<ClusterNode> nodes)
    {
        await using var browser = new ChromiumBrowser();
        await browser.StartAsync();
        var times = new List<double>();
        foreach (var node in nodes.Take(Loads))
        {
            await using var tab = await browser.OpenAsync();
            await tab.RunFirstAsync(SummaryClock);
            await tab.GoToAsync(new Uri($"http://{node.Host}:{node.WebPort}/"));
            await tab.WaitForAsync("window.summaryShown");
            times.Add((double)(await tab.EvaluateAsync("window.summaryShown"))!);
        }

        return [.. times.Order()];
    }

    // The first seconds are not measured: connections are made in them.
    private static async Task<double> MeasureLoadAsync(PaxosCluster system, IReadOnlyList<ClusterNode> serving)
    {
        using var ending = new CancellationTokenSource();
        var pages = Task.WhenAll(Enumerable.Range(0, serving.Count == 0 ? 0 : Pages)
            .Select(page => KeepOpenAsync(serving[page % serving.Count], ending.Token)));
        await Task.Delay(TimeSpan.FromSeconds(6));
        var before = Used();
        var clock = Stopwatch.StartNew();
        await Task.Delay(Span);
        var percent = 100 * (Used() - before) / clock.Elapsed.TotalSeconds;
        await ending.CancelAsync();
        await pages;
        return percent;

        double Used() => system.ProcessIds.Sum(id => ProcessUsage.ProcessorTime(id).TotalSeconds);
    }

    private static async Task KeepOpenAsync(ClusterNode node, CancellationToken ending)
    {
        using var http = new HttpClient { BaseAddress = new($"http://{node.Host}:{node.WebPort}") };
        await Task.WhenAll(RepeatAsync("/api/status", 2_000), RepeatAsync("/api/overview", 5_000));

        async Task RepeatAsync(string path, int milliseconds)
        {
            for (var pause = Random.Shared.Next(milliseconds); !ending.IsCancellationRequested; pause = milliseconds)
            {
                await Task.Delay(pause, CancellationToken.None);
                await http.GetByteArrayAsync(new Uri(path, UriKind.Relative), CancellationToken.None);
            }
        }
    }
}
