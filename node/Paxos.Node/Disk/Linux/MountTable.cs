namespace Paxos.Node.Disk.Linux;

/// <summary>Reads the kernel's list of mounted file systems (<c>proc_pid_mountinfo(5)</c>).</summary>
internal static class MountTable
{
    public const string Path = "/proc/self/mountinfo";

    /// <summary>
    /// Whether the mount that contains <paramref name="path"/> was made read-only on purpose: the mount is read-only and its file system
    /// is not. If both are, the kernel may have remounted it after an error.
    /// </summary>
    /// <param name="mountInfo">The lines of <c>/proc/self/mountinfo</c>.</param>
    /// <param name="path">An absolute path.</param>
    public static bool IsMountedReadOnly(IEnumerable<string> mountInfo, string path) =>
        Find(Parse(mountInfo), path) is { IsReadOnly: true, HasReadOnlyFileSystem: false };

    public static List<Mount> Parse(IEnumerable<string> mountInfo) => [.. mountInfo.Select(ParseLine).OfType<Mount>()];

    /// <summary>The mount that contains an absolute path. Of several at the same place, the last one hides the others.</summary>
    public static Mount? Find(IEnumerable<Mount> mounts, string path) =>
        mounts.Where(mount => mount.Contains(path)).OrderBy(mount => mount.Point.Length).LastOrDefault();

    private static Mount? ParseLine(string line) =>
        line.Split(' ') is [_, _, _, var root, var point, var options, .., "-", var type, _, var fileSystemOptions]
            ? new(Unescape(point), root, type, IsReadOnly(options), IsReadOnly(fileSystemOptions))
            : null;

    private static bool IsReadOnly(string options) => options.Split(',').Contains("ro");

    private static string Unescape(string text) => text
        .Replace("\\040", " ", StringComparison.Ordinal)
        .Replace("\\011", "\t", StringComparison.Ordinal)
        .Replace("\\012", "\n", StringComparison.Ordinal)
        .Replace("\\134", "\\", StringComparison.Ordinal);
}

/// <param name="Root">The device's folder that is seen at <paramref name="Point"/>.</param>
/// <param name="Type">That of the file system, such as <c>ext4</c>.</param>
internal sealed record Mount(string Point, string Root, string Type, bool IsReadOnly, bool HasReadOnlyFileSystem)
{
    public bool Contains(string path) => Point == "/" || path == Point || path.StartsWith(Point + "/", StringComparison.Ordinal);
}
