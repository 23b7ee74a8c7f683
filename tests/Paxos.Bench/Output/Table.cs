using System.Globalization;

namespace Paxos.Bench.Output;

/// <summary>A table of results.</summary>
/// <param name="Note">A sentence below it; empty for none.</param>
internal sealed record Table(IReadOnlyList<string> Titles, IEnumerable<string[]> Rows, string Note = "")
{
    public static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    public string ToMarkdown() =>
        $"{Line(Titles)}|{string.Concat(Titles.Select(_ => "---|"))}\n{string.Concat(Rows.Select(Line))}"
        + (Note.Length > 0 ? $"\n{Note}\n" : "");

    private static string Line(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |\n";
}
