using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;
using Google.Protobuf;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Failures;

namespace Paxos.Cli.Etcdctl;

/// <summary>Parses a text between double quotes in a line of input. It has Go's escapes, as in etcdctl.</summary>
internal static partial class QuotedText
{
    private const string EscapeLetters = "abfnrtv\\\"";
    private const string EscapedCharacters = "\a\b\f\n\r\t\v\\\"";

    private static readonly SearchValues<char> HexDigits = SearchValues.Create("0123456789abcdefABCDEF");

    /// <param name="text">The text without its quotes.</param>
    /// <exception cref="CommandFailure">An escape is unknown.</exception>
    public static ByteString Parse(string text)
    {
        var bytes = new ArrayBufferWriter<byte>(text.Length + 1);
        for (var position = 0; position < text.Length;)
        {
            var escapeStart = text.IndexOf('\\', position) is >= 0 and var next ? next : text.Length;
            bytes.Write(ByteText.Encode(text[position..escapeStart]).Span);
            position = escapeStart < text.Length ? escapeStart + ParseEscape(text.AsSpan(escapeStart), bytes) : escapeStart;
        }

        return ByteString.CopyFrom(bytes.WrittenSpan);
    }

    /// <summary>Splits a line into words, and removes their quotes.</summary>
    /// <exception cref="CommandFailure">An escape is unknown.</exception>
    public static string[] SplitWords(string line) => [.. Words().Matches(line).Select(match => Unquote(match.Value))];

    private static string Unquote(string word) => word switch
    {
        ['\'', .. var text, '\''] => text,
        ['"', .. var text, '"'] => ByteText.Decode(Parse(text).Span),
        ['\'' or '"', ..] => throw EtcdctlFailure.InvalidInput($"A quote must be closed on the same line, but {word} is unclosed."),
        _ => word,
    };

    // \xff and \377 are bytes. \u00e9 and \U0001f600 are characters, and half of a surrogate pair is not a character.
    private static int ParseEscape(ReadOnlySpan<char> text, ArrayBufferWriter<byte> bytes)
    {
        var kind = text.Length > 1 ? text[1] : ' ';
        if (EscapeLetters.IndexOf(kind) is >= 0 and var letterIndex)
        {
            bytes.Write([(byte)EscapedCharacters[letterIndex]]);
            return 2;
        }

        var (start, end, radix) = kind switch
        {
            'x' => (2, 4, 16u),
            'u' => (2, 6, 16u),
            'U' => (2, 10, 16u),
            >= '0' and <= '7' => (1, 4, 8u),
            _ => (1, 2, 0u),
        };
        if (text.Length >= end && ParseDigits(text[start..end], radix) is { } number)
        {
            if (kind is 'u' or 'U' && Rune.TryCreate(number, out var character))
            {
                bytes.Advance(character.EncodeToUtf8(bytes.GetSpan(4)));
                return end;
            }

            if (kind is not ('u' or 'U') && number <= byte.MaxValue)
            {
                bytes.Write([(byte)number]);
                return end;
            }
        }

        throw EtcdctlFailure.InvalidInput(
            $"'{text[..Math.Min(end, text.Length)]}' is not a valid escape between double quotes. "
            + "A backslash is written \\\\, a byte \\xff or \\377, a character \\u00e9 or \\U0001f600.");
    }

    private static uint? ParseDigits(ReadOnlySpan<char> digits, uint radix) => radix switch
    {
        16 when !digits.ContainsAnyExcept(HexDigits) => Convert.ToUInt32(digits.ToString(), 16),
        8 when !digits.ContainsAnyExceptInRange('0', '7') => Convert.ToUInt32(digits.ToString(), 8),
        _ => null,
    };

    // Quotes keep spaces together, as in a shell.
    [GeneratedRegex("""'[^']*'|"(?:[^"\\]|\\.)*"|\S+""")]
    private static partial Regex Words();
}
