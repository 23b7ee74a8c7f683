using Paxos.Api.Text;

namespace Paxos.Backup.Storage;

/// <summary>Reads the small files with keys, credentials and certificates. Errors never include their content.</summary>
internal static class SecretText
{
    // A system's bundle of CAs has about 200 KiB.
    private const int BytesMax = 2 << 20;

    /// <exception cref="BackupException">The file cannot be read.</exception>
    public static string Read(string path)
    {
        try
        {
            // A pipe or a device reports no length.
            using var file = File.OpenRead(path);
            var bytes = new byte[(file is { CanSeek: true, Length: > 0 and < BytesMax } ? file.Length : BytesMax) + 1];
            var length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            if (length == bytes.Length)
            {
                throw new BackupException($"{path} must be a text file of at most {BytesMax >> 20} MiB. Check the path.");
            }

            return TextFile.TryRead(bytes.AsSpan(0, length), out var text, out var fault)
                ? text
                : throw new BackupException($"{path}, {fault}");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BackupException(
                $"{path} cannot be read: {failure.Message.TrimEnd('.')}. Correct the path, or let this program's user read it.", failure);
        }
    }

    /// <summary>The non-empty lines with their line numbers, after comments are removed.</summary>
    /// <exception cref="BackupException">The file cannot be read.</exception>
    public static List<(int Number, string Text)> ReadLines(string path) =>
    [
        .. Read(path).Split('\n').Select((line, index) => (Number: index + 1, Text: line.Split('#')[0].Trim()))
            .Where(line => line.Text.Length > 0),
    ];
}
