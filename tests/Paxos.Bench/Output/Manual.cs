using System.Globalization;

namespace Paxos.Bench.Output;

/// <summary>
/// Writes results into the manual. Each goes between the comments <c>&lt;!-- NAME --&gt;</c> and <c>&lt;!-- /NAME --&gt;</c>, and the text
/// around them stays.
/// </summary>
/// <param name="root">The top folder of the sources.</param>
internal sealed class Manual(string root)
{
    private static readonly NumberFormatInfo Portuguese = new() { NumberGroupSeparator = ".", NumberDecimalSeparator = "," };

    /// <param name="method">How the part was run, and on what.</param>
    /// <exception cref="NotSupportedException">A page lacks the comments of a result.</exception>
    public void Write(string part, Report report, string method)
    {
        foreach (var section in report.Tables.GroupBy(table => table.Section, table => table.ToMarkdown()))
        {
            Replace("docs/performance.md", section.Key, $"\n{string.Join('\n', section)}\n<sub>{method}</sub>\n");
        }

        if (report.Panels.Count > 0)
        {
            File.WriteAllText(Path.Combine(root, "docs", "figures", $"{part}.svg"), new Plot(report.Panels).Draw());
        }

        if (report.Headline is { } headline)
        {
            var (writes, reads) = (Thousands(headline.WritesPerSecond), Thousands(headline.ReadsPerSecond));
            var seconds = Math.Ceiling(headline.FailoverSeconds * 10) / 10;
            Replace("README.md", "headline", Table.Text(
                $"{writes:#,0} writes and {reads:#,0} linearizable reads a second; writes resume after {seconds:0.0} s"));
            Replace("README.pt-BR.md", "headline", string.Create(
                Portuguese, $"{writes:#,0} escritas e {reads:#,0} leituras linearizáveis por segundo; retomada em {seconds:0.0} s"));
        }
    }

    private static double Thousands(double rate) => Math.Floor(rate / 1_000) * 1_000;

    private void Replace(string page, string name, string content)
    {
        var (path, opening, closing) = (Path.Combine(root, page), $"<!-- {name} -->", $"<!-- /{name} -->");
        var text = File.ReadAllText(path);
        var (begin, end) = (text.IndexOf(opening, StringComparison.Ordinal), text.IndexOf(closing, StringComparison.Ordinal));
        if (begin < 0 || end < begin)
        {
            throw new NotSupportedException($"{page} has no place for '{name}'. Put {opening} and {closing} where it belongs.");
        }

        File.WriteAllText(path, text[..(begin + opening.Length)] + content + text[end..]);
    }
}
