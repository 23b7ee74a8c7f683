using Paxos.Bench.Changing;
using Paxos.Bench.Distance;
using Paxos.Bench.Goals;
using Paxos.Bench.Growing;
using Paxos.Bench.Output;
using Paxos.Bench.Overload;
using Paxos.Bench.Replicating;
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
        "loads", "zones", "regions", "cloud", "pods", "requests", "paired", "memory", "failover", "absence", "lists", "flood", "large",
        "replica", "replica-size", "replica-source", "replica-resync", "stalls", "gray", "costly", "scaling", "idle", "restore",
    ];

    private readonly OverloadParts overload = new(arguments, progress);

    /// <summary>The parts that have a table in the manual.</summary>
    public static IReadOnlyList<string> OfManual { get; } =
    [
        "loads", "documented", "zones", "regions", "cloud", "scaling", "pods", "failover", "memory", "idle", "archive", "restore", "large",
        "lists", "flood", "absence", "stalls", "gray", "costly", "security", "stages", "sizing",
    ];

    public static IReadOnlyList<string> Others { get; } =
    [
        "paired", "requests", "growth", "catch-up", "snapshots", "keys", "fan-out", "greedy", "page", "usage", "acceptors", "operator",
        "replica", "replica-size", "replica-source", "replica-resync", "slow", "slow-member", "leases", "strain",
    ];

    /// <summary>The versions of the other programs in a part, each after a semicolon.</summary>
    public async Task<string> DescribePeersAsync(string part)
    {
        var systems = Comparing.Contains(part) ? SystemsOf(part) : [];
        var goClient = part is "loads" or "zones" or "regions" or "scaling" ? await GoClient.FindAsync(arguments.Client) : null;
        return (systems.Contains("etcd") ? $"; {await EtcdCluster.ReadNameAsync(arguments.Etcd)}" : "")
            + (part is "requests" or "memory" ? $"; client: {BuiltInClient.Name}" : "")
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
            case "requests":
                return await MeasureRequestsAsync();
            case "paired":
                return Tabled(await new Paired(arguments, progress).MeasureAsync(SystemsOf(part)), ResultTables.Of);
            case "memory":
                return Tabled(await OnEachAsync(part, new Memory(progress).MeasureAsync), ResultTables.Of);
            case "failover":
                return Tabled(await OnEachAsync(part, new Failover(arguments.Kills, progress).MeasureAsync), ResultTables.Of);
            case "absence" or "lists" or "flood" or "fan-out" or "greedy":
                return await MeasureOverloadAsync(part);
            case "gray":
                return await new GrayFailures(arguments, progress).MeasureAsync(SystemsOf(part));
            case "costly":
                return await new CostlyWrites(arguments, Seconds(20), progress).MeasureAsync(SystemsOf(part));
            case "strain":
                return Goals(await new Strain(Seconds(20), arguments.Other, progress).MeasureAsync(SystemsOf(part)));
            case "growth":
                return await MeasureGrowthAsync();
            case "catch-up":
                return Goals(await new CatchUp(arguments.Mebibytes, progress).MeasureAsync());
            case "snapshots":
                return Goals(await new DuringSnapshots(Seconds(30)).MeasureAsync());
            case "stalls":
                return await new Stalls(arguments, progress).MeasureAsync(SystemsOf(part));
            case "keys":
                return Goals(await ManyKeys.MeasureAsync());
            case "archive":
                return Goals(await new Archiving(arguments.Rounds * 2, progress).MeasureAsync());
            case "restore":
                return Goals(await new Restoring(arguments.Mebibytes, arguments.Etcd ?? EtcdPrograms.Server, progress).MeasureAsync());
            case "replica":
                return Goals(await new ReplicaLag(arguments, Seconds(60), progress).MeasureAsync());
            case "replica-source":
                return Goals(await new SourceCosts(arguments, progress).MeasureAsync());
            case "replica-resync":
                return Goals([await new ReplicaSize(arguments, progress).MeasureResyncAsync()]);
            case "replica-size":
                return Goals(await new ReplicaSize(arguments, progress).MeasureAsync());
            case "page":
                return Goals(await PageCosts.MeasureAsync());
            case "usage":
                return Goals(await new UsageCosts(arguments.Rounds * 3, progress).MeasureAsync());
            case "large":
                return Goals(await new LargeStore(arguments, progress).MeasureAsync(withEtcd: SystemsOf(part).Contains("etcd")));
            case "sizing":
                return Tabled(await new Sizing(arguments, progress).MeasureAsync(), Sizing.Tabulate);
            case "acceptors":
                return Tabled(await new AcceptorChanges(arguments.Changes, progress).MeasureAsync(), ResultTables.Of);
            case "security":
                return Tabled(await new SecurityCosts(arguments.Rounds * 3, Seconds(1), progress).MeasureAsync(), ResultTables.Of);
            case "operator":
                return Goals(await new ManyClusters(Programs.FindRoot(), arguments.Clusters, arguments.Minutes, progress).MeasureAsync());
            default:
                return part == "stages" ? Tabled(StagesAlone.Measure(), ResultTables.Of) : await MeasureSlownessAsync(part);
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
            "requests" => [.. BenchArguments.AllSystems.Except(["zoned"])],
            "zones" or "regions" => ["etcd", "combined", "zoned", "apart"],
            "paired" => ["etcd", "combined", "apart", AnswerOnly.SystemName],
            "strain" => ["combined", "apart"],
            "memory" or "cloud" or "stalls" or "idle" => ["etcd", "combined"],
            _ => ["etcd", "combined", "apart"],
        };
        var hasBothLayouts = part is "requests" or "failover" or "zones" or "regions" or "gray" or "costly" or "strain" or "scaling";
        var named = arguments.Systems ?? (hasBothLayouts ? ["etcd", "combined", "zoned", "apart"] : ["etcd", "combined"]);
        string[] systems = [.. able.Intersect(named), .. arguments.Other is null ? [] : new[] { SystemStart.Other }];
        return systems is [] ? throw new NotSupportedException($"The part {part} takes some of {string.Join(", ", able)}.") : systems;
    }

    private async Task<IReadOnlyDictionary<string, T>> OnEachAsync<T>(string part, Func<Func<Task<ISystem>>, Task<T>> measure)
    {
        var results = new Dictionary<string, T>();
        foreach (var name in SystemsOf(part))
        {
            results[name] = await measure(() => SystemStart.RunAsync(name, arguments.Other, arguments.Etcd));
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
            case "flood":
                var flood = await overload.MeasureFloodAsync(SystemsOf(part));
                return new(flood, OverloadTables.Of(flood, arguments.Overload));
            default:
                var crowds = new Crowds(await PaxosCluster.FindNodeAsync(), arguments.Slowness.Tls, progress);
                return Goals(await (part == "fan-out" ? crowds.MeasureFanOutAsync() : crowds.MeasureGreedAsync()));
        }
    }

    private async Task<Report> MeasureSlownessAsync(string part)
    {
        string[] able = ["combined", "apart"];
        var systems = able.Intersect(arguments.Systems ?? able).ToArray();
        if (systems is [])
        {
            throw new NotSupportedException($"The part {part} takes some of {string.Join(", ", able)}.");
        }

        var program = await PaxosCluster.FindNodeAsync();
        var options = arguments.Slowness;
        return await (part switch
        {
            "slow" => new SlowClusters(program, options, Seconds(20), progress).MeasureAsync(systems),
            "slow-member" => new SlowMember(program, options, arguments.Rounds * 2, Seconds(2), progress).MeasureAsync(),
            _ => new LeaseLives(program, options, arguments.Rounds, Seconds(10), progress).MeasureAsync(systems),
        });
    }

    private async Task<Report> MeasureLoadsAsync(string part, Place? place)
    {
        var client = await GoClient.FindAsync(arguments.Client);
        var results = await new UsualLoads(arguments, client, Seconds(2), progress).MeasureAsync(SystemsOf(part), place);
        return new(results, LoadTable.Of(results))
        {
            Headline = place == Place.Zones ? Headline.Of(await EtcdCluster.ReadNameAsync(arguments.Etcd), results) : null,
            Figures = [.. LoadTable.ToFigures(results)],
        };
    }

    private async Task<Report> MeasureRequestsAsync()
    {
        IReadOnlyList<RunSamples> runs = [];
        var requests = new Requests(arguments, Seconds(5), progress);
        await SystemStart.WithAllAsync(SystemsOf("requests"), arguments, async systems => runs = await requests.MeasureAsync(systems));
        return new(runs, ResultTables.Of(runs)) { Panels = [.. Panels.OfRequests(runs)] };
    }

    private async Task<Report> MeasureGrowthAsync()
    {
        var curves = Curve.All.Where(curve => arguments.Curves.Contains(curve.Name))
            .Select(curve => curve with { Steps = arguments.Steps ?? curve.Steps }).ToArray();
        var points = await new Growth(curves, arguments.Rounds, Seconds(3), progress).MeasureAsync(CancellationToken.None);
        return new(points, [.. curves.Select(curve => ResultTables.Of(curve, points.Where(point => point.Curve == curve.Name)))])
        {
            Panels = [.. Panels.OfGrowth(points)],
        };
    }
}
