using Paxos.Administration.Failures;

namespace Paxos.Cli.Local;

/// <summary>Chooses the folder of a local cluster where <c>--directory</c> is not given.</summary>
internal static class DefaultDirectory
{
    public const string InWorkingFolder = ".paxos";

    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private static string TemporaryPath => Path.Combine(Path.GetTempPath(), $"paxos-{NativeMethods.UserId()}");

    /// <summary>The folder, ready for use.</summary>
    public static string Find(Func<string, string?> readVariable) =>
        Choose(readVariable) is var path && path == TemporaryPath ? CreatePrivate(path) : path;

    /// <summary>Picks a writable location: the working folder may be read-only, and a user such as <c>nobody</c> has no home.</summary>
    public static string Choose(Func<string, string?> readVariable)
    {
        if (Directory.Exists(InWorkingFolder) || NativeMethods.IsWritable("."))
        {
            return InWorkingFolder;
        }

        return (readVariable("XDG_STATE_HOME"), readVariable("HOME")) switch
        {
            (['/', ..] state, _) => Path.Combine(state, "paxos"),
            (_, ['/', ..] home) when NativeMethods.IsWritable(home) => Path.Combine(home, ".local", "state", "paxos"),
            _ => TemporaryPath,
        };
    }

    // Another user may have created the folder first. If it is owner-only and this process can write to it, this user owns it. That test
    // proves nothing for root, who can write everywhere, so root is rejected.
    private static string CreatePrivate(string path) =>
        !OperatingSystem.IsWindows() && !Environment.IsPrivilegedProcess
        && Directory.CreateDirectory(path, OwnerOnly) is { LinkTarget: null, UnixFileMode: OwnerOnly } && NativeMethods.IsWritable(path)
            ? path
            : throw CommandFailure.Rejected(
                $"Neither the working folder nor HOME is writable, and '{path}' may be another user's. Name a folder with --directory.");
}
