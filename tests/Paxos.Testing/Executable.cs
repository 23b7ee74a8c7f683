using System.Diagnostics;

namespace Paxos.Testing;

/// <summary>Scripts that tests run as programs.</summary>
public static class Executable
{
    /// <summary>
    /// Writes a script by way of another process. A child that this process starts meanwhile would inherit the open file for a moment,
    /// and Linux refuses to run a file that is open for writing.
    /// </summary>
    /// <returns>The path.</returns>
    public static string Write(string path, string script)
    {
        using var writer = Process.Start("sh", ["-c", "printf %s \"$1\" > \"$0\" && chmod 700 \"$0\"", path, script]);
        writer.WaitForExit();
        return writer.ExitCode == 0 ? path : throw new IOException($"The script {path} could not be written.");
    }
}
