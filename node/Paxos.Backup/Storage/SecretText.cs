using Amazon.Runtime;
using Paxos.Api.Text;

namespace Paxos.Backup.Storage;

/// <summary>Reads the small files with keys and credentials. No message quotes them.</summary>
public static class SecretText
{
    private const int BytesMax = 64 << 10;
    private const string KeyId = "AWS_ACCESS_KEY_ID";
    private const string Secret = "AWS_SECRET_ACCESS_KEY";
    private const string Token = "AWS_SESSION_TOKEN";

    /// <summary>The lines that are neither empty nor comments, with their numbers.</summary>
    /// <exception cref="BackupException">The file cannot be read.</exception>
    public static List<(int Number, string Text)> ReadLines(string path)
    {
        try
        {
            using var file = File.OpenRead(path);
            var bytes = new byte[BytesMax + 1];
            var length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            return length <= BytesMax && TextFile.TryRead(bytes.AsSpan(0, length), out var text, out _)
                ? [.. text.Split('\n').Select((line, index) => (index + 1, line.Trim())).Where(line => line.Item2 is [not '#', ..])]
                : throw new BackupException($"{path} must be a text of at most {BytesMax >> 10} KiB. Give the file with the secret.");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BackupException($"{path} cannot be read: {failure.Message.TrimEnd('.')}. Correct the path or its rights.", failure);
        }
    }

    /// <summary>S3's credentials; null if there is no path, and the environment has none.</summary>
    /// <param name="path">A file of lines <c>NAME=VALUE</c>, or a folder with a file for each name, as Kubernetes mounts a Secret.</param>
    /// <exception cref="BackupException">It cannot be read, or lacks a name.</exception>
    public static AWSCredentials? ReadCredentials(string? path, Func<string, string?> readVariable)
    {
        var find = path is null ? readVariable : Directory.Exists(path) ? name => ReadValue(Path.Combine(path, name)) : ReadPairs(path);
        return (find(KeyId), find(Secret), find(Token)) switch
        {
            ({ Length: > 0 } id, { Length: > 0 } secret, { Length: > 0 } token) => new SessionAWSCredentials(id, secret, token),
            ({ Length: > 0 } id, { Length: > 0 } secret, _) => new BasicAWSCredentials(id, secret),
            _ => path is null ? null : throw new BackupException($"{path} must have {KeyId} and {Secret}, each once. Correct it."),
        };
    }

    private static string? ReadValue(string path) => File.Exists(path) && ReadLines(path) is [var line] ? line.Text : null;

    // This takes a shell's file of variables, and AWS's own file if it has one profile.
    private static Func<string, string?> ReadPairs(string path)
    {
        var pairs = ReadLines(path).Select(line => line.Text.Split('=', 2, StringSplitOptions.TrimEntries)).Where(pair => pair.Length == 2)
            .ToLookup(pair => pair[0].Split(' ')[^1], pair => pair[1].Trim('"', '\''), StringComparer.OrdinalIgnoreCase);
        return name => pairs[name].ToList() is [var only] ? only : null;
    }
}
