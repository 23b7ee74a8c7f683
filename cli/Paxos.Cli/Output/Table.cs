namespace Paxos.Cli.Output;

/// <summary>Tables as kubectl prints them: titles in upper case, three spaces between the columns.</summary>
internal static class Table
{
    private const string Gap = "   ";

    /// <summary>Prints a table; empty cells become <c>-</c>.</summary>
    public static void Write(TextWriter output, IReadOnlyList<string> titles, IEnumerable<IReadOnlyList<string>> rows)
    {
        var cells = rows.Select(row => row.Select(cell => cell.Length == 0 ? "-" : cell).ToArray());
        var lines = cells.Prepend([.. titles]).ToArray();
        var widths = titles.Select((_, column) => lines.Max(line => line[column].Length)).ToArray();
        foreach (var line in lines)
        {
            output.WriteLine(string.Join(Gap, line.Select((cell, column) => cell.PadRight(widths[column]))).TrimEnd());
        }
    }

    /// <summary>Prints one name-value pair per line, in two aligned columns.</summary>
    public static void WriteFacts(TextWriter output, IReadOnlyList<(string Name, string Value)> facts)
    {
        var width = facts.Max(fact => fact.Name.Length);
        foreach (var (name, value) in facts)
        {
            output.WriteLine($"{name.PadRight(width)}{Gap}{(value.Length == 0 ? "-" : value)}");
        }
    }
}

/// <summary>Tables as etcdctl prints them: with a frame, centred titles and right-aligned cells.</summary>
internal static class FramedTable
{
    public static void Write(TextWriter output, IReadOnlyList<string> titles, IReadOnlyList<IReadOnlyList<string>> rows)
    {
        var widths = titles.Select((title, column) => rows.Select(row => row[column].Length).Append(title.Length).Max()).ToArray();
        var border = $"+{string.Join('+', widths.Select(width => new string('-', width + 2)))}+";
        output.WriteLine(border);
        WriteRow(output, titles.Select((title, column) => Centre(title, widths[column])));
        output.WriteLine(border);
        foreach (var row in rows)
        {
            WriteRow(output, row.Select((cell, column) => cell.PadLeft(widths[column])));
        }

        output.WriteLine(border);
    }

    private static void WriteRow(TextWriter output, IEnumerable<string> cells) => output.WriteLine($"| {string.Join(" | ", cells)} |");

    private static string Centre(string title, int width) => title.PadLeft(title.Length + ((width - title.Length) / 2)).PadRight(width);
}
