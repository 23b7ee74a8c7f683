using System.Globalization;
using Paxos.Cli.Bench;
using Paxos.Processes;

namespace Paxos.Bench.Growing;

/// <summary>What the store does while one thing grows.</summary>
/// <param name="Name">What grows, as the command line calls it.</param>
/// <param name="Workloads">The workloads.</param>
/// <param name="Steps">The amount at each step.</param>
/// <param name="SetUp">What is started, and the load, at a step.</param>
internal sealed record Curve(string Name, IReadOnlyList<EtcdWorkload> Workloads, IReadOnlyList<int> Steps, Func<int, Setup> SetUp)
{
    private static readonly EtcdWorkload[] Both = [EtcdWorkload.Put, EtcdWorkload.Get];

    /// <summary>All curves.</summary>
    public static IReadOnlyList<Curve> All { get; } =
    [
        new("acceptors", Both, [3, 5, 7], count => new Setup { Shape = new ClusterShape(Acceptors: count) }),

        // With few keys and workers the largest values fit into memory, and many requests end within the measured time.
        new("values", Both, [64, 1 << 10, 1 << 14, 1 << 17, 1 << 20], bytes => new Setup { ValueBytes = bytes, Keys = 100, Workers = 16 })
        {
            Label = Bytes,
            Beside = ("MB/s", point => point.Median.PerSecond * point.At / 1_000_000),
        },
        new("keys", Both, [10_000, 100_000, 1_000_000], count => new Setup { Keys = count }),
        new("watchers", [EtcdWorkload.Put], [0, 100, 1_000, 10_000], count => new Setup { Watchers = count })
        {
            Beside = ("events /s", point => point.EventsPerSecond),
        },

        // Up to 1,000 only the number of connections changes. More need a worker each, and more workers than one client node admits.
        new("connections", Both, [1, 10, 100, 1_000, 10_000], count => new Setup
        {
            Connections = count, Workers = Math.Max(1_000, count), Shape = new ClusterShape(Clients: count > 1_000 ? 2 : 1),
        }),
    ];

    /// <summary>How people read a step.</summary>
    public Func<int, string> Label { get; private init; } = step => step.ToString("#,0", CultureInfo.InvariantCulture);

    /// <summary>A further figure of each point, with its title; null for none.</summary>
    public (string Title, Func<Point, double> Of)? Beside { get; private init; }

    private static string Bytes(int count) => count switch
    {
        >= 1 << 20 => $"{count >> 20} MiB",
        >= 1 << 10 => $"{count >> 10} KiB",
        _ => $"{count} B",
    };
}
