using Paxos.Bench.Calls;
using Paxos.Bench.Distance;
using Paxos.Bench.Goals;
using Paxos.Bench.Growing;
using Paxos.Bench.Output;
using Paxos.Bench.Overload;
using Paxos.Bench.Rounds;
using Paxos.Bench.Slowness;
using Paxos.Bench.Stages;
using Paxos.Bench.Stalling;
using Paxos.Bench.Systems;
using Paxos.Processes;

namespace Paxos.Bench;

/// <summary>Measures a part by its name, on clusters that have done nothing before.</summary>
internal sealed class Parts(BenchArguments arguments, TextWriter progress)
{
    private static readonly string[] Comparing =
    [
        "loads", "zones", "regions", "cloud", "pods", "paired", "memory", "failover", "absence", "lists", "flood", "large", "stalls",
        "gray", "costly", "scaling", "idle", "restore", "calls", "closed",
    ];

    private readonly OverloadParts overload = new(arguments, progress);

    /// <summary>The parts that have a table in the manual.</summary>
    public static IReadOnlyList<string> OfManual { get; } =
    [
        "loads", "closed", "documented", "zones", "regions", "cloud", "scaling", "pods", "failover", "memory", "idle", "archive", "restore",
        "large", "lists", "flood", "absence", "stalls", "gray", "costly", "security", "stages", "sizing",
    ];

    /// <summary>The versions of the other programs in a part, each after a semicolon.</summary>
    public async Task<string> DescribePeersAsync(string part)
    {
        var systems = Comparing.Contains(part) ? SystemsOf(part) : [];
        var goClient = part is "loads" or "closed" or "zones" or "regions" or "scaling"
            ? await GoClient.FindAsync(arguments.Client)
            : null;
        return (systems.Contains("etcd") ? $"; {await EtcdCluster.ReadNameAsync(arguments.Etcd)}" : "")
            + (part is "memory" ? $"; client: {BuiltInClient.Name}" : "")
            + (goClient is not null ? $"; client: {await goClient.ReadNameAsync()}" : "");
    }

    /// <exception cref="NotSupportedException">The machine lacks something.</exception>
    public async Task<Report> MeasureAsync(string part)
    {
        switch (part)
        {
            case "documented":
                return Goals(await new Documented(Seconds(10), arguments.Kills, progress).MeasureAsync());
            case "loads":
                return await MeasureLoadsAsync(part, place: null);
            case "closed":
                return await MeasureClosedAsync(part);
            case "zones" or "regions":
                return await MeasureLoadsAsync(part, part == "zones" ? Place.Zones : Place.Regions);
            case "cloud":
                var cloud = new CloudCosts(arguments, await GoClient.FindAsync(arguments.Client), progress);
                return Goals(await cloud.MeasureAsync(SystemsOf(part)));
            case "scaling":
                var scaling = new Scaling(arguments, await GoClient.FindAsync(arguments.Client), Seconds(2), progress);
                return ScalingReport.Of(await scaling.MeasureAsync(SystemsOf(part)));
            case "idle":
                return await new IdleMembers(arguments, progress).MeasureAsync(SystemsOf(part));
            case "pods":
                return Tabled(await OnEachAsync(part, new Pods(progress).MeasureAsync), Pods.Tabulate);
            case "paired":
                return Tabled(await new Paired(arguments, progress).MeasureAsync(SystemsOf(part)), ResultTables.Of);
            case "calls":
                return CallTables.Of(await new CallCosts(arguments, progress).MeasureAsync(SystemsOf(part)), SystemsOf(part));
            case "memory":
                return Tabled(await OnEachAsync(part, new Memory(progress).MeasureAsync), ResultTables.Of);
            case "failover":
                return Tabled(await OnEachAsync(part, new Failover(arguments.Kills, progress).MeasureAsync), ResultTables.Of);
            case "absence" or "lists" or "flood":
                return await MeasureOverloadAsync(part);
            case "gray":
                return await new GrayFailures(arguments, progress).MeasureAsync(SystemsOf(part));
            case "costly":
                return await new CostlyWrites(arguments, Seconds(20), progress).MeasureAsync(SystemsOf(part));
            case "stalls":
                return await new Stalls(arguments, progress).MeasureAsync(SystemsOf(part));
            case "archive":
                return Goals(await new Archiving(arguments.Rounds * 2, progress).MeasureAsync());
            case "restore":
                return Goals(await new Restoring(arguments.Mebibytes, arguments.Etcd ?? EtcdPrograms.Server, progress).MeasureAsync());
            case "large":
                return Goals(await new LargeStore(arguments, progress).MeasureAsync(withEtcd: SystemsOf(part).Contains("etcd")));
            case "sizing":
                return Tabled(await new Sizing(arguments, progress).MeasureAsync(), Sizing.Tabulate);
            case "security":
                return Tabled(await new SecurityCosts(arguments.Rounds * 3, Seconds(1), progress).MeasureAsync(), ResultTables.Of);
            default:
                return Tabled(StagesAlone.Measure(), ResultTables.Of);
        }
    }

    private static Report Goals(IReadOnlyList<Figure> figures) => new(figures, ResultTables.Of(figures));

    private static Report Tabled<T>(T results, Func<T, Table> tabulate)
        where T : notnull => new(results, tabulate(results));

    private int Seconds(int usual) => arguments.Seconds ?? usual;

    // Memory can only be compared where each process holds the store.
    private string[] SystemsOf(string part)
    {
        string[] able = part switch
        {
            "zones" or "regions" => ["etcd", "combined", "zoned", "apart"],
            "memory" or "cloud" or "stalls" or "idle" or "calls" or "closed" => ["etcd", "combined"],
            _ => ["etcd", "combined", "apart"],
        };
        var hasBothLayouts = part is "failover" or "zones" or "regions" or "gray" or "costly" or "scaling";
        var named = arguments.Systems ?? (hasBothLayouts ? ["etcd", "combined", "zoned", "apart"] : ["etcd", "combined"]);
        string[] systems = [.. able.Intersect(named), .. arguments.Other is null ? [] : new[] { SystemStart.Other }];
        return systems is [] ? throw new NotSupportedException($"The part {part} takes some of {string.Join(", ", able)}.") : systems;
    }

    private async Task<IReadOnlyDictionary<string, T>> OnEachAsync<T>(string part, Func<Func<Task<ISystem>>, Task<T>> measure)
    {
        var results = new Dictionary<string, T>();
        foreach (var name in SystemsOf(part))
        {
            results[name] = await measure(() => SystemStart.RunAsync(name, arguments));
        }

        return results;
    }

    private async Task<Report> MeasureOverloadAsync(string part)
    {
        switch (part)
        {
            case "absence":
                var absence = await overload.MeasureAbsenceAsync(SystemsOf(part));
                return new(absence, OverloadTables.Of(absence, arguments.Overload));
            case "lists":
                var lists = await overload.MeasureListsAsync(SystemsOf(part));
                return new(lists, OverloadTables.Of(lists, arguments.Overload));
            default:
                var flood = await overload.MeasureFloodAsync(SystemsOf(part));
                return new(flood, OverloadTables.Of(flood, arguments.Overload));
        }
    }

    private async Task<Report> MeasureLoadsAsync(string part, Place? place)
    {
        var client = await GoClient.FindAsync(arguments.Client);
        var results = await new UsualLoads(arguments, client, Seconds(2), progress).MeasureAsync(SystemsOf(part), place);
        return new(results, LoadTable.Of(results)) { Figures = [.. LoadTable.ToFigures(results)] };
    }

    private async Task<Report> MeasureClosedAsync(string part)
    {
        var client = await GoClient.FindAsync(arguments.Client);
        var results = await new UsualLoads(arguments, client, Seconds(2), progress).MeasureClosedAsync(SystemsOf(part));
        return new(results, LoadTable.Of(results))
        {
            Headline = Headline.Of(await EtcdCluster.ReadNameAsync(arguments.Etcd), results),
            Figures = [.. LoadTable.ToFigures(results)],
        };
    }
}
