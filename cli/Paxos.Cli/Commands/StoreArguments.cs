using System.CommandLine;
using Google.Protobuf;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;

namespace Paxos.Cli.Commands;

/// <summary>Keys on the command line, and ranges of keys.</summary>
internal static class StoreKey
{
    /// <summary>The longest key in bytes, as in client.proto.</summary>
    public const int BytesMax = 4096;

    /// <summary>The range end that means "no upper bound", as in etcd.</summary>
    public static readonly ByteString NoEnd = ByteString.CopyFrom(0);

    /// <summary>The smallest possible key.</summary>
    public static readonly ByteString Smallest = ByteString.CopyFrom(0);

    public static Option<string?> Option(string description, bool required = false) => new("--key")
    {
        Description = description,
        HelpName = "K",
        Required = required,
    };

    /// <exception cref="CommandFailure">Usage: the key is empty or too long.</exception>
    public static ByteString Encode(string key)
    {
        var bytes = ByteText.Encode(key);
        return bytes.Length is >= 1 and <= BytesMax
            ? bytes
            : throw CommandFailure.Usage($"A key must have 1 to {BytesMax} bytes. It has {bytes.Length}.");
    }

    /// <summary>The end of the range of all keys with a prefix.</summary>
    public static ByteString EndOfPrefix(ByteString prefix) =>
        prefix.Span.TrimEnd(byte.MaxValue) is [.. var start, var last] ? ByteString.CopyFrom([.. start, (byte)(last + 1)]) : NoEnd;

    /// <summary>The next possible key.</summary>
    public static ByteString After(ByteString key) => ByteString.CopyFrom([.. key.Span, 0]);
}

/// <summary>Values from the command line or from standard input.</summary>
internal static class StoreValue
{
    /// <summary>The longest value, 1.5 MiB, as in client.proto.</summary>
    public const int BytesMax = 1_572_864;

    public static Argument<string> Argument() => new("VALUE")
    {
        Description = "The value, at most 1.5 MiB. '-' reads it from standard input, byte for byte.",
    };

    /// <summary>Returns the bytes of an argument; <c>-</c> reads them from standard input.</summary>
    /// <exception cref="CommandFailure">Usage: the value is too long.</exception>
    public static async Task<ByteString> LoadAsync(string value, Stream input, CancellationToken cancellationToken)
    {
        if (value != "-")
        {
            var bytes = ByteText.Encode(value);
            return bytes.Length <= BytesMax ? bytes : throw TooLong($"has {bytes.Length}");
        }

        var buffer = new byte[BytesMax + 1];
        var length = await input.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancellationToken);
        return length <= BytesMax ? ByteString.CopyFrom(buffer, 0, length) : throw TooLong("has more");
    }

    private static CommandFailure TooLong(string actualSize) =>
        CommandFailure.Usage(
            $"A value must have at most {BytesMax} bytes (1.5 MiB). It {actualSize}. Nothing was sent.");
}
