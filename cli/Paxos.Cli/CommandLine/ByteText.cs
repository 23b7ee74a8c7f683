using System.Buffers;
using System.Text;
using Google.Protobuf;

namespace Paxos.Cli.CommandLine;

/// <summary>
/// Converts any bytes to a string and back. Keys and values are bytes, but the parser of command lines takes strings: a byte that is not
/// part of valid UTF-8 becomes one of the surrogates U+DC80 to U+DCFF, which occur in no valid text (as in Python, PEP 383).
/// </summary>
internal static class ByteText
{
    private const char SurrogateBase = '\uDC00';

    public static string Decode(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder(bytes.Length);
        while (!bytes.IsEmpty)
        {
            if (Rune.DecodeFromUtf8(bytes, out var rune, out var length) == OperationStatus.Done)
            {
                text.Append(rune.ToString());
            }
            else
            {
                foreach (var invalidByte in bytes[..length])
                {
                    text.Append((char)(SurrogateBase + invalidByte));
                }
            }

            bytes = bytes[length..];
        }

        return text.ToString();
    }

    public static ByteString Encode(string text)
    {
        if (IsText(text))
        {
            return ByteString.CopyFromUtf8(text);
        }

        var bytes = new ArrayBufferWriter<byte>(text.Length * 2);
        var rest = text.AsSpan();
        while (!rest.IsEmpty)
        {
            if (Rune.DecodeFromUtf16(rest, out var rune, out var length) == OperationStatus.Done)
            {
                bytes.Advance(rune.EncodeToUtf8(bytes.GetSpan(4)));
            }
            else
            {
                bytes.Write([(byte)(rest[0] - SurrogateBase)]);
            }

            rest = rest[length..];
        }

        return ByteString.CopyFrom(bytes.WrittenSpan);
    }

    /// <summary>Whether the string is valid text, without bytes that had to be replaced.</summary>
    public static bool IsText(string text)
    {
        var rest = text.AsSpan();
        while (rest.IndexOfAnyInRange('\uD800', '\uDFFF') is >= 0 and var next)
        {
            rest = rest[next..];
            if (Rune.DecodeFromUtf16(rest, out _, out var length) != OperationStatus.Done)
            {
                return false;
            }

            rest = rest[length..];
        }

        return true;
    }
}
