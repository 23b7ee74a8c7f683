namespace Paxos.Api.Files;

/// <summary>Reads the kernel's list of mounted file systems (<c>proc_pid_mountinfo(5)</c>).</summary>
public static class MountTable
{
    private const string Path = "/proc/self/mountinfo";

    /// <summary>The mounts that this process sees; none without <c>/proc</c>.</summary>
    public static List<Mount> Read() => File.Exists(Path) ? Parse(File.ReadLines(Path)) : [];

    /// <summary>
    /// Whether the mount that contains <paramref name="path"/> was made read-only on purpose: the mount is read-only and its file system
    /// is not. If both are, the kernel may have remounted it after an error.
    /// </summary>
    /// <param name="path">An absolute path.</param>
    public static bool IsMountedReadOnly(IEnumerable<Mount> mounts, string path) =>
        Find(mounts, path) is { IsReadOnly: true, HasReadOnlyFileSystem: false };

    /// <summary>
    /// Whether a volume is mounted at exactly this folder. A folder bind-mounted on itself, as by systemd's ReadWritePaths=, does not
    /// count.
    /// </summary>
    public static bool HasVolume(List<Mount> mounts, string folder) =>
        mounts.Exists(mount => mount.Point == folder && !mounts.Exists(parent => IsOnItself(mount, parent)));

    /// <summary>Parses the lines of <c>/proc/self/mountinfo</c>.</summary>
    public static List<Mount> Parse(IEnumerable<string> mountInfo) => [.. mountInfo.Select(ParseLine).OfType<Mount>()];

    /// <summary>The mount that contains an absolute path. Of several at the same place, the last one hides the others.</summary>
    public static Mount? Find(IEnumerable<Mount> mounts, string path) =>
        mounts.Where(mount => mount.Contains(path)).OrderBy(mount => mount.Point.Length).LastOrDefault();

    private static Mount? ParseLine(string line) =>
        line.Split(' ') is [var id, var parent, var device, var root, var point, var options, .., "-", var type, _, var fileSystemOptions]
            ? new(id, parent, device, Unescape(point), Unescape(root), type, IsReadOnly(options), IsReadOnly(fileSystemOptions))
            : null;

    private static bool IsOnItself(Mount mount, Mount parent) => mount.Parent == parent.Id && mount.Device == parent.Device
        && mount.Root == parent.Root.TrimEnd('/') + mount.Point[parent.Point.TrimEnd('/').Length..];

    private static bool IsReadOnly(string options) => options.Split(',').Contains("ro");

    private static string Unescape(string text) => text
        .Replace("\\040", " ", StringComparison.Ordinal)
        .Replace("\\011", "\t", StringComparison.Ordinal)
        .Replace("\\012", "\n", StringComparison.Ordinal)
        .Replace("\\134", "\\", StringComparison.Ordinal);
}

/// <summary>A mounted file system.</summary>
/// <param name="Root">The device's folder that is seen at <paramref name="Point"/>.</param>
/// <param name="Type">That of the file system, such as <c>ext4</c>.</param>
public sealed record Mount(
    string Id, string Parent, string Device, string Point, string Root, string Type, bool IsReadOnly, bool HasReadOnlyFileSystem)
{
    /// <summary>Whether an absolute path is at or below its point.</summary>
    public bool Contains(string path) => Point == "/" || path == Point || path.StartsWith(Point + "/", StringComparison.Ordinal);
}
