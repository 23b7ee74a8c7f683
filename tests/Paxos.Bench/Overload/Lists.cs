using System.Diagnostics;
using Paxos.Bench.Output;

namespace Paxos.Bench.Overload;

/// <summary>Eight callers that list everything at one node, again and again.</summary>
/// <param name="Failure">Why the first of the others was not whole.</param>
/// <param name="GainMebibytes">The most that any process gained.</param>
internal sealed record CrowdResult(
    int Lists, int Whole, string? Failure, double Seconds, double GainMebibytes, IReadOnlyList<string> Ended, PoliteResult Polite);

/// <summary>One list beside writers: the median of its seconds, or why it was not whole.</summary>
internal sealed record ListTime(double? Seconds, string? Failure);

/// <summary>Both, by the name of the <see cref="ListForm"/>.</summary>
internal sealed record ListResults(Dictionary<string, CrowdResult> Crowds, Dictionary<string, ListTime> Times);

/// <summary>Measures <see cref="ListResults"/>.</summary>
/// <param name="seconds">For how long each of the eight begins another list.</param>
internal sealed class Lists(OverloadOptions options, int rounds, int seconds, TextWriter progress)
{
    public const int Callers = 8;

    private const int SteadyWriters = 4;

    private readonly long keys = (long)options.ListMegabytes * ListedKeys.PerMegabyte;

    public async Task<IReadOnlyList<ListResults>> MeasureAsync(IReadOnlyList<LimitedCluster> clusters)
    {
        var results = new List<ListResults>();
        foreach (var cluster in clusters)
        {
            results.Add(new(await MeasureCrowdsAsync(cluster), []));
        }

        foreach (var form in new[] { ListForm.Whole, ListForm.Streamed, ListForm.LargePages, ListForm.SmallPages })
        {
            await progress.WriteLineAsync($"one caller lists {form.Name}");
            var times = clusters.Select(_ => new List<ListTime>()).ToArray();

            // In turns, so that a machine that becomes slower does so for all.
            for (var round = 0; round < rounds; round++)
            {
                foreach (var (cluster, own) in clusters.Zip(times).Where(pair => pair.Second.TrueForAll(time => time.Failure is null)))
                {
                    own.Add(await MeasureOneAsync(cluster.Endpoints[0].Uri, form));
                    await progress.WriteLineAsync($"{cluster.Name}: {own[^1].Failure ?? Table.Text($"{own[^1].Seconds:0.000} s")}");
                    await cluster.ReviveAsync();
                }
            }

            foreach (var (result, own) in results.Zip(times))
            {
                result.Times[form.Name] = own[^1].Failure is null ? own.OrderBy(time => time.Seconds).ElementAt(rounds / 2) : own[^1];
            }
        }

        return results;
    }

    private async Task<Dictionary<string, CrowdResult>> MeasureCrowdsAsync(LimitedCluster cluster)
    {
        var address = cluster.Endpoints[0].Uri;
        var crowds = new Dictionary<string, CrowdResult>();
        using var connection = new Connection(address);
        await progress.WriteLineAsync($"{cluster.Name}: {keys} keys are written");
        await new Writers([connection]) { Repeats = true }
            .RunAsync(Load.Writers, number => number < keys ? ListedKeys.PutOf(number) : null);

        // A member that still catches up would gain the keys that it lacks.
        await cluster.UntilIdleAsync();
        using var polite = await PoliteCaller.StartAsync(address);

        // A process keeps memory that it has once taken, so the form that takes most comes last.
        foreach (var form in new[] { ListForm.SmallPages, ListForm.Streamed, ListForm.Whole })
        {
            await progress.WriteLineAsync($"{cluster.Name}: {Callers} callers list {form.Name}");
            crowds[form.Name] = await MeasureCrowdAsync(cluster, polite, form);
            await cluster.ReviveAsync();
        }

        await cluster.UntilIdleAsync();
        return crowds;
    }

    private async Task<CrowdResult> MeasureCrowdAsync(LimitedCluster cluster, PoliteCaller polite, ListForm form)
    {
        using var memory = new MemoryWatch(cluster.Members);
        var clock = Stopwatch.StartNew();
        var ends = Array.Empty<string?>();
        var latency = await polite.MeasureAsync(async () =>
            ends = [.. (await Task.WhenAll(Enumerable.Range(0, Callers).Select(_ => RepeatAsync()))).SelectMany(own => own)]);
        var failures = ends.OfType<string>().ToArray();
        return new(
            ends.Length, ends.Length - failures.Length, failures.FirstOrDefault(), clock.Elapsed.TotalSeconds, memory.LargestGain,
            cluster.Ended, latency);

        async Task<List<string?>> RepeatAsync()
        {
            using var lister = new Lister(cluster.Endpoints[0].Uri, keys);
            var own = new List<string?>();
            do
            {
                own.Add(await lister.ListAsync(form));
            }
            while (own[^1] is null && clock.Elapsed.TotalSeconds < seconds);
            return own;
        }
    }

    // The writers pause, so that a store that writes faster does not get more to do. They change listed keys, to the same values.
    private async Task<ListTime> MeasureOneAsync(Uri address, ListForm form)
    {
        using var connection = new Connection(address);
        using var lister = new Lister(address, keys);
        var isOver = false;
        var writing = new Writers([connection]) { Pause = TimeSpan.FromMilliseconds(10) }
            .RunAsync(SteadyWriters, _ => Volatile.Read(ref isOver) ? null : ListedKeys.PutOf(Random.Shared.NextInt64(keys)));
        var clock = Stopwatch.StartNew();
        var failure = await lister.ListAsync(form);
        clock.Stop();
        Volatile.Write(ref isOver, true);
        await writing;
        return new(failure is null ? clock.Elapsed.TotalSeconds : null, failure);
    }
}
