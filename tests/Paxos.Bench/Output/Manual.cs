using Paxos.Processes.Plotting;

namespace Paxos.Bench.Output;

/// <summary>
/// Writes results into the manual. Each goes between the comments <c>&lt;!-- NAME --&gt;</c> and <c>&lt;!-- /NAME --&gt;</c>, and the text
/// around them stays. All of them are from one setup, which the manual states once.
/// </summary>
/// <param name="root">The top folder of the sources.</param>
internal sealed class Manual(string root)
{
    private static readonly string[] Pages =
        ["docs/reference/performance.md", "docs/internals/measurements.md", "docs/internals/speed.md", "docs/reference/memory.md"];

    /// <summary>A run of all parts replaces the setup and empties its tables. Single parts must have the setup that is stated.</summary>
    /// <param name="setup">The machine, and the versions of etcd and its client.</param>
    /// <exception cref="NotSupportedException">The other tables are from another setup.</exception>
    public void Begin(IReadOnlyList<string> parts, string setup)
    {
        var statement = $"\n{setup}.\n";
        if (parts.SequenceEqual(Parts.OfManual))
        {
            Replace("setup", statement);
            foreach (var part in parts)
            {
                Replace(part, "\nNot measured.\n");
            }
        }
        else if (!Read(Pages[0]).Contains(statement, StringComparison.Ordinal))
        {
            throw new NotSupportedException(
                $"The manual's figures must have one setup, and {Pages[0]} states another than: {setup}. Run all, or omit --manual.");
        }
    }

    /// <param name="command">How the part was run.</param>
    /// <exception cref="NotSupportedException">A page lacks the comments of a result.</exception>
    public void Write(string part, Report report, string command)
    {
        Replace(part, $"\n{string.Join('\n', report.Tables.Select(table => table.ToMarkdown()))}\n<sub>`{command}`</sub>\n");

        // The manual does not show every picture.
        if (part == "scaling")
        {
            File.WriteAllText(Path.Combine(root, "docs", "figures", $"{part}.svg"), new Plot(report.Panels).Draw());
        }

        if (report.Headline is { } headline)
        {
            Replace("README.md", "headline", $"\n{headline.English}");
            Replace("README.pt-BR.md", "headline", $"\n{headline.Portuguese}");
        }
    }

    private string Read(string page) => File.ReadAllText(Path.Combine(root, page));

    private void Replace(string name, string content) =>
        Replace(Pages.FirstOrDefault(page => Read(page).Contains($"<!-- {name} -->", StringComparison.Ordinal), Pages[0]), name, content);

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
