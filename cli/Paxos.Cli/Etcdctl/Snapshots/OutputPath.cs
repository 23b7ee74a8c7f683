using System.Runtime.InteropServices;
using System.Text;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary>Tells a file that a rename may replace from a pipe, a device or a descriptor such as /dev/stdout.</summary>
internal static class OutputPath
{
    // The kernel follows no more.
    private const int LinksMax = 40;

    /// <summary>The regular file or the unused name to which a path leads through any links; null if it leads to something else.</summary>
    /// <exception cref="IOException">The links form a loop.</exception>
    public static string? FindReplaceable(string path)
    {
        for (var links = 0; links < LinksMax; links++)
        {
            if (new FileInfo(path).LinkTarget is not { } target)
            {
                return !Path.Exists(path) || IsRegularFile(path) ? path : null;
            }

            // The link of a descriptor may name a regular file too, but whoever holds that descriptor would not see a new one.
            var folder = ResolveFolder(Path.GetDirectoryName(Path.GetFullPath(path))!);
            if (folder.StartsWith("/proc/", StringComparison.Ordinal))
            {
                return null;
            }

            path = Path.Combine(folder, target);
        }

        throw new IOException($"'{path}' leads through more than {LinksMax} links. Name the file itself.");
    }

    /// <summary>Whether the path leads to a regular file.</summary>
    public static bool IsRegularFile(string path)
    {
        // From statx(2), whose structure is the same on all processors.
        const int CurrentFolder = -100, WantsType = 1, StatusBytes = 256, ModeOffset = 28, TypeMask = 0xF000, Regular = 0x8000;
        var status = new byte[StatusBytes];
        return ReadStatus(CurrentFolder, ToC(path), 0, WantsType, status) == 0
            && (BitConverter.ToUInt16(status, ModeOffset) & TypeMask) == Regular;
    }

    /// <summary>Opens what exists, unbuffered. A regular file behind a descriptor keeps what it has.</summary>
    public static FileStream OpenInPlace(string path) =>
        new(path, IsRegularFile(path) ? FileMode.Append : FileMode.Open, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);

    private static string ResolveFolder(string folder)
    {
        const int PathBytesMax = 4096;
        var resolved = new byte[PathBytesMax];
        return RealPath(ToC(folder), resolved) == 0 ? folder : Encoding.UTF8.GetString(resolved, 0, Array.IndexOf<byte>(resolved, 0));
    }

    private static byte[] ToC(string path) => Encoding.UTF8.GetBytes($"{path}\0");

    [DllImport("libc", EntryPoint = "statx")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int ReadStatus(int folder, byte[] path, int flags, uint mask, [Out] byte[] status);

    [DllImport("libc", EntryPoint = "realpath")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern nint RealPath(byte[] path, [Out] byte[] resolved);
}
