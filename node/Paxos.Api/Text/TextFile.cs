using System.Text;

namespace Paxos.Api.Text;

/// <summary>
/// Decodes a text file. The encoding is UTF-8 unless the first bytes indicate another. Invalid bytes are rejected, never replaced.
/// </summary>
public static class TextFile
{
    private const char ByteOrderMark = '\uFEFF';

    // A noncharacter (Unicode, section 23.7), so it can mark bytes that cannot be decoded.
    private const char InvalidCharacter = '\uFFFF';

    private const string Advice = "Save the file as UTF-8.";

    /// <summary>Decodes the bytes, and normalises line endings to line feeds.</summary>
    /// <param name="bytes">The whole file.</param>
    /// <param name="text">The text; empty on failure.</param>
    /// <param name="fault">The cause and position of a failure.</param>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out string text, out TextError fault)
    {
        var encoding = DetectEncoding(bytes);
        text = encoding.GetString(bytes);
        var invalidIndex = text.AsSpan().IndexOfAny(InvalidCharacter, '\0');
        if (invalidIndex >= 0)
        {
            fault = CreateError(encoding, bytes, text.AsSpan(0, invalidIndex));
            text = "";
            return false;
        }

        // A byte order mark may be at the start, and before each of several concatenated files.
        text = NormalizeLineEnds(text).TrimStart(ByteOrderMark).Replace($"\n{ByteOrderMark}", "\n", StringComparison.Ordinal);
        fault = default;
        return true;
    }

    // Detects the encoding by the byte order mark, or by the zero bytes around the first character, which is ASCII in every supported file
    // (YAML 1.2, section 5.2). UTF-8 has no zero bytes.
    private static Encoding DetectEncoding(ReadOnlySpan<byte> bytes)
    {
        var name = bytes switch
        {
            [0, 0, 0xFE, 0xFF, ..] => "utf-32BE",
            [0, 0, 0, not 0, ..] => "utf-32BE",
            [0xFF, 0xFE, 0, 0, ..] => "utf-32",
            [not 0, 0, 0, 0, ..] => "utf-32",
            [0xFE, 0xFF, ..] => "utf-16BE",
            [0, not 0, ..] => "utf-16BE",
            [0xFF, 0xFE, ..] => "utf-16",
            [not 0, 0, ..] => "utf-16",
            _ => "utf-8",
        };
        return Encoding.GetEncoding(name, EncoderFallback.ExceptionFallback, new DecoderReplacementFallback($"{InvalidCharacter}"));
    }

    private static TextError CreateError(Encoding encoding, ReadOnlySpan<byte> bytes, ReadOnlySpan<char> validPrefix)
    {
        var badByte = bytes[encoding.GetByteCount(validPrefix)];
        var lines = NormalizeLineEnds(validPrefix.TrimStart(ByteOrderMark).ToString());
        var hint = encoding.WebName == "utf-8" && badByte != 0 ? " It may have been saved in another code page, such as Windows-1252." : "";
        return new TextError(
            lines.Count(character => character == '\n') + 1,
            lines.Length - lines.LastIndexOf('\n'),
            $"The byte 0x{badByte:X2} is not valid {encoding.WebName.ToUpperInvariant()} text. {Advice}{hint}");
    }

    private static string NormalizeLineEnds(string text) =>
        text.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');
}

/// <summary>Why a file cannot be decoded.</summary>
/// <param name="Line">The line of the first invalid byte, from 1.</param>
/// <param name="Column">The character of the line, from 1.</param>
/// <param name="Text">A sentence with the byte, and what to do.</param>
public readonly record struct TextError(int Line, int Column, string Text);
