using System.Text;
using Paxos.Administration.Failures;
using Paxos.Api.Files;
using Paxos.Api.Text;

namespace Paxos.Administration.Security;

/// <summary>The text of a certificate, key or password, and where it came from.</summary>
/// <param name="source">What messages call it, such as <c>--cert 'alice.crt'</c>.</param>
public sealed class SecretFile(string source, string text)
{
    // About four times the size of a system's CA bundle.
    private const int BytesMax = 1 << 20;
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private Func<SecretFile>? readAgain;

    public string Text => text;

    /// <param name="purpose">The option that names the file, or what the file is.</param>
    /// <exception cref="CommandFailure">Usage: the file cannot be read, or is not text.</exception>
    public static SecretFile Read(string purpose, string path)
    {
        if (path.Contains("-----BEGIN", StringComparison.Ordinal))
        {
            throw CommandFailure.Usage($"{purpose} must be the name of a file. It is PEM text; save that in a file.");
        }

        var source = $"{purpose} '{path}'";
        try
        {
            using var file = File.OpenRead(path);
            var bytes = new byte[(file is { CanSeek: true, Length: > 0 and < BytesMax } ? file.Length : BytesMax) + 1];
            var length = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            if (length > BytesMax)
            {
                throw CommandFailure.Usage($"{source} must be text of at most 1 MiB. Check the path.");
            }

            // A pipe, such as from the shell's <(…), can be read only once.
            return TextFile.TryRead(bytes.AsSpan(0, length), out var text, out var fault)
                ? new(source, text) { readAgain = file.CanSeek ? () => Read(purpose, path) : null }
                : throw CommandFailure.Usage($"{source}, {fault} Convert a DER or PKCS #12 file to PEM first.");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Usage($"{source} cannot be read: {FileErrorText.FromException(exception)}");
        }
    }

    /// <summary>Creates a folder that only its owner can enter; an existing one stays as it is.</summary>
    public static void CreateFolder(string path) => _ = OperatingSystem.IsWindows()
        ? Directory.CreateDirectory(path)
        : Directory.CreateDirectory(path, OwnerOnly | UnixFileMode.UserExecute);

    /// <summary>Writes all files before it replaces the first, so that a full disk never separates a key from its certificate.</summary>
    /// <remarks>New files are owner-only. A replaced file keeps its mode, which may grant read access to the node's Unix group.</remarks>
    public static void WriteAll(params IReadOnlyList<(string Path, string Text)> files)
    {
        var suffix = $".{Environment.ProcessId}.unfinished";
        try
        {
            foreach (var (path, text) in files)
            {
                CreateFolder(Path.GetDirectoryName(Path.GetFullPath(path))!);
                var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
                if (!OperatingSystem.IsWindows())
                {
                    options.UnixCreateMode = File.Exists(path) ? File.GetUnixFileMode(path) : OwnerOnly;
                }

                using var file = new FileStream(path + suffix, options);
                file.Write(Encoding.UTF8.GetBytes(text));
                file.Sync();
            }

            foreach (var (path, _) in files)
            {
                File.Move(path + suffix, path, overwrite: true);
            }

            files.Select(file => file.Path).DistinctBy(Path.GetDirectoryName).ToList().ForEach(DiskSync.SyncName);
        }
        finally
        {
            foreach (var temporaryPath in files.Select(file => file.Path + suffix).Where(File.Exists))
            {
                File.Delete(temporaryPath);
            }
        }
    }

    /// <inheritdoc cref="Read" path="/exception"/>
    public SecretFile ReadAgain() => readAgain?.Invoke() ?? this;

    public override string ToString() => source;
}
