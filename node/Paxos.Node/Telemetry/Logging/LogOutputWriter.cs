using System.Text;
using Paxos.Node.Settings;

namespace Paxos.Node.Telemetry.Logging;

/// <summary>
/// Replaces standard output, and writes the log to any of <c>stdout</c>, <c>stderr</c> and files. A file is opened for each line, so it
/// can be rotated without a signal.
/// </summary>
internal sealed class LogOutputWriter(IReadOnlyList<string> outputs, LogRotation? rotation, TimeProvider timeProvider) : TextWriter
{
    private readonly Stream standardOutput = Console.OpenStandardOutput();
    private readonly Stream standardError = Console.OpenStandardError();

    public override Encoding Encoding => Encoding.UTF8;

    /// <summary>Sends the log to <paramref name="outputs"/>, if there are any. Must be called before logging is set up.</summary>
    /// <returns>An error message for each output that cannot be written.</returns>
    public static IReadOnlyList<string> Redirect(IReadOnlyList<string> outputs, LogRotation? rotation)
    {
        if (outputs.Count == 0)
        {
            return [];
        }

        var writer = new LogOutputWriter(outputs, rotation, TimeProvider.System);
        Console.SetOut(writer);
        return [.. outputs.Select(output => writer.Append(output, [])).OfType<string>()];
    }

    public override void Write(char value) => Write(value.ToString());

    public override void Write(string? value)
    {
        foreach (var output in outputs)
        {
            // Ignore errors, so that logging resumes after a full disk. The web UI's in-memory buffer still has the line.
            _ = Append(output, Encoding.GetBytes(value ?? ""));
        }
    }

    protected override void Dispose(bool disposing)
    {
        standardOutput.Dispose();
        standardError.Dispose();
        base.Dispose(disposing);
    }

    // If a full file cannot be rotated the line is dropped, as in etcd, so that the file stays within its size.
    private FileStream Open(string path, int bytes)
    {
        if (rotation is not null)
        {
            LogRotator.MakeRoom(path, bytes, rotation, timeProvider);
        }

        return new FileStream(path, FileMode.Append, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
    }

    private string? Append(string output, byte[] bytes)
    {
        try
        {
            using var file = output is "stdout" or "stderr" ? null : Open(output, bytes.Length);
            (file ?? (output == "stdout" ? standardOutput : standardError)).Write(bytes);
            return null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return $"--log-outputs must be stdout, stderr or files that can be written. It has \"{output}\": {failure.Message}";
        }
    }
}
