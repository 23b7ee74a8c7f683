using System.Text;

namespace Paxos.Api.Text;

/// <summary>
/// Turns a file's bytes into text, the same in every program. Text is UTF-8, or what the file's first bytes say; bytes that are no
/// text are rejected and never replaced.
/// </summary>
public static class TextFile
{
    private const char ByteOrderMark = '\uFEFF';

    // No text has this character (Unicode, section 23.7), so that it can stand for each byte that means nothing.
    private const char InvalidCharacter = '\uFFFF';

    private const string Advice = "Save the file as UTF-8.";

    /// <summary>Reads a text. Lines end with a line feed in it, however they end in the file.</summary>
    /// <param name="bytes">The whole file.</param>
    /// <param name="text">The text; empty where the bytes are none.</param>
    /// <param name="fault">Why not, and where.</param>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out string text, out TextError fault)
    {
        var encoding = DetectEncoding(bytes);
        text = encoding.GetString(bytes);
        var wrong = text.AsSpan().IndexOfAny(InvalidCharacter, '\0');
        if (wrong >= 0)
        {
            fault = CreateError(encoding, bytes, text.AsSpan(0, wrong));
            text = "";
            return false;
        }

        // A mark stands at the beginning, and before each file of several that were joined.
        text = NormalizeLineEnds(text).TrimStart(ByteOrderMark).Replace($"\n{ByteOrderMark}", "\n", StringComparison.Ordinal);
        fault = default;
        return true;
    }

    // By the mark, or by where the zeros are beside the first character, which is an ASCII one in all that people write for us
    // (YAML 1.2, section 5.2). UTF-8 has no zeros.
    private static Encoding DetectEncoding(ReadOnlySpan<byte> bytes)
    {
        var name = bytes switch
        {
            [0, 0, 0xFE, 0xFF, ..] or [0, 0, 0, not 0, ..] => "utf-32BE",
            [0xFF, 0xFE, 0, 0, ..] or [not 0, 0, 0, 0, ..] => "utf-32",
            [0xFE, 0xFF, ..] or [0, not 0, ..] => "utf-16BE",
            [0xFF, 0xFE, ..] or [not 0, 0, ..] => "utf-16",
            _ => "utf-8",
        };
        return Encoding.GetEncoding(name, EncoderFallback.ExceptionFallback, new DecoderReplacementFallback($"{InvalidCharacter}"));
    }

    private static TextError CreateError(Encoding encoding, ReadOnlySpan<byte> bytes, ReadOnlySpan<char> before)
    {
        var value = bytes[encoding.GetByteCount(before)];
        var lines = NormalizeLineEnds(before.TrimStart(ByteOrderMark).ToString());
        var hint = encoding.WebName == "utf-8" && value != 0 ? " It may have been saved in another code page, such as Windows-1252." : "";
        return new TextError(
            lines.Count(character => character == '\n') + 1,
            lines.Length - lines.LastIndexOf('\n'),
            $"The byte 0x{value:X2} is no {encoding.WebName.ToUpperInvariant()} text. {Advice}{hint}");
    }

    private static string NormalizeLineEnds(string text) =>
        text.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');
}

/// <summary>Why bytes are no text.</summary>
/// <param name="Line">The line of the first byte that is none, from 1.</param>
/// <param name="Column">The character of the line, from 1.</param>
/// <param name="Text">A sentence with the byte, and what to do.</param>
public readonly record struct TextError(int Line, int Column, string Text);
