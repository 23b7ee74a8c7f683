using Paxos.Processes;
using Xunit.Abstractions;

namespace Paxos.Node.Tests.Processes;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class WorkerThreadTests(ITestOutputHelper output)
{
    private const int Callers = 64;

    // The pool starts a worker only while the others are busy, so a small machine may never reach all sixteen.
    [Theory]
    [InlineData(1, 1, 1)]
    [InlineData(2, 1, 1)]
    [InlineData(32, 16, 6)]
    public async Task The_workers_and_the_young_generation_follow_the_processors(int processors, int workers, int runningMin)
    {
        await using var cluster = await CombinedCluster.StartAsync(1, RuntimeVariables.Processors(processors));
        var node = cluster.Nodes[0];

        await cluster.UntilAsync($"{runningMin} workers run", async () =>
        {
            await Task.WhenAll(Enumerable.Range(0, Callers).Select(_ => CallAsync(cluster.Clients[0])));
            return await CountWorkersAsync(node) >= runningMin;
        });

        output.WriteLine($"{processors} processors: {await CountWorkersAsync(node)} workers run");
        await cluster.UntilLoggedAsync(node, $"Processors: {processors}, worker threads: {workers}.");
        var isNative = !File.Exists($"{node.Program}.dll");
        var environment = await File.ReadAllTextAsync($"/proc/{node.ProcessId}/environ");
        Assert.Equal(isNative && workers > 1, environment.Contains("DOTNET_GCGen0MaxBudget=", StringComparison.Ordinal));
    }

    private static async Task CallAsync(StoreClient shared)
    {
        using var client = shared.Another(TimeLimits.Response);
        for (var call = 0; call < 10; call++)
        {
            await client.PutAsync("colour", "blue");
        }
    }

    private static async Task<int> CountWorkersAsync(ClusterNode node)
    {
        const string Metric = "dotnet_threadpool_threads";
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var page = await http.GetStringAsync(new Uri($"http://{node.Host}:{node.WebPort}/metrics"));
        return int.Parse(page.Split('\n').Single(line => line.StartsWith(Metric, StringComparison.Ordinal)).Split(' ')[^1], provider: null);
    }
}
