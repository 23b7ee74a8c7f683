using Paxos.Bench.Output;
using Paxos.Bench.Overload;
using Paxos.Bench.Stalling;
using Paxos.Bench.Systems;

namespace Paxos.Bench.Goals;

/// <summary>What the most expensive of three idle members takes: when new, with one long lease, and after its store has shrunk.</summary>
internal sealed class IdleMembers(BenchArguments arguments, TextWriter progress)
{
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(35);
    private static readonly TimeSpan Span = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Shrinking = TimeSpan.FromSeconds(90);

    public async Task<Report> MeasureAsync(string[] names)
    {
        IReadOnlyList<Figure>[] columns = [];
        await SystemStart.WithAllAsync(
            names, arguments, async systems => columns = await Task.WhenAll(systems.Cast<IMemberSystem>().Select(MeasureAsync)));
        return Comparison.Of("an idle member", names.Zip(columns).ToDictionary());
    }

    private static async Task<double> MeasureRateAsync(ISystem system, Func<int, double> readCounter)
    {
        var before = system.ProcessIds.ToDictionary(id => id, readCounter);
        await Task.Delay(Span);
        return before.Max(process => readCounter(process.Key) - process.Value) / Span.TotalSeconds;
    }

    private async Task<IReadOnlyList<Figure>> MeasureAsync(IMemberSystem system)
    {
        await progress.WriteLineAsync($"{system.Name} idles for {(Settling + Span).TotalSeconds} s.");
        using var probe = new StoreProbe(system);
        await probe.Leases.LeaseGrantAsync(new() { TTL = 3_600 });
        await Task.Delay(Settling);
        var fresh = system.Members.Max(MemoryWatch.MebibytesOf);

        // Both counters overstate writes to files: the first includes some sockets, and the second whole pieces of the page cache.
        var rates = await Task.WhenAll(
            MeasureRateAsync(system, id => ProcessUsage.ReadCounter(id, "wchar")),
            MeasureRateAsync(system, id => ProcessUsage.ReadCounter(id, "write_bytes")),
            MeasureRateAsync(system, id => 100 * ProcessUsage.ProcessorTime(id).TotalSeconds));

        await progress.WriteLineAsync($"{system.Name} is filled and emptied, and idles for {Shrinking.TotalSeconds} s.");
        await probe.FillAsync(200_000, index => $"k{index}", valueBytes: 1_000);
        await probe.Keys.DeleteRangeAsync(new() { Key = StoreProbe.Key("k"), RangeEnd = StoreProbe.Key("l") });
        await probe.Keys.CompactAsync(new() { Revision = await probe.PutAsync("emptied") });
        await Task.Delay(Shrinking);
        return
        [
            new("memory when it is new", fresh, "MiB", AtMost: 30),
            new("memory 90 s after 200 MB were deleted and compacted", system.Members.Max(MemoryWatch.MebibytesOf), "MiB", AtMost: 100),
            new("disk writes, with one lease of an hour", Math.Round(Math.Min(rates[0], rates[1])), "bytes/s", AtMost: 2_500),
            new("CPU time", rates[2], "% of a core"),
        ];
    }
}
