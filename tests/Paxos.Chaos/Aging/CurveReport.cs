using System.Globalization;
using Paxos.Processes;
using Paxos.Processes.Isolation;
using Paxos.Processes.Plotting;

namespace Paxos.Chaos.Aging;

/// <summary>Prints, draws and judges the curves of a run.</summary>
internal sealed class CurveReport(IReadOnlyList<Curve> curves, TimeSpan duration, Progress progress)
{
    private const int Parts = 8;

    private string[] Minutes => [.. Enumerable.Range(1, Parts).Select(part => Text((duration * part / Parts).TotalMinutes))];

    /// <summary>Writes all samples, and a picture of the curves.</summary>
    public void Save(string folder)
    {
        var rows = Enumerable.Range(0, curves[0].Samples.Count).Select(round => curves.Select(curve => Text(curve.Samples[round])));
        var lines = rows.Prepend(curves.Select(curve => curve.Title)).Select(cells => string.Join('\t', cells));
        File.WriteAllLines(Path.Combine(folder, "samples.tsv"), lines);
        File.WriteAllText(Path.Combine(folder, "curves.svg"), new Plot([.. curves.Select(ToPanel)]).Draw());
    }

    public void Judge(Report report)
    {
        if (curves[0].Samples.Count < Parts)
        {
            progress.Result($"The curves need {Parts} rounds at least.");
            return;
        }

        progress.Result($"| until minute | {string.Join(" | ", Minutes)} |");
        foreach (var curve in curves)
        {
            progress.Result($"| {curve.Title} | {string.Join(" | ", Summarize(curve).Select(Text))} |");
        }

        foreach (var curve in curves)
        {
            if (duration < 2 * curve.Settling || Trend.Of(curve.Samples, curve.Summary) is not { } trend)
            {
                progress.Result($"Not judged in less than {2 * curve.Settling.TotalMinutes} minutes: {curve.Title}");
                continue;
            }

            var growth = $"It grew from {Text(trend.Before)} to {Text(trend.Last)} between the last two quarters.";
            report.Check($"levels off: {curve.Title}", trend.IsLevel(curve.Noise) ? null : growth);
        }
    }

    private static IReadOnlyList<double> Summarize(Curve curve) => Trend.Summarize(curve.Samples, Parts, curve.Summary);

    private static string Text(double value) => value.ToString("0.##", CultureInfo.InvariantCulture);

    private Panel ToPanel(Curve curve) => new(
        $"{curve.Title}, by minutes",
        [("measured", [.. Summarize(curve).Select((value, part) => ((double)part, value))])],
        Minutes);
}
