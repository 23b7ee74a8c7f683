using System.Runtime.InteropServices;
using System.Text;

namespace Paxos.Cli.Local;

/// <summary>Calls of the C library that .NET does not offer.</summary>
internal static class NativeMethods
{
    public const int SigTerm = 15;
    public const int SigKill = 9;
    private const int SigPipe = 13;
    private const int SetDescriptorFlags = 2;
    private const int CloseOnExec = 1;
    private const int WriteAccess = 2;

    /// <summary>
    /// Keeps nodes from inheriting this process's open files above standard error. A calling script may hold pipes and locks, which a node
    /// that runs for days must not keep open.
    /// </summary>
    public static void CloseHandlesOnExec()
    {
        foreach (var entry in Directory.EnumerateFileSystemEntries("/proc/self/fd"))
        {
            if (int.TryParse(Path.GetFileName(entry), out var descriptor) && descriptor > 2)
            {
                // The descriptor used to list /proc/self/fd may be closed by now, so errors are ignored.
                _ = Fcntl(descriptor, SetDescriptorFlags, CloseOnExec);
            }
        }
    }

    /// <summary>
    /// Gives child processes the default action for SIGPIPE. .NET ignores that signal, and children would inherit this: a loop that writes
    /// to <c>head</c> would never end. A handler is not inherited, so a function without an effect becomes the handler.
    /// </summary>
    public static void ResetSigPipeOnExec()
    {
        if (NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "getpid", out var handler))
        {
            _ = Signal(SigPipe, handler);
        }
    }

    /// <summary>Sends a signal; false if the process does not exist or belongs to another user.</summary>
    public static bool SendSignal(int pid, int signal) => Kill(pid, signal) == 0;

    /// <summary>Whether this user may write there; false on a read-only mount, too.</summary>
    public static bool IsWritable(string path) => Access(Encoding.UTF8.GetBytes(path + '\0'), WriteAccess) == 0;

    [DllImport("libc", EntryPoint = "geteuid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    public static extern uint UserId();

    [DllImport("libc", EntryPoint = "access")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Access(byte[] path, int mode);

    [DllImport("libc", EntryPoint = "fcntl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Fcntl(int descriptor, int command, int argument);

    [DllImport("libc", EntryPoint = "signal")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern nint Signal(int signal, nint handler);

    [DllImport("libc", EntryPoint = "kill")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Kill(int pid, int signal);
}
