using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Unicode;

namespace Paxos.Administration.Reporting;

/// <summary>
/// Puts any bytes on one line that cannot control a terminal. Printable UTF-8 stays as it is. Anything else is quoted as bash's
/// <c>$'…'</c>, which can be pasted back; printable text that begins with <c>$'</c> is quoted too, so that the two cannot be confused.
/// </summary>
public static class PrintableText
{
    /// <summary>The bytes as text; null if they are not UTF-8.</summary>
    public static string? DecodeUtf8(ReadOnlySpan<byte> bytes) => Utf8.IsValid(bytes) ? Encoding.UTF8.GetString(bytes) : null;

    public static string FromText(string text) => FromBytes(Encoding.UTF8.GetBytes(text));

    public static string FromBytes(ReadOnlySpan<byte> bytes)
    {
        var text = DecodeUtf8(bytes);
        return text is not null && !text.StartsWith("$'", StringComparison.Ordinal)
            && text.EnumerateRunes().All(IsPrintable)
            ? text
            : $"$'{Escape(bytes, EscapeForShell)}'";
    }

    /// <summary>Escapes bytes: characters by <paramref name="escape"/>, and bytes that are not UTF-8 as <c>\xff</c>.</summary>
    public static string Escape(ReadOnlySpan<byte> bytes, Func<Rune, string> escape)
    {
        var text = new StringBuilder(bytes.Length);
        while (!bytes.IsEmpty)
        {
            var isCharacter = Rune.DecodeFromUtf8(bytes, out var rune, out var length) == OperationStatus.Done;
            text.Append(isCharacter ? escape(rune) : EscapeBytes(bytes[..length]));
            bytes = bytes[length..];
        }

        return text.ToString();
    }

    /// <summary>Each byte as a number, such as <c>\xff</c>.</summary>
    public static string EscapeBytes(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder(bytes.Length * 4);
        foreach (var value in bytes)
        {
            text.Append(CultureInfo.InvariantCulture, $"\\x{value:x2}");
        }

        return text.ToString();
    }

    /// <summary>A character as a number, such as <c>\x1b</c> or <c>\u202e</c>.</summary>
    public static string EscapeCharacter(Rune rune) => rune.Value switch
    {
        < 0x80 => $"\\x{rune.Value:x2}",
        < 0x10000 => $"\\u{rune.Value:x4}",
        _ => $"\\U{rune.Value:x8}",
    };

    /// <summary>Whether a terminal displays the character, rather than interpreting it as a control code.</summary>
    /// <remarks>The zero-width joiner and non-joiner count as printable; bidirectional overrides do not.</remarks>
    public static bool IsPrintable(Rune rune) => Rune.GetUnicodeCategory(rune) switch
    {
        UnicodeCategory.Control or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator => false,
        UnicodeCategory.Format => rune.Value is 0x200C or 0x200D,
        _ => true,
    };

    private static string EscapeForShell(Rune rune) => rune.Value switch
    {
        '\n' => "\\n",
        '\r' => "\\r",
        '\t' => "\\t",
        '\\' => "\\\\",
        '\'' => "\\'",
        _ when IsPrintable(rune) => rune.ToString(),
        _ => EscapeCharacter(rune),
    };
}
