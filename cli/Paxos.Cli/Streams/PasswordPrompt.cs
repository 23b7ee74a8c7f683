using System.Text.Unicode;
using Paxos.Administration.Failures;
using Paxos.Api.Text;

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

            // In UTF-16 the byte that ends a line may be half of a character, which would cut the password short.
            if (line.Length == LineBytesMax || !Utf8.IsValid(line.Span) || !TextFile.TryRead(line.Span, out var text, out _))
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
        while (length < line.Length && !line.AsSpan(0, length).EndsWith("\n"u8)
            && await input.ReadAsync(line.AsMemory(length, 1), cancellationToken) == 1)
        {
            length++;
        }

        return line.AsMemory(0, length);
    }
}
