using System.Globalization;
using Paxos.Bench.Growing;
using Paxos.Bench.Overload;
using Paxos.Bench.Rounds;
using Paxos.Bench.Systems;
using Paxos.Cli.Bench;

namespace Paxos.Bench;

/// <summary>What to measure.</summary>
/// <param name="Parts">Which parts, each once, in the order of <see cref="All"/>.</param>
/// <param name="Systems">Which systems, each once, in the order of <see cref="AllSystems"/>.</param>
/// <param name="Other">Another build of <c>paxos-node</c>, measured as the system <c>other</c>; null for none.</param>
/// <param name="Workloads">The workloads.</param>
/// <param name="Workers">How many requests are under way at once, for each run one.</param>
/// <param name="Curves">The curves, each once, in the order of <see cref="AllCurves"/>.</param>
/// <param name="Rounds">How often each run is repeated; the medians count.</param>
/// <param name="Seconds">How long each run is measured; null: as long as its part usually does.</param>
/// <param name="Kills">How often each system's leader is killed.</param>
/// <param name="Changes">How often the acceptors are changed.</param>
/// <param name="Output">The folder that <c>bench.json</c>, <c>bench.svg</c> and <c>growth.svg</c> are written to.</param>
internal sealed record BenchArguments(
    IReadOnlyList<string> Parts,
    IReadOnlyList<string> Systems,
    string? Other,
    IReadOnlyList<EtcdWorkload> Workloads,
    IReadOnlyList<int> Workers,
    IReadOnlyList<string> Curves,
    int Rounds,
    int? Seconds,
    int Kills,
    int Changes,
    string Output)
{
    /// <summary>How to call the program.</summary>
    public const string Usage =
        """
        Usage: dotnet run -c Release --project tests/Paxos.Bench -- [PART …]
               PART is requests, growth, failover, acceptors, security, memory or stages; all of them unless one is named.
               Only when named: paired, the rates of requests in short turns and on new clusters in each round, to judge a change
               Only when named, under memory limits (cgroups): absence, lists, flood; alone they default to --systems etcd,combined
               [--systems etcd,combined,apart,answers]  three etcd members, three nodes with all roles, ten nodes with one, a server
                                                that only answers (default: these); ratios are to the first. With zookeeper the part
                                                requests measures three servers of Debian's ZooKeeper, too
               [--other PROGRAM]                three nodes with all roles of another build of paxos-node, too
               [--etcd PROGRAM]                 the server of the system etcd (default: Debian's)
               [--client PROGRAM]               etcd's program benchmark sends the puts and gets of the parts requests and memory
               [--workloads put,get,txn,watch]  (default: put,get)
               [--workers 1,64,256]             requests under way at once, a run for each
               [--curves acceptors,learners,values,keys,watchers,connections]
                                                what grows in the part growth (default: all); other curves stay as they are in FOLDER
               [--steps N,N]                    the amounts of a single curve, such as 10000,10000000 for keys
               [--rounds N]                     repetitions, the systems in turns (default: 3; security runs three times as many)
               [--seconds N]                    how long each run is measured (default: 5; growth, security: 3; lists: 10; flood: 20)
               [--kills N]                      how often each leader is killed (default: 10)
               [--changes N]                    how often the part acceptors replaces, grows, shrinks or moves (default: 24)
               [--absent-megabytes N]           written in the part absence; three times as much disk is needed (default: 5000)
               [--list-megabytes N]             what one list returns, 500 keys of 2 KiB for each (default: 200)
               [--flood-writers N]              (default: 3000)
               [--limit-mebibytes N]            of each process in lists and flood (default: 7168 and twice a list)
               [--output FOLDER]                for bench.json, bench.svg and growth.svg (default: artifacts/bench)
        """;

    /// <summary>The parts that run only when they are named.</summary>
    public static IReadOnlyList<string> OnlyByName { get; } = ["paired", .. OverloadParts.Names];

    /// <summary>The parts.</summary>
    public static IReadOnlyList<string> All { get; } =
        ["requests", "growth", "failover", "acceptors", "security", "memory", "stages", .. OnlyByName];

    /// <summary>The systems.</summary>
    public static IReadOnlyList<string> AllSystems { get; } =
        ["etcd", "combined", "apart", AnswerOnly.SystemName, ZooKeeperCluster.SystemName];

    /// <summary>What can grow.</summary>
    public static IReadOnlyList<string> AllCurves { get; } = [.. Curve.All.Select(curve => curve.Name)];

    /// <summary>etcd's server; null for Debian's.</summary>
    public string? Etcd { get; private init; }

    /// <summary>etcd's program <c>benchmark</c>; null for the built-in client.</summary>
    public string? Client { get; private init; }

    /// <summary>The steps of the only curve; null for each curve's own.</summary>
    public IReadOnlyList<int>? Steps { get; private init; }

    /// <summary>The sizes of the parts under memory limits.</summary>
    public OverloadOptions Overload { get; private init; } = new();

    /// <summary>Each workload with each number of workers.</summary>
    public IReadOnlyList<Run> Runs => [.. Workloads.SelectMany(workload => Workers.Select(workers => new Run(workload, workers)))];

    /// <summary>Reads the command line.</summary>
    /// <exception cref="FormatException">It is wrong.</exception>
    public static BenchArguments Parse(IReadOnlyList<string> words)
    {
        var read = new BenchArguments(
            [], [.. AllSystems.Except([ZooKeeperCluster.SystemName])], null, [EtcdWorkload.Put, EtcdWorkload.Get], [1, 64, 256], AllCurves,
            3, null, 10, 24, Path.Combine("artifacts", "bench"));
        var parts = new List<string>();
        for (var index = 0; index < words.Count; index++)
        {
            var word = words[index];
            if (All.Contains(word))
            {
                parts.Add(word);
                continue;
            }

            var value = index + 1 < words.Count ? words[++index] : throw new FormatException($"'{word}' is no part, or lacks its value.");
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
                "--rounds" => read with { Rounds = Number(word, value, 100) },
                "--seconds" => read with { Seconds = Number(word, value, 600) },
                "--kills" => read with { Kills = Number(word, value, 1_000) },
                "--changes" => read with { Changes = Number(word, value, 1_000) },
                "--output" => read with { Output = value },
                _ => read with { Overload = WithSize(read.Overload, word, value) },
            };
        }

        read.CheckCombination();
        if (parts.Count > 0 && parts.All(OverloadParts.Names.Contains) && !words.Contains("--systems"))
        {
            read = read with { Systems = ["etcd", "combined"] };
        }

        return read with { Parts = [.. parts.Count == 0 ? All.Except(OnlyByName) : All.Where(parts.Contains)] };
    }

    private static OverloadOptions WithSize(OverloadOptions sizes, string word, string value) => word switch
    {
        "--absent-megabytes" => sizes with { AbsentMegabytes = Number(word, value, 1_000_000) },
        "--list-megabytes" => sizes with { ListMegabytes = Number(word, value, 100_000) },
        "--flood-writers" => sizes with { FloodWriters = Number(word, value, 30_000) },
        "--limit-mebibytes" => sizes with { GivenLimitMebibytes = Number(word, value, 1_000_000) },
        _ => throw new FormatException($"'{word}' is none of {string.Join(", ", All)}, and no option."),
    };

    private void CheckCombination()
    {
        var hasZooKeeper = Systems.Contains(ZooKeeperCluster.SystemName);
        if ((Client is not null || hasZooKeeper) && Workloads.Except([EtcdWorkload.Put, EtcdWorkload.Get]).Any())
        {
            throw new FormatException("--client and the system zookeeper take only the workloads put and get. Leave them out for others.");
        }

        if (hasZooKeeper && !ZooKeeperCluster.IsInstalled)
        {
            throw new FormatException("The system zookeeper is not installed. Run: apt-get install zookeeper libzookeeper-mt2");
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

    private static int Number(string option, string value, int most) =>
        int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= 1 && number <= most
            ? number
            : throw new FormatException($"{option} takes numbers from 1 to {most}. It is '{value}'.");
}
