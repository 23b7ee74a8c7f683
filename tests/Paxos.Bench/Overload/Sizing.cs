using Google.Protobuf;
using Paxos.Bench.Output;
using Paxos.Cli.Bench;
using static Paxos.Bench.Output.Table;

namespace Paxos.Bench.Overload;

/// <summary>A store, and the MiB that the formulas of docs/operate/sizing.md give for it.</summary>
internal sealed record SizedStore(int Keys, int KeyBytes, int ValueBytes, int OldVersions)
{
    public double Store => SizeWith(ValueBytes);

    public double Index => SizeWith(ValueBytes > 256 ? 0 : ValueBytes);

    public int Memory => (int)Math.Ceiling(Math.Max(512, (3 * Index) + 128));

    public double LearnerDisk => (2.5 * Store) + (8 * Index) + 1_024;

    public double AcceptorDisk => Math.Min(8 * Index, 2 * Store) + 512;

    private double SizeWith(int valueBytes) =>
        (((double)Keys * (KeyBytes + valueBytes + 240)) + ((double)OldVersions * (valueBytes + 80))) / (1 << 20);
}

/// <summary>The most MiB that any node had for a store.</summary>
internal sealed record SizingResult(SizedStore Sized, double Store, double Memory, double LearnerDisk, double AcceptorDisk, long Failed);

/// <summary>Checks the manual's formulas: three combined nodes get the memory that they give, are filled, and are overwritten.</summary>
internal sealed class Sizing(BenchArguments arguments, TextWriter progress)
{
    private const int WriterCount = 64;

    private static readonly SizedStore[] Stores =
        [new(400_000, 32, 100, 100_000), new(200_000, 64, 2_048, 40_000), new(3_000, 32, 65_536, 500)];

    public static Table Tabulate(IReadOnlyList<SizingResult> results) => new(
        ["keys × (key + value), old versions", "MiB", "store", "memory", "learner's disk", "acceptor's disk", "writes failed"],
        results.SelectMany(one => new string[][]
        {
            [
                Text($"{one.Sized.Keys:#,0} × ({one.Sized.KeyBytes} + {one.Sized.ValueBytes:#,0}), {one.Sized.OldVersions:#,0}"),
                "formula",
                .. Cells(one.Sized.Store, one.Sized.Memory, one.Sized.LearnerDisk, one.Sized.AcceptorDisk),
                "",
            ],
            ["", "measured", .. Cells(one.Store, one.Memory, one.LearnerDisk, one.AcceptorDisk, one.Failed)],
        }));

    /// <exception cref="NotSupportedException">No cgroup can be made.</exception>
    public async Task<IReadOnlyList<SizingResult>> MeasureAsync()
    {
        var results = new List<SizingResult>();
        foreach (var sized in Stores)
        {
            await progress.WriteLineAsync(Text($"{sized.Keys:#,0} keys within {sized.Memory} MiB"));
            await using var cluster = await LimitedCluster.StartAsync("combined", arguments, isApart: false, 2_048, _ => sized.Memory);
            results.Add(await MeasureAsync(sized, cluster));
        }

        return results;
    }

    private static async Task<SizingResult> MeasureAsync(SizedStore sized, LimitedCluster cluster)
    {
        using var memory = new MemoryWatch(cluster.Members);
        using var connection = new Connection(cluster.Endpoints[0].Uri);
        var value = BenchKeys.RandomValue(sized.ValueBytes);
        var learnerDisk = 0.0;
        var acceptorDisk = 0.0;
        var failed = 0L;

        await WriteAsync(sized.Keys + sized.OldVersions);
        await cluster.UntilIdleAsync();
        var store = (await connection.Etcd.Maintenance.StatusAsync(new(), deadline: Connection.Deadline)).DbSize / (double)(1 << 20);

        // Compactions, snapshots and trimming follow each other, as they do in a store that has run for long.
        await WriteAsync((long)(2 * sized.Store * (1 << 20) / (sized.ValueBytes + 80)));
        return new(sized, store, memory.PeakOf(_ => true), learnerDisk, acceptorDisk, failed);

        async Task WriteAsync(long puts)
        {
            var writers = new Writers([connection]);
            var writing = writers.RunAsync(
                WriterCount, number => number < puts ? new() { Key = KeyOf(sized, number), Value = value } : null);
            while (await Task.WhenAny(writing, Task.Delay(TimeSpan.FromMilliseconds(100))) != writing)
            {
                learnerDisk = Math.Max(learnerDisk, cluster.DataFolders.Max(folder => MebibytesIn($"{folder}/learner")));
                acceptorDisk = Math.Max(acceptorDisk, cluster.DataFolders.Max(folder => MebibytesIn($"{folder}/acceptor")));
            }

            await writing;
            failed += writers.Failed;
        }
    }

    private static ByteString KeyOf(SizedStore sized, long number) =>
        ByteString.CopyFromUtf8(Text($"{number % sized.Keys}").PadLeft(sized.KeyBytes, '0'));

    /// <summary>The size of a folder's files, which may be deleted meanwhile.</summary>
    public static double MebibytesIn(string folder) => new DirectoryInfo(folder)
        .EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Exists ? file.Length : 0) / (double)(1 << 20);

    private static IEnumerable<string> Cells(params double[] figures) => figures.Select(figure => Text($"{figure:#,0}"));
}
