using Grpc.Core;
using Paxos.Bench.Goals;
using Paxos.Bench.Output;
using Paxos.Bench.Systems;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;
using static Paxos.Bench.Stalling.StoreProbe;

namespace Paxos.Bench.Stalling;

/// <summary>What many watches and large operations cost other callers, on a single member of each system.</summary>
internal sealed class Stalls(BenchArguments arguments, TextWriter progress)
{
    private const int WaitMillisecondsMax = 20;
    private const int QuotaMebibytes = 4_096;
    private const int MeasuredPuts = 4_000;
    private const string CpuUnit = "ms of CPU";

    public async Task<Report> MeasureAsync(IReadOnlyList<string> systems)
    {
        var bySystem = systems.ToDictionary(name => name, IReadOnlyList<Figure> (_) => []);
        foreach (var (percent, name) in arguments.Percents.SelectMany(percent => systems.Select(name => (percent, name))))
        {
            bySystem[name] = [.. bySystem[name], .. await MeasureAsync(name, percent)];
        }

        if (bySystem.TryGetValue("combined", out var ours) && bySystem.TryGetValue("etcd", out var theirs))
        {
            bySystem["combined"] = [.. ours.Zip(theirs, (own, other) => own.Unit == CpuUnit ? own with { AtMost = other.Value } : own)];
        }

        return Comparison.Of("one member", bySystem);
    }

    private static WatchCreateRequest Watch(int number, bool isPrefix, long start = 0) =>
        new() { Key = Key($"w/{number:D7}/"), RangeEnd = Key(isPrefix ? $"w/{number:D7}0" : ""), StartRevision = start };

    private static async Task<Figure> ResumeAsync(ISystem system, StoreProbe probe, int count, bool arePrefixes)
    {
        var start = await probe.PutAsync("start");
        await probe.FillAsync(20 * count, number => $"w/{number % count:D7}-{number % 100}");
        await probe.FillAsync(count, number => $"w/{number:D7}/");
        var milliseconds = await probe.MeasureCpuAsync(async () =>
        {
            using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(10));
            await using var watchers = await Watchers.StartAsync(system.Endpoints, count, number => Watch(number, arePrefixes, start));
            while (watchers.Received < count)
            {
                await Task.Delay(10, timeout.Token);
            }
        });
        var kind = arePrefixes ? "prefixes" : "keys";
        return new(Table.Text($"{count:N0} watches of {kind} resume from before {20 * count:N0} changes"), milliseconds, CpuUnit);
    }

    // The keys lie between the watched prefixes, so that the range which covers all watches contains them.
    private static async Task<Figure> PutBesideWatchesAsync(ISystem system, StoreProbe probe, int count)
    {
        var alone = await MeasureLeastAsync();
        await using var watchers = await Watchers.StartAsync(system.Endpoints, count, number => Watch(number, isPrefix: true));
        var beside = await MeasureLeastAsync();
        return new(Table.Text($"CPU time of a put beside {count:N0} watches of other prefixes"), beside / alone, "× none", AtMost: 1.2);

        // The first round also pays for the garbage of what came before it.
        async Task<double> MeasureLeastAsync() => Math.Min(await probe.MeasureCpuAsync(PutAsync), await probe.MeasureCpuAsync(PutAsync));

        async Task PutAsync()
        {
            for (var number = 0; number < MeasuredPuts; number++)
            {
                await probe.PutAsync($"w/{number % count:D7}-other");
            }
        }
    }

    private static async Task<List<Figure>> MeasureWaitsAsync(StoreProbe probe, int count)
    {
        var figures = new List<Figure>();
        var revision = await probe.FillAsync(count, number => $"a/{number % 5_000}");
        await AddAsync("nothing, with", "versions", () => Task.Delay(1_000));
        var compaction = new CompactionRequest { Revision = revision, Physical = true };
        await AddAsync("the compaction of", "versions", async () => await probe.Keys.CompactAsync(compaction));

        revision = await probe.FillAsync(count, number => $"k/{number:D8}");
        var all = new Compare { Key = Key("k/"), RangeEnd = Key("k0"), Result = Compare.Types.CompareResult.Greater, Version = 0 };
        var write = new TxnRequest { Compare = { all }, Success = { new RequestOp { RequestPut = new() { Key = Key("a") } } } };
        await AddAsync("a read that compares", "keys", async () => await probe.Keys.TxnAsync(new() { Compare = { all } }));
        await AddAsync("a write that compares", "keys", async () => await probe.Keys.TxnAsync(write));

        var deletion = new DeleteRangeRequest { Key = all.Key, RangeEnd = all.RangeEnd };
        var memory = probe.ResidentMebibytes;
        await AddAsync("the deletion of", "keys", async () => await probe.Keys.DeleteRangeAsync(deletion));
        figures.Add(new("resident memory after that deletion", probe.ResidentMebibytes / memory, "× before"));
        var old = new RangeRequest { Key = all.Key, RangeEnd = all.RangeEnd, Revision = revision, CountOnly = true };
        await AddAsync("a count of", "deleted keys", async () => await probe.Keys.RangeAsync(old));

        var lease = (await probe.Leases.LeaseGrantAsync(new() { TTL = 3_600 })).ID;
        await probe.FillAsync(count, number => $"k/{number:D8}", lease);
        await AddAsync("the end of a lease with", "keys", async () => await probe.Leases.LeaseRevokeAsync(new() { ID = lease }));
        return figures;

        async Task AddAsync(string what, string unit, Func<Task> work)
        {
            var wait = await probe.MeasureWaitAsync(() => CompleteAsync(probe, work));
            figures.Add(new(Table.Text($"a get's longest wait beside {what} {count:N0} {unit}"), wait, "ms", AtMost: WaitMillisecondsMax));
        }
    }

    // A write that outlasts the server's request timeout goes on. It is complete when a later one succeeds.
    private static async Task CompleteAsync(StoreProbe probe, Func<Task> work, int timeoutsLeft = 30)
    {
        try
        {
            await work();
        }
        catch (RpcException failure) when (timeoutsLeft > 0 && failure.Status.Detail.Contains("timed out", StringComparison.Ordinal))
        {
            await CompleteAsync(probe, () => probe.PutAsync("later"), timeoutsLeft - 1);
        }
    }

    private async Task<List<Figure>> MeasureAsync(string name, int percent)
    {
        await progress.WriteLineAsync($"stalls: {name} at {percent}% of the usual sizes");
        await using var system = await StartAsync(name);
        using var probe = new StoreProbe(system);
        return
        [
            await ResumeAsync(system, probe, 10 * percent, arePrefixes: false),
            await ResumeAsync(system, probe, 10 * percent, arePrefixes: true),
            await PutBesideWatchesAsync(system, probe, 200 * percent),
            .. await MeasureWaitsAsync(probe, 3_000 * percent),
        ];
    }

    private async Task<ISystem> StartAsync(string name)
    {
        if (name == "etcd")
        {
            var quota = $"--quota-backend-bytes={(long)QuotaMebibytes << 20}";
            return await EtcdCluster.StartAsync(members: 1, () => arguments.Etcd ?? EtcdPrograms.Server, quota);
        }

        var program = await SystemStart.FindProgramAsync(name, arguments);
        return await PaxosCluster.StartAsync(name, [PaxosCluster.PlaceCombined()[0]], _ => program, [$"quotaMebibytes: {QuotaMebibytes}"]);
    }
}
