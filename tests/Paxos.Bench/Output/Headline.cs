using System.Globalization;
using Paxos.Bench.Rounds;
using Paxos.Cli.Bench;

namespace Paxos.Bench.Output;

/// <summary>The README's figures: many writes, many reads and lone writes a second, of three combined nodes and of etcd.</summary>
internal sealed record Headline(IReadOnlyList<(double Ours, double Etcd)> Rates)
{
    private static readonly Run[] Runs =
        [new(EtcdWorkload.Put, Load.Writers), new(EtcdWorkload.Get, Load.Writers), new(EtcdWorkload.Put, 1)];

    public string English => Markdown(
        CultureInfo.InvariantCulture,
        ["a second", "this store", "etcd", "ratio"],
        [$"writes, {Load.Writers} at once", $"linearizable reads, {Load.Writers} at once", "writes, one at a time"]);

    public string Portuguese => Markdown(
        new NumberFormatInfo { NumberGroupSeparator = ".", NumberDecimalSeparator = "," },
        ["por segundo", "este banco", "etcd", "razão"],
        [$"escritas, {Load.Writers} simultâneas", $"leituras linearizáveis, {Load.Writers} simultâneas", "escritas, uma de cada vez"]);

    /// <summary>Null unless all of them were measured.</summary>
    public static Headline? Of(IReadOnlyList<RunSamples> results)
    {
        double Rate(Run run, string system) => results.FirstOrDefault(one => one.Run == run && one.System == system)?.Median.PerSecond ?? 0;

        var rates = Runs.Select(run => (Ours: Rate(run, "combined"), Etcd: Rate(run, "etcd"))).ToList();
        return rates.All(rate => rate is { Ours: > 0, Etcd: > 0 }) ? new(rates) : null;
    }

    private string Markdown(IFormatProvider format, string[] titles, string[] names) => new Table(
        "headline",
        titles,
        names.Zip(Rates, (name, rate) => new[]
        {
            name, rate.Ours.ToString("#,0", format), rate.Etcd.ToString("#,0", format), (rate.Ours / rate.Etcd).ToString("0.0", format),
        })).ToMarkdown();
}
