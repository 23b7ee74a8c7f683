using System.Globalization;
using Paxos.Processes;

namespace Paxos.Chaos.Aging;

/// <summary>Something that must not grow with a cluster's age.</summary>
/// <param name="Noise">A difference that means nothing.</param>
/// <param name="Settling">How long it may grow at first.</param>
internal sealed record Curve(string Title, double Noise, TimeSpan Settling, Func<double> Measure)
{
    /// <summary>The shortest retention that a node accepts.</summary>
    public static readonly TimeSpan ArchiveKeep = TimeSpan.FromHours(1);

    private const double Mebibyte = 1 << 20;

    private static readonly TimeSpan UsualSettling = TimeSpan.FromMinutes(10);

    public Func<IEnumerable<double>, double> Summary { get; private init; } = Trend.Median;

    public List<double> Samples { get; } = [];

    public static IReadOnlyList<Curve> AllOf(Incidents incidents, string archive)
    {
        var node = incidents.Survivor;
        return
        [
            new("memory, MiB", Noise: 2, UsualSettling, () => ReadStatus(node, "RssAnon") / 1024),
            new("descriptors", Noise: 4, UsualSettling, () => Directory.GetFileSystemEntries($"/proc/{node.ProcessId}/fd").Length),
            new("threads", Noise: 2, UsualSettling, () => ReadStatus(node, "Threads")),
            new("data files", Noise: 3, UsualSettling, () => FileSizes(node.DataFolder).Length),
            new("data folder, MiB", Noise: 8, UsualSettling, () => FileSizes(node.DataFolder).Sum() / Mebibyte) { Summary = Trend.Peak },
            new("archive objects", Noise: 0, ArchiveKeep, () => FileSizes(archive).Length),
            new("archive, MiB", Noise: 0, ArchiveKeep, () => FileSizes(archive).Sum() / Mebibyte),
            new("start after a kill, s", Noise: 0.3, UsualSettling, () => incidents.LastStart.TotalSeconds),
        ];
    }

    private static double ReadStatus(ClusterNode node, string name)
    {
        var fields = File.ReadLines($"/proc/{node.ProcessId}/status").Select(line => line.Split(':')).First(line => line[0] == name);
        return double.Parse(fields[1].TrimEnd('k', 'B'), CultureInfo.InvariantCulture);
    }

    // Nodes delete files meanwhile. Asking whether one exists also reads its size.
    private static long[] FileSizes(string folder)
    {
        var files = new DirectoryInfo(folder).EnumerateFiles("*", SearchOption.AllDirectories);
        return [.. files.Where(file => file.Exists).Select(file => file.Length)];
    }
}
