using System.Diagnostics;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Bench.Changing;
using Paxos.Bench.Output;
using Paxos.Bench.Systems;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Bench.Goals;

/// <summary>What looking at a million keys costs three combined nodes, and what quotas cost them.</summary>
internal sealed class UsageCosts(int pairs, TextWriter progress)
{
    private const int Keys = 1_000_000;
    private const int Quotas = 100;
    private const int Writers = 16;

    private static readonly TimeSpan Round = TimeSpan.FromSeconds(3);

    private ProcessCluster cluster = null!;

    private Usage.UsageClient Usage => new(cluster.Clients[0].Channel);

    public async Task<IReadOnlyList<Figure>> MeasureAsync()
    {
        await using var system = await PaxosCluster.StartCombinedWithAsync();
        cluster = system.Cluster;
        List<Figure> figures = [await CompareQuotasAsync(), await OverrunAsync()];
        await progress.WriteLineAsync($"Writing {Keys} keys.");
        await FillAsync();
        await cluster.UntilAsync("no learner makes a snapshot", async () =>
            (await Task.WhenAll(cluster.Nodes.Select(node => node.LookAsync()))).All(facts => facts?.SnapshotState == "Idle"));
        return
        [
            await TimeAsync("listing a folder in a million keys", async () => await Usage.ListKeysAsync(new() { Prefix = Text("t/") })),
            await TimeAsync("a search through them", async () => await Usage.ListKeysAsync(new() { Search = Text("none") })),
            await TimeAsync("du over them", MeasureUsageAsync),
            await CompareWritersAsync(),
            await TimeAsync("a new quota over them, set and removed", async () =>
            {
                await SetAsync("t/", 1L << 40);
                await SetAsync("t/", 0);
            }),
            .. figures,
        ];
    }

    private static ByteString Text(string text) => ByteString.CopyFromUtf8(text);

    private static Figure Median(string name, string unit, List<double> values, string of)
    {
        values.Sort();
        return new(name, values[values.Count / 2], unit, Details: Table.Text(
            $"median of {values.Count} {of}, {values[0]:#,0.##} to {values[^1]:#,0.##}"));
    }

    private static async Task<Figure> TimeAsync(string name, Func<Task> call)
    {
        var times = new List<double>();
        while (times.Count < 5)
        {
            var clock = Stopwatch.StartNew();
            await call();
            times.Add(Math.Round(clock.Elapsed.TotalMilliseconds));
        }

        return Median(name, "ms", times, "calls") with { AtMost = 1_000 };
    }

    // Which of the two comes first alternates, so that a drift of the machine cancels out. A round before them warms the nodes up.
    private async Task<List<double>> PairAsync(int count, Func<bool, Task<double>> measure)
    {
        var ratios = new List<double>();
        await measure(false);
        while (ratios.Count < count)
        {
            var isFirst = ratios.Count % 2 == 0;
            var first = await measure(isFirst);
            var second = await measure(!isFirst);
            ratios.Add(isFirst ? first / second : second / first);
            await progress.WriteLineAsync(Table.Text($"{first:#,0.#} and {second:#,0.#}"));
        }

        return ratios;
    }

    private async Task MeasureUsageAsync() => await Usage.GetUsageAsync(new() { Depth = 2 });

    private async Task SetAsync(string prefix, long bytes) =>
        await Usage.SetQuotaAsync(new() { Quota = new() { Prefix = Text(prefix), LimitBytes = bytes }, Force = true });

    private Task FillAsync() => Parallel.ForEachAsync(
        Enumerable.Range(0, Keys).Chunk(125),
        new ParallelOptions { MaxDegreeOfParallelism = Writers },
        async (numbers, cancellationToken) => await new KV.KVClient(cluster.Clients[0].Channel).TxnAsync(
            new() { Success = { numbers.Select(it => new RequestOp { RequestPut = new() { Key = Text($"t/{it % 1_000}/{it}") } }) } },
            cancellationToken: cancellationToken));

    // The writers' keys are bench/0 to bench/9999, so nearly each lies under two of these. A small difference needs many pairs.
    private async Task<Figure> CompareQuotasAsync()
    {
        var ratios = await PairAsync(pairs * 6, async hasQuotas =>
        {
            await Task.WhenAll(Enumerable.Range(0, Quotas).Select(number => SetAsync($"bench/{number}", hasQuotas ? 1L << 40 : 0)));
            await cluster.Clients[0].CompactAsync(await cluster.Clients[0].PutAsync("mark", ""));
            await using var writes = new SteadyWrites(cluster);
            var clock = Stopwatch.StartNew();
            await Task.Delay(Round / 3);
            return writes.Answered / clock.Elapsed.TotalSeconds;
        });
        return Median($"puts with {Quotas} quotas ÷ puts without", "", ratios, "pairs of 1 s") with { AtLeast = 0.97 };
    }

    private async Task<Figure> CompareWritersAsync()
    {
        var ratios = await PairAsync(pairs, async isMeasured =>
        {
            var writing = Task.WhenAll(Enumerable.Range(0, Writers).Select(TimeWritesAsync));
            while (isMeasured && !writing.IsCompleted)
            {
                await MeasureUsageAsync();
            }

            var times = (await writing).SelectMany(own => own).Order().ToList();
            return times[times.Count * 99 / 100];
        });
        return Median($"p99 of {Writers} writers beside a repeated du ÷ p99 without", "", ratios, "pairs of 3 s") with
        {
            AtMost = 2,
        };
    }

    private async Task<List<double>> TimeWritesAsync(int writer)
    {
        var times = new List<double>();
        for (var round = Stopwatch.StartNew(); round.Elapsed < Round;)
        {
            var start = round.Elapsed;
            await cluster.Clients[writer % cluster.Clients.Count].PutAsync($"writer/{writer}", "v");
            times.Add((round.Elapsed - start).TotalMilliseconds);
        }

        return times;
    }

    private async Task<Figure> OverrunAsync()
    {
        const int QuotaBytes = 4 << 20;
        var value = new string('v', 4_096);
        var refused = 0;
        await SetAsync("greedy/", QuotaBytes);
        await using var writes = new SteadyWrites(cluster);
        await Parallel.ForAsync(0, 10 * QuotaBytes / value.Length, new ParallelOptions { MaxDegreeOfParallelism = 64 }, async (key, it) =>
        {
            try
            {
                await cluster.Clients[key % cluster.Clients.Count].PutAsync($"greedy/{key}", value, it);
            }
            catch (RpcException full) when (full.StatusCode == StatusCode.ResourceExhausted)
            {
                Interlocked.Increment(ref refused);
            }
        });
        return new("errors of one prefix while another is sent ten times its quota", writes.Failed, "", AtMost: 0,
            Details: Table.Text($"{writes.Answered:#,0} puts answered, beside {refused:#,0} refused"));
    }
}
