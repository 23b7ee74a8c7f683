using System.Text.Unicode;

namespace Paxos.Api.Text;

/// <summary>Decodes a text file: UTF-8, or what its byte order mark names. Invalid bytes are rejected, never replaced.</summary>
public static class TextFile
{
    /// <summary>Decodes the bytes, and normalises line endings to line feeds.</summary>
    /// <param name="bytes">The whole file.</param>
    /// <param name="text">The text; empty on failure.</param>
    /// <param name="fault">The position of a failure.</param>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out string text, out TextError fault)
    {
        using var reader = new StreamReader(new MemoryStream(bytes.ToArray()));

        // ReplaceLineEndings would also change form feeds and Unicode's separators, which a password may have. Files that were
        // concatenated have a byte order mark each.
        var decoded = reader.ReadToEnd().Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n')
            .TrimStart('\uFEFF').Replace("\n\uFEFF", "\n", StringComparison.Ordinal);

        // After a mark of UTF-16 or UTF-32 the reader cannot be made to throw, so its replacement character is what shows invalid bytes.
        // Zeros are binary data, or UTF-16 without its mark.
        var invalid = decoded.AsSpan().IndexOfAny(Utf8.IsValid(bytes) ? "\0" : "\0\uFFFD");
        var before = decoded.AsSpan(0, Math.Max(0, invalid));
        text = invalid < 0 ? decoded : "";
        fault = invalid < 0 ? default : new TextError(before.Count('\n') + 1, invalid - before.LastIndexOf('\n'));
        return invalid < 0;
    }
}

/// <summary>Where a file cannot be decoded. It does not show the bytes, which may be a secret's.</summary>
/// <param name="Line">The line of the first invalid byte, from 1.</param>
/// <param name="Column">The character of the line, from 1.</param>
public readonly record struct TextError(int Line, int Column)
{
    /// <summary>The cause, and what to do.</summary>
    public const string Text =
        "This is not UTF-8 text. It may be binary, Windows-1252, or UTF-16 without a byte order mark. Save the file as UTF-8.";

    /// <summary>The position and <see cref="Text"/>.</summary>
    public override string ToString() => $"line {Line}, column {Column}: {Text}";
}
