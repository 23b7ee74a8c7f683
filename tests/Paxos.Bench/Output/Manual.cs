namespace Paxos.Bench.Output;

/// <summary>
/// Writes results into the manual. Each goes between the comments <c>&lt;!-- NAME --&gt;</c> and <c>&lt;!-- /NAME --&gt;</c>, and the text
/// around them stays.
/// </summary>
/// <param name="root">The top folder of the sources.</param>
internal sealed class Manual(string root)
{
    private static readonly string[] Pages =
        ["docs/reference/performance.md", "docs/internals/measurements.md", "docs/internals/speed.md", "docs/reference/memory.md"];

    /// <param name="method">How the part was run, and on what.</param>
    /// <exception cref="NotSupportedException">A page lacks the comments of a result.</exception>
    public void Write(string part, Report report, string method)
    {
        foreach (var section in report.Tables.GroupBy(table => table.Section, table => table.ToMarkdown()))
        {
            var page = Pages.FirstOrDefault(one => Read(one).Contains($"<!-- {section.Key} -->", StringComparison.Ordinal), Pages[0]);
            Replace(page, section.Key, $"\n{string.Join('\n', section)}\n<sub>{method}</sub>\n");
        }

        // The manual does not show every picture.
        var picture = Path.Combine(root, "docs", "figures", $"{part}.svg");
        if (part == "scaling")
        {
            File.WriteAllText(picture, new Plot(report.Panels).Draw());
        }

        if (report.Headline is { } headline)
        {
            Replace("README.md", "headline", $"\n{headline.English}");
            Replace("README.pt-BR.md", "headline", $"\n{headline.Portuguese}");
        }
    }

    private string Read(string page) => File.ReadAllText(Path.Combine(root, page));

    private void Replace(string page, string name, string content)
    {
        var path = Path.Combine(root, page);
        var opening = $"<!-- {name} -->";
        var closing = $"<!-- /{name} -->";
        var text = Read(page);
        var begin = text.IndexOf(opening, StringComparison.Ordinal);
        var end = text.IndexOf(closing, StringComparison.Ordinal);
        if (begin < 0 || end < begin)
        {
            throw new NotSupportedException($"{page} has no place for '{name}'. Put {opening} and {closing} where it belongs.");
        }

        File.WriteAllText(path, text[..(begin + opening.Length)] + content + text[end..]);
    }
}
