using System.Globalization;
using Paxos.Bench.Rounds;

namespace Paxos.Bench.Output;

/// <summary>The README's figures: the rates of three combined nodes and of etcd under some usual loads, with TLS and users.</summary>
/// <param name="Etcd">Its name and version.</param>
internal sealed record Headline(string Etcd, IReadOnlyList<(double Ours, double Etcd)> Rates)
{
    private static readonly (string Load, string English, string Portuguese)[] Rows =
    [
        ("update", "Kubernetes' updates of 2 KiB, with watchers", "atualizações de 2 KiB do Kubernetes, com watchers"),
        ("put", "writes, 256 at once", "escritas, 256 simultâneas"),
        ("get", "linearizable reads, 256 at once", "leituras linearizáveis, 256 simultâneas"),
        ("lone", "writes, one at a time", "escritas, uma de cada vez"),
    ];

    public static IEnumerable<string> Loads => Rows.Select(row => row.Load);

    public string English =>
        Markdown(CultureInfo.InvariantCulture, ["a second", "this store", Etcd, "ratio"], Rows.Select(row => row.English));

    public string Portuguese => Markdown(
        new NumberFormatInfo { NumberGroupSeparator = ".", NumberDecimalSeparator = "," },
        ["por segundo", "este banco", Etcd, "razão"],
        Rows.Select(row => row.Portuguese));

    /// <summary>Null unless all of them were measured.</summary>
    public static Headline? Of(string etcd, IReadOnlyList<LoadSamples> results)
    {
        double Rate(string load, string system) =>
            results.FirstOrDefault(one => one.Load.Name == load && one.System == system)?.Median.PerSecond ?? 0;

        var rates = Rows.Select(row => (Ours: Rate(row.Load, "combined"), Etcd: Rate(row.Load, "etcd"))).ToList();
        return rates.All(rate => rate is { Ours: > 0, Etcd: > 0 }) ? new(etcd, rates) : null;
    }

    private string Markdown(IFormatProvider format, string[] titles, IEnumerable<string> names) => new Table(
        titles,
        names.Zip(Rates, (name, rate) => new[]
        {
            name, rate.Ours.ToString("#,0", format), rate.Etcd.ToString("#,0", format), (rate.Ours / rate.Etcd).ToString("0.0", format),
        })).ToMarkdown();
}
