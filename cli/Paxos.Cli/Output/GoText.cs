using System.Globalization;
using System.Text;
using Paxos.Administration.Reporting;

namespace Paxos.Cli.Output;

/// <summary>Formats values as Go and etcdctl do.</summary>
internal static class GoText
{
    private const double BytesPerUnit = 1_000;
    private static readonly string[] SizeUnits = ["B", "kB", "MB", "GB", "TB"];

    /// <summary>Bytes in double quotes, with Go's escapes for unprintable ones.</summary>
    public static string Quote(ReadOnlySpan<byte> bytes) => $"\"{PrintableText.Escape(bytes, Escape)}\"";

    public static string Boolean(bool value) => value ? "true" : "false";

    /// <summary>A size with at most one decimal: <c>20 kB</c>, <c>1.2 MB</c>.</summary>
    public static string Size(long bytes)
    {
        double size = bytes;
        var unit = 0;
        while (size >= BytesPerUnit && unit < SizeUnits.Length - 1)
        {
            size /= BytesPerUnit;
            unit++;
        }

        var numberFormat = unit > 0 && size < 10 ? "0.0" : "0";
        return $"{size.ToString(numberFormat, CultureInfo.InvariantCulture)} {SizeUnits[unit]}";
    }

    /// <summary>A duration in its largest unit: <c>1.357156ms</c>.</summary>
    public static string Duration(TimeSpan time) => time switch
    {
        { TotalMilliseconds: < 1 } => $"{time.TotalMicroseconds:0.###}µs",
        { TotalSeconds: < 1 } => $"{time.TotalMilliseconds:0.######}ms",
        _ => $"{time.TotalSeconds:0.#########}s",
    };

    private static string Escape(Rune rune) => rune.Value switch
    {
        '"' => "\\\"",
        '\\' => "\\\\",
        '\a' => "\\a",
        '\b' => "\\b",
        '\f' => "\\f",
        '\n' => "\\n",
        '\r' => "\\r",
        '\t' => "\\t",
        '\v' => "\\v",
        _ when IsPrintable(rune) => rune.ToString(),
        _ => PrintableText.EscapeCharacter(rune),
    };

    // As in Go, U+0020 is the only space character that counts as printable.
    private static bool IsPrintable(Rune rune) => rune.Value == ' '
        || Rune.GetUnicodeCategory(rune) is not (UnicodeCategory.SpaceSeparator or UnicodeCategory.LineSeparator
            or UnicodeCategory.ParagraphSeparator or UnicodeCategory.Control or UnicodeCategory.Format
            or UnicodeCategory.Surrogate or UnicodeCategory.PrivateUse or UnicodeCategory.OtherNotAssigned);
}
