namespace Paxos.Testing;

/// <summary>Pages of the reference that begin with a text written by hand, and go on with lists and tables made from the code.</summary>
public static class GeneratedPage
{
    private const string Mark =
        "<!-- From here on the page is generated from the code. To write it anew, run the tests with UPDATE_GOLDEN=1. -->\n";

    /// <summary>Asserts that a page of <c>docs/reference</c> ends with this text.</summary>
    public static void Check(string name, string generated)
    {
        var introduction = File.ReadAllText(Path.Combine(Repository.Root, "docs", "reference", name)).Split(Mark)[0];
        Golden.Check($"../docs/reference/{name}", introduction + Mark + generated);
    }

    public static string Table(string[] titles, IEnumerable<string[]> rows) =>
        $"\n{Line(titles)}|{string.Concat(titles.Select(_ => "---|"))}\n{string.Concat(rows.Select(Line))}";

    /// <summary>A list after an empty line; nothing without items.</summary>
    public static string List(IEnumerable<string> items) =>
        string.Concat(items.Select((item, index) => $"{(index == 0 ? "\n" : "")}- {item}\n"));

    /// <summary>The text as code; nothing for none.</summary>
    public static string Code(string? text) => string.IsNullOrEmpty(text) ? "" : $"`{text}`";

    private static string Line(string[] cells) =>
        $"| {string.Join(" | ", cells.Select(cell => cell.Replace("|", "\\|", StringComparison.Ordinal).ReplaceLineEndings(" ")))} |\n";
}
