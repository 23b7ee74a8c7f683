using System.Globalization;
using Paxos.Bench.Growing;
using Paxos.Bench.Overload;
using Paxos.Bench.Rounds;
using Paxos.Bench.Slowness;
using Paxos.Bench.Systems;
using Paxos.Cli.Bench;

namespace Paxos.Bench;

/// <summary>What to measure.</summary>
internal sealed record BenchArguments
{
    /// <summary>How to call the program.</summary>
    public const string Usage =
        """
        Usage: dotnet run -c Release --project tests/Paxos.Bench -- all|PART … [OPTION …]
          all, which the manual shows:
            beside etcd      loads, pods, failover, memory, idle, restore, stalls; with strace: zones, regions, cloud;
                             under limits (cgroups): scaling, large, lists, flood, absence; in network namespaces: gray, costly
            alone            documented, archive, security, stages, sizing
          not among all:
            to judge a change  paired, requests, growth
            against goals      catch-up, snapshots, keys, fan-out, greedy, page, usage, acceptors, operator,
                               replica, replica-size, replica-source, replica-resync
            when it is slow    slow, slow-member, leases, strain; slow syncs need strace
          [--manual]                       writes the tables and pictures into docs/, and the README's figures
          [--output FOLDER]                for the samples and the picture of each part (default: artifacts/bench)
          [--systems etcd,combined,apart]  three etcd members, three nodes with all roles, ten nodes with one; ratios are to the first.
                                           zones and regions also take zoned, the ten nodes spread over three zones.
                                           requests also takes answers, a server that only answers
          [--other PROGRAM]                three nodes with all roles of another build of paxos-node, too
          [--etcd PROGRAM]                 the server of the system etcd (default: Debian's)
          [--client PROGRAM]               a build of tests/Paxos.Bench/GoClient for loads (default: with Debian's client)
          [--loads update,pod,…]           some of the loads (default: all)
          [--workloads put,get,txn,watch]  (default: put,get)
          [--value-bytes N]                of the puts in paired (default: 256)
          [--workers 1,64,256]             requests under way at once, a run for each
          [--curves acceptors,values,keys,watchers,connections]
                                           what grows in growth (default: all)
          [--steps N,N]                    the amounts of a single curve, such as 10000,10000000 for keys
          [--percents N,N]                 sizes in stalls; 100 is 300,000 keys and 20,000 watches (default: 100)
          [--rounds N]                     repetitions, the systems in turns (default: 3; security runs three times as many)
          [--seconds N]                    how long each run is measured (default: 1 to 60, by part); in paired, warmed up (default: 0)
          [--kills N]                      how often each leader is killed (default: 10)
          [--changes N]                    how often acceptors replaces, grows, shrinks or moves (default: 24)
          [--mebibytes N]                  how far behind catch-up begins, and the size of the snapshot in restore (default: 1024)
          [--clusters N] [--minutes N]     how many clusters the operator keeps, and for how long (default: 100 and 5)
          [--absent-megabytes N]           written in absence; three times as much disk is needed (default: 2000)
          [--list-megabytes N]             what one list returns, 500 keys of 2 KiB for each (default: 200)
          [--flood-writers N]              (default: 3000)
          [--store-mebibytes N]            the values of the store in large, 1000 at least (default: 4096)
          [--limit-mebibytes N]            of each process in lists and flood (default: 7168 and twice a list)
          [--round-trips N,N]              ms between nodes (default: 2,20,80,200,400 in slow; 400 in slow-member; 0 in leases)
          [--syncs N,N]                    ms added to each sync (default: 2,100,1000 in slow; 1000 in slow-member; 0 in leases)
          [--tls off,on]                   (default: both in slow and fan-out; off in slow-member, leases and greedy)
          [--parallel N]                   clusters at once in slow and leases (default: one for each core, up to 16)
        Exit code: 0 when every goal is reached, 1 when one is missed or the machine lacks something, 2 for wrong arguments.
        'Paxos.Bench recorded' runs the recorded workload on a cluster that is already running.
        """;

    // What these name differs from machine to machine, and the results state the programs' versions.
    private static readonly string[] Paths = ["--other", "--etcd", "--client", "--output"];

    /// <summary>The parts.</summary>
    public static IReadOnlyList<string> All { get; } = [.. Bench.Parts.OfManual, .. Bench.Parts.Others];

    /// <summary>The systems.</summary>
    public static IReadOnlyList<string> AllSystems { get; } = ["etcd", "combined", "zoned", "apart", AnswerOnly.SystemName];

    /// <summary>The loads of the part <c>loads</c>.</summary>
    public static IReadOnlyList<string> AllLoads { get; } = [.. UsualLoad.All.Select(load => load.Name)];

    /// <summary>What can grow.</summary>
    public static IReadOnlyList<string> AllCurves { get; } = [.. Curve.All.Select(curve => curve.Name)];

    /// <summary>Each once, in the order of <see cref="All"/>.</summary>
    public IReadOnlyList<string> Parts { get; private init; } = [];

    /// <summary>The options that decide what is measured, as they were given.</summary>
    public IReadOnlyList<string> Method { get; private init; } = [];

    /// <summary>Null: those that are usual for each part.</summary>
    public IReadOnlyList<string>? Systems { get; private init; }

    /// <summary>Another build of <c>paxos-node</c>; null for none.</summary>
    public string? Other { get; private init; }

    public IReadOnlyList<EtcdWorkload> Workloads { get; private init; } = [EtcdWorkload.Put, EtcdWorkload.Get];

    public IReadOnlyList<int> Workers { get; private init; } = [1, 64, 256];

    public IReadOnlyList<string> Curves { get; private init; } = AllCurves;

    public IReadOnlyList<string> Loads { get; private init; } = AllLoads;

    /// <summary>The sizes of the part <c>stalls</c>, relative to the usual ones.</summary>
    public IReadOnlyList<int> Percents { get; private init; } = [100];

    public int Rounds { get; private init; } = 3;

    /// <summary>Null: as long as is usual for each part.</summary>
    public int? Seconds { get; private init; }

    public int ValueBytes { get; private init; } = Load.ValueBytes;

    public int Kills { get; private init; } = 10;

    public int Changes { get; private init; } = 24;

    public int Mebibytes { get; private init; } = 1_024;

    public int Clusters { get; private init; } = 100;

    public int Minutes { get; private init; } = 5;

    public string Output { get; private init; } = Path.Combine("artifacts", "bench");

    public bool WritesManual { get; private init; }

    /// <summary>etcd's server; null for Debian's.</summary>
    public string? Etcd { get; private init; }

    /// <summary>A build of the <see cref="GoClient"/>; null for one with Debian's client.</summary>
    public string? Client { get; private init; }

    /// <summary>The steps of the only curve; null for each curve's own.</summary>
    public IReadOnlyList<int>? Steps { get; private init; }

    /// <summary>The sizes of the parts under memory limits.</summary>
    public OverloadOptions Overload { get; private init; } = new();

    /// <summary>The conditions of the parts with slow links and slow syncs.</summary>
    public SlownessOptions Slowness { get; private init; } = new();

    /// <summary>Each workload with each number of workers.</summary>
    public IReadOnlyList<Run> Runs => [.. Workloads.SelectMany(workload => Workers.Select(workers => new Run(workload, workers)))];

    /// <summary>Reads the command line.</summary>
    /// <exception cref="FormatException">It is wrong.</exception>
    public static BenchArguments Parse(IReadOnlyList<string> words)
    {
        var read = new BenchArguments { WritesManual = words.Contains("--manual") };
        var parts = new List<string>();
        for (var index = 0; index < words.Count; index++)
        {
            var word = words[index];
            if (word is "all" or "--manual" || All.Contains(word))
            {
                parts.AddRange(word == "all" ? Bench.Parts.OfManual : [word]);
                continue;
            }

            var value = index + 1 < words.Count ? words[++index] : throw new FormatException($"'{word}' is no part, or lacks its value.");
            read = read with { Method = Paths.Contains(word) ? read.Method : [.. read.Method, word, value] };
            read = word switch
            {
                "--systems" => read with { Systems = [.. AllSystems.Where(Words(word, value, AllSystems).Contains)] },
                "--other" => read with { Other = ExistingFile(word, value) },
                "--etcd" => read with { Etcd = ExistingFile(word, value) },
                "--client" => read with { Client = ExistingFile(word, value) },
                "--workloads" => read with { Workloads = [.. Words(word, value, Names()).Select(Workload)] },
                "--workers" => read with { Workers = [.. value.Split(',').Select(number => Number(word, number, 10_000))] },
                "--steps" => read with { Steps = [.. value.Split(',').Select(number => Number(word, number, 100_000_000))] },
                "--curves" => read with { Curves = [.. AllCurves.Where(Words(word, value, AllCurves).Contains)] },
                "--loads" => read with { Loads = Words(word, value, AllLoads) },
                "--percents" => read with { Percents = [.. value.Split(',').Select(number => Number(word, number, 1_000))] },
                "--rounds" => read with { Rounds = Number(word, value, 100) },
                "--seconds" => read with { Seconds = Number(word, value, 600) },
                "--value-bytes" => read with { ValueBytes = Number(word, value, 1_000_000) },
                "--kills" => read with { Kills = Number(word, value, 1_000) },
                "--changes" => read with { Changes = Number(word, value, 1_000) },
                "--mebibytes" => read with { Mebibytes = Number(word, value, 100_000) },
                "--clusters" => read with { Clusters = Number(word, value, 1_000) },
                "--minutes" => read with { Minutes = Number(word, value, 600) },
                "--output" => read with { Output = value },
                "--round-trips" or "--syncs" or "--tls" or "--parallel" => read with { Slowness = With(read.Slowness, word, value) },
                _ => read with { Overload = WithSize(read.Overload, word, value) },
            };
        }

        read = read with { Parts = [.. All.Where(parts.Contains)] };
        read.CheckCombination();
        return read;
    }

    private static SlownessOptions With(SlownessOptions conditions, string word, string value) => word switch
    {
        "--round-trips" => conditions with { RoundTrips = [.. value.Split(',').Select(number => Number(word, number, 10_000, least: 0))] },
        "--syncs" => conditions with { Syncs = [.. value.Split(',').Select(number => Number(word, number, 10_000, least: 0))] },
        "--tls" => conditions with { Tls = [.. Words(word, value, ["off", "on"]).Select(state => state == "on")] },
        _ => conditions with { Parallel = Number(word, value, SlownessOptions.ParallelMax) },
    };

    private static OverloadOptions WithSize(OverloadOptions sizes, string word, string value) => word switch
    {
        "--absent-megabytes" => sizes with { AbsentMegabytes = Number(word, value, 1_000_000) },
        "--list-megabytes" => sizes with { ListMegabytes = Number(word, value, 100_000) },
        "--flood-writers" => sizes with { FloodWriters = Number(word, value, 30_000) },
        "--store-mebibytes" => sizes with { StoreMebibytes = Math.Max(1_000, Number(word, value, 1_000_000)) },
        "--limit-mebibytes" => sizes with { GivenLimitMebibytes = Number(word, value, 1_000_000) },
        _ => throw new FormatException($"'{word}' is none of {string.Join(", ", All)}, and no option."),
    };

    private void CheckCombination()
    {
        if (Parts is [])
        {
            throw new FormatException("Name what to measure.");
        }

        if (WritesManual && Parts.Except(Bench.Parts.OfManual).FirstOrDefault() is { } unlisted)
        {
            throw new FormatException($"The manual has no table of the part {unlisted}. Run it without --manual.");
        }

        if (Steps is not null && Curves.Count > 1)
        {
            throw new FormatException("--steps is for a single curve. Name it with --curves.");
        }
    }

    private static string ExistingFile(string option, string path) =>
        File.Exists(path) ? path : throw new FormatException($"{option} takes a program. There is no file '{path}'.");

    private static string[] Names() => [.. Enum.GetNames<EtcdWorkload>().Select(name => name.ToLowerInvariant())];

    private static EtcdWorkload Workload(string name) => Enum.Parse<EtcdWorkload>(name, ignoreCase: true);

    private static string[] Words(string option, string value, IReadOnlyList<string> known)
    {
        var words = value.Split(',');
        return words.FirstOrDefault(word => !known.Contains(word)) is { } unknown
            ? throw new FormatException($"{option} takes some of {string.Join(", ", known)}. '{unknown}' is none.")
            : words;
    }

    private static int Number(string option, string value, int most, int least = 1) =>
        int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most
            ? number
            : throw new FormatException($"{option} takes numbers from {least} to {most}. It is '{value}'.");
}
