using System.Globalization;

namespace Paxos.Chaos;

/// <summary>The options of a run.</summary>
/// <param name="Duration">How long faults are injected.</param>
/// <param name="Seed">It decides the schedule of faults and of operations, but not their exact timing.</param>
/// <param name="Keep">Whether logs and history are kept even if no check fails.</param>
internal sealed record ChaosArguments(TimeSpan Duration, ulong Seed, bool Keep)
{
    /// <summary>How to call the program.</summary>
    public const string Usage =
        """
        Usage: dotnet run -c Release --project tests/Paxos.Chaos -- [--duration 2m] [--topology T] [--signals-only] [--seed N] [--keep]
               [--no-cache] [--workers N] [--claims]
               --duration       how long faults strike each topology: a number and s, m or h (default: 2m; at most 24h)
               --topology       apart: ten nodes with one role each; combined: three with all roles (default: one after the other)
               --signals-only   makes no network namespace, disk or cgroup, even as root
               --no-cache       learners keep large values in files from the first one on, and cache none
               --workers        worker threads of each node, as on a machine with twice as many processors (1 to 256)
               --claims         checks the claims about health under every lasting fault (default: under one for each minute)
               --seed           what decides the schedule (default: 1)
               --keep           leaves logs and the history behind even when all went well
               dotnet run -c Release --project tests/Paxos.Chaos -- --planted-bugs
                                runs the workload on a copy of the node with bugs, each of which its judge must catch
               dotnet run -c Release --project tests/Paxos.Chaos -- --aging [--duration 2h] [--seed N]
                                upgrades one cluster through every release, and ages it for that long (at most 720h); needs root
        Root may make network namespaces, disks and cgroups, and does; anyone else gets the faults that signals can make.
        Exit code: 0 when every check passes, 1 when not, 2 when the arguments are wrong.
        """;

    private static readonly TimeSpan Longest = TimeSpan.FromHours(24);

    // An aging run checks its history in parts, so it can be much longer.
    private static readonly TimeSpan LongestAging = TimeSpan.FromDays(30);

    public IReadOnlyList<Topology> Topologies { get; init; } = Enum.GetValues<Topology>();

    /// <summary>Whether it creates nothing on the machine but processes and files.</summary>
    public bool IsSignalsOnly { get; init; }

    /// <summary>Whether every large value is read from a file.</summary>
    public bool HasNoCache { get; init; }

    /// <summary>The worker threads of each node; null for as many as this machine gives it.</summary>
    public int? Workers { get; init; }

    /// <summary>Whether it tries the planted bugs, and no faults.</summary>
    public bool PlantsBugs { get; init; }

    /// <summary>Whether it ages one cluster, in place of random faults.</summary>
    public bool IsAging { get; init; }

    public bool TriesAllClaims { get; init; }

    /// <summary>How many lasting faults follow the random ones, to check the claims about health.</summary>
    public int ClaimTrialsMax => TriesAllClaims ? int.MaxValue : (int)Duration.TotalMinutes;

    /// <summary>Reads the command line.</summary>
    /// <exception cref="FormatException">It is wrong.</exception>
    public static ChaosArguments Parse(IReadOnlyList<string> words)
    {
        var isAging = words.Contains("--aging");
        var arguments = new ChaosArguments(isAging ? TimeSpan.FromHours(2) : TimeSpan.FromMinutes(2), 1, Keep: false);
        for (var index = 0; index < words.Count; index++)
        {
            arguments = words[index] switch
            {
                "--duration" => arguments with { Duration = ParseDuration(Following(words, ++index), isAging ? LongestAging : Longest) },
                "--seed" => arguments with { Seed = ParseSeed(Following(words, ++index)) },
                "--aging" => arguments with { IsAging = true },
                var other when isAging => throw new FormatException($"--aging takes only --duration and --seed. '{other}' is neither."),
                "--topology" => arguments with { Topologies = [ParseTopology(Following(words, ++index))] },
                "--signals-only" => arguments with { IsSignalsOnly = true },
                "--planted-bugs" when words.Count == 1 => arguments with { PlantsBugs = true },
                "--planted-bugs" => throw new FormatException("--planted-bugs takes no other option."),
                "--no-cache" => arguments with { HasNoCache = true },
                "--workers" => arguments with { Workers = ParseWorkers(Following(words, ++index)) },
                "--claims" => arguments with { TriesAllClaims = true },
                "--keep" => arguments with { Keep = true },
                var unknown => throw new FormatException($"'{unknown}' is no option."),
            };
        }

        return arguments;
    }

    private static string Following(IReadOnlyList<string> words, int index) =>
        index < words.Count ? words[index] : throw new FormatException($"{words[index - 1]} must be followed by a value.");

    private static Topology ParseTopology(string word) => word switch
    {
        "apart" => Topology.Apart,
        "combined" => Topology.Combined,
        _ => throw new FormatException($"--topology must be followed by apart or combined. It is '{word}'."),
    };

    private static int ParseWorkers(string word) =>
        int.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var workers) && workers is >= 1 and <= 256
            ? workers
            : throw new FormatException($"--workers must be followed by a whole number from 1 to 256. It is '{word}'.");

    private static ulong ParseSeed(string word) =>
        ulong.TryParse(word, NumberStyles.None, CultureInfo.InvariantCulture, out var seed)
            ? seed
            : throw new FormatException($"--seed must be followed by a whole number of at least 0. It is '{word}'.");

    private static TimeSpan ParseDuration(string word, TimeSpan longest)
    {
        var unit = word.Length > 1 ? word[^1] switch
        {
            's' => TimeSpan.FromSeconds(1),
            'm' => TimeSpan.FromMinutes(1),
            'h' => TimeSpan.FromHours(1),
            _ => TimeSpan.Zero,
        } : TimeSpan.Zero;
        var digits = word.AsSpan(0, Math.Max(0, word.Length - 1));
        var isNumber = int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        return isNumber && unit > TimeSpan.Zero && number >= 1 && number <= longest / unit
            ? number * unit
            : throw new FormatException(
                $"--duration must be followed by a number and s, m or h, at most {longest.TotalHours}h. It is '{word}'.");
    }
}

/// <summary>How the roles are spread over processes.</summary>
internal enum Topology
{
    /// <summary>The ten documented nodes, with one role each.</summary>
    Apart = 1,

    /// <summary>Three nodes with all four roles.</summary>
    Combined = 2,
}
