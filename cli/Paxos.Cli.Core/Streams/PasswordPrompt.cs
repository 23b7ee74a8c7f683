using Paxos.Api.Text;
using Paxos.Cli.Failures;

namespace Paxos.Cli.Streams;

/// <summary>Reads passwords from standard input; at a terminal with a prompt and without echo.</summary>
internal static class PasswordPrompt
{
    private const int LineBytesMax = 4096;

    /// <param name="alternative">How else the password can be given.</param>
    /// <exception cref="CommandFailure">Usage: the line is missing, empty, too long or not text.</exception>
    public static async Task<string> ReadAsync(
        CommandEnvironment environment, string prompt, string alternative, CancellationToken cancellationToken)
    {
        var restoreEcho = environment.HideInput();
        try
        {
            await environment.Error.WriteAsync(restoreEcho is null ? "" : prompt);
            var line = await ReadLineAsync(environment.Input, cancellationToken);
            if (line.Length == LineBytesMax || !TextFile.TryRead(line.Span, out var text, out _))
            {
                throw CommandFailure.Usage($"A password must be a line of UTF-8 text below {LineBytesMax} bytes. Check standard input.");
            }

            if (text.TrimEnd('\n') is { Length: > 0 } password)
            {
                return password;
            }

            throw CommandFailure.Usage($"empty password; give it as a line on standard input, or {alternative}");
        }
        finally
        {
            restoreEcho?.Invoke();
            await environment.Error.WriteAsync(restoreEcho is null ? "" : "\n");
        }
    }

    // One byte at a time, because what follows the line belongs to the command: a value, a transaction or another password.
    private static async Task<ReadOnlyMemory<byte>> ReadLineAsync(Stream input, CancellationToken cancellationToken)
    {
        var line = new byte[LineBytesMax];
        var length = 0;
        while (length < line.Length && !EndsWithNewline(line.AsSpan(0, length))
            && await input.ReadAsync(line.AsMemory(length, 1), cancellationToken) == 1)
        {
            length++;
        }

        return line.AsMemory(0, length);
    }

    // The first two cases detect UTF-16 (little-endian, then big-endian) by its byte order mark or a zero byte.
    private static bool EndsWithNewline(ReadOnlySpan<byte> line) => line switch
    {
        [0xFF, 0xFE, ..] or [not 0, 0, ..] => line.Length % 2 == 0 && line.EndsWith("\n\0"u8),
        [0xFE, 0xFF, ..] or [0, not 0, ..] => line.Length % 2 == 0 && line.EndsWith("\0\n"u8),
        _ => line.EndsWith("\n"u8),
    };
}
