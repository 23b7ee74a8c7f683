using System.Globalization;
using System.Text.RegularExpressions;
using Paxos.Bench.Overload;
using Paxos.Bench.Rounds;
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
            beside etcd      loads, closed, pods, failover, memory, idle, restore, stalls; with strace: zones, regions, cloud;
                             under limits (cgroups): scaling, large, lists, flood, absence; in network namespaces: gray, costly
            alone            documented, archive, security, stages, sizing
          paired, which has no table, compares two builds or two systems
          calls, which has none either, compares the CPU time of every call with etcd's
          [--manual]                       writes the tables and pictures into docs/, and the README's figures
          [--output FOLDER]                for the samples and the picture of each part (default: artifacts/bench)
          [--systems etcd,combined,apart]  three etcd members, three nodes with all roles, ten nodes with one; ratios are to the first.
                                           zones and regions also take zoned, the ten nodes spread over three zones.
          [--other PROGRAM]                another build of paxos-node too, in the layout of the first of our systems
          [--etcd PROGRAM]                 the server of the system etcd (default: Debian's)
          [--client PROGRAM]               a build of tests/Paxos.Bench/GoClient for loads (default: with Debian's client)
          [--loads update,pod,…]           some of the loads (default: all)
          [--cases PATTERN]                those of calls whose names match, such as 'watch.*gRPC|member list' (default: all)
          [--workloads put,get,…]          of paired; also txn, watch and mixed (default: put,get)
          [--value-bytes N]                of the puts in paired (default: 256)
          [--workers 1,64,256]             requests under way at once, a run for each
          [--percents N,N]                 sizes in stalls; 100 is 300,000 keys and 20,000 watches (default: 100)
          [--rounds N]                     repetitions, the systems in turns (default: 3; security runs three times as many)
          [--seconds N]                    how long each run is measured (default: 1 to 60, by part); in paired, warmed up (default: 0)
          [--kills N]                      how often each leader is killed (default: 10)
          [--mebibytes N]                  the size of the snapshot in restore (default: 1024)
          [--absent-megabytes N]           written in absence; three times as much disk is needed (default: 2000)
          [--list-megabytes N]             what one list returns, 500 keys of 2 KiB for each (default: 200)
          [--flood-writers N]              (default: 3000)
          [--store-mebibytes N]            the values of the store in large, 1000 at least (default: 4096)
          [--limit-mebibytes N]            of each process in lists and flood (default: 7168 and twice a list)
        Exit code: 0 when every goal is reached, 1 when one is missed or the machine lacks something, 2 for wrong arguments.
        'Paxos.Bench recorded' runs the recorded workload on a cluster that is already running.
        """;

    // What these name differs from machine to machine, and the results state the programs' versions.
    private static readonly string[] Paths = ["--other", "--etcd", "--client", "--output"];

    /// <summary>The parts.</summary>
    public static IReadOnlyList<string> All { get; } = [.. Bench.Parts.OfManual, "paired", "calls"];

    /// <summary>The systems.</summary>
    public static IReadOnlyList<string> AllSystems { get; } = ["etcd", "combined", "zoned", "apart"];

    /// <summary>The loads of the part <c>loads</c>.</summary>
    public static IReadOnlyList<string> AllLoads { get; } = [.. UsualLoad.All.Select(load => load.Name)];

    /// <summary>Each once, in the order of <see cref="All"/>.</summary>
    public IReadOnlyList<string> Parts { get; private init; } = [];

    /// <summary>The options that decide what is measured, as they were given.</summary>
    public IReadOnlyList<string> Method { get; private init; } = [];

    /// <summary>Null: those that are usual for each part.</summary>
    public IReadOnlyList<string>? Systems { get; private init; }

    /// <summary>Another build of <c>paxos-node</c>; null for none.</summary>
    public string? Other { get; private init; }

    public IReadOnlyList<BenchWorkload> Workloads { get; private init; } = [BenchWorkload.Put, BenchWorkload.Get];

    public IReadOnlyList<int> Workers { get; private init; } = [1, 64, 256];

    public IReadOnlyList<string> Loads { get; private init; } = AllLoads;

    /// <summary>Selects cases of the part <c>calls</c>.</summary>
    public Regex Cases { get; private init; } = Pattern("--cases", "");

    /// <summary>The sizes of the part <c>stalls</c>, relative to the usual ones.</summary>
    public IReadOnlyList<int> Percents { get; private init; } = [100];

    public int Rounds { get; private init; } = 3;

    /// <summary>Null: as long as is usual for each part.</summary>
    public int? Seconds { get; private init; }

    public int ValueBytes { get; private init; } = Load.ValueBytes;

    public int Kills { get; private init; } = 10;

    public int Mebibytes { get; private init; } = 1_024;

    public string Output { get; private init; } = Path.Combine("artifacts", "bench");

    public bool WritesManual { get; private init; }

    /// <summary>etcd's server; null for Debian's.</summary>
    public string? Etcd { get; private init; }

    /// <summary>A build of the <see cref="GoClient"/>; null for one with Debian's client.</summary>
    public string? Client { get; private init; }

    /// <summary>The sizes of the parts under memory limits.</summary>
    public OverloadOptions Overload { get; private init; } = new();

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
                "--loads" => read with { Loads = Words(word, value, AllLoads) },
                "--cases" => read with { Cases = Pattern(word, value) },
                "--percents" => read with { Percents = [.. value.Split(',').Select(number => Number(word, number, 1_000))] },
                "--rounds" => read with { Rounds = Number(word, value, 100) },
                "--seconds" => read with { Seconds = Number(word, value, 600) },
                "--value-bytes" => read with { ValueBytes = Number(word, value, 1_000_000) },
                "--kills" => read with { Kills = Number(word, value, 1_000) },
                "--mebibytes" => read with { Mebibytes = Number(word, value, 100_000) },
                "--output" => read with { Output = value },
                _ => read with { Overload = WithSize(read.Overload, word, value) },
            };
        }

        read = read with { Parts = [.. All.Where(parts.Contains)] };
        read.CheckCombination();
        return read;
    }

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
    }

    private static string ExistingFile(string option, string path) =>
        File.Exists(path) ? path : throw new FormatException($"{option} takes a program. There is no file '{path}'.");

    private static Regex Pattern(string option, string value)
    {
        try
        {
            return new(value, RegexOptions.IgnoreCase);
        }
        catch (RegexParseException wrong)
        {
            throw new FormatException($"{option} takes a regular expression. {wrong.Message}");
        }
    }

    private static string[] Names() => [.. Enum.GetNames<BenchWorkload>().Select(name => name.ToLowerInvariant())];

    private static BenchWorkload Workload(string name) => Enum.Parse<BenchWorkload>(name, ignoreCase: true);

    private static string[] Words(string option, string value, IReadOnlyList<string> known)
    {
        var words = value.Split(',');
        return words.FirstOrDefault(word => !known.Contains(word)) is { } unknown
            ? throw new FormatException($"{option} takes some of {string.Join(", ", known)}. '{unknown}' is none.")
            : words;
    }

    private static int Number(string option, string value, int most) =>
        int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= 1 && number <= most
            ? number
            : throw new FormatException($"{option} takes numbers from 1 to {most}. It is '{value}'.");
}
