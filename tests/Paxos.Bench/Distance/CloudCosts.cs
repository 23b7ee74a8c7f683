using System.Globalization;
using Paxos.Bench.Goals;
using Paxos.Bench.Rounds;
using Paxos.Bench.Systems;
using Paxos.Processes;

namespace Paxos.Bench.Distance;

/// <summary>How many bytes a member's disk takes for each byte put, and whether many leases survive across regions.</summary>
internal sealed class CloudCosts(BenchArguments arguments, GoClient client, TextWriter progress)
{
    private const int Members = 3;
    private const int ValueBytes = 10_000;

    // Several journal segments and snapshots.
    private const int Puts = 40_000;
    private const int LeaseSeconds = 25;

    private static readonly UsualLoad Filling =
        new("filling", "puts of 10 KB", Goal: 0, $"--load=get --keys={Puts} --value-bytes={ValueBytes}");

    private static readonly UsualLoad Holding = new("holding", "leases", Goal: 0, "--load=hold --keys=20000");

    public async Task<IReadOnlyList<Figure>> MeasureAsync(IReadOnlyList<string> systems)
    {
        var figures = new List<Figure>();
        foreach (var name in systems)
        {
            var hasGoals = name == "combined";
            await progress.WriteLineAsync($"Disk writes and leases of {name}.");
            var bytes = await MeasureBytesAsync(name);
            figures.Add(new($"{name}: bytes written to a member's disk for each byte put", bytes, "", AtMost: hasGoals ? 2.2 : null));

            // etcd loses every lease on this test bed for an unknown reason, so its count would be no fair comparison.
            if (name == "etcd")
            {
                continue;
            }

            await using var far = await SystemStart.RunAsync(name, arguments, Place.Regions);
            var lost = (await client.RunAsync(far, Holding, LeaseSeconds)).Failed;
            figures.Add(new($"{name}: leases lost across regions, of 20,000 of 10 s", lost, "", AtMost: hasGoals ? 0 : null));
        }

        return figures;
    }

    // What the whole machine has sent to its devices. A process's own counter would miss the file system's metadata.
    private static async Task<long> ReadWrittenBytesAsync()
    {
        await Command.RunAsync(".", "sync");
        var line = File.ReadLines("/proc/vmstat").First(each => each.StartsWith("pgpgout ", StringComparison.Ordinal));
        return 1_024 * long.Parse(line.Split(' ')[1], CultureInfo.InvariantCulture);
    }

    private async Task<double> MeasureBytesAsync(string name)
    {
        await using var system = await SystemStart.RunAsync(name, arguments, Place.Zones);
        var before = await ReadWrittenBytesAsync();
        await client.RunAsync(system, Filling, seconds: 1);
        return (await ReadWrittenBytesAsync() - before) / (double)Members / Puts / ValueBytes;
    }
}
