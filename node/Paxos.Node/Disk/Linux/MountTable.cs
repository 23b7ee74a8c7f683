namespace Paxos.Node.Disk.Linux;

/// <summary>Reads the kernel's list of mounted file systems (<c>proc_pid_mountinfo(5)</c>).</summary>
internal static class MountTable
{
    private const int MountPointField = 4;
    private const int OptionsField = 5;

    /// <summary>
    /// Whether the mount that contains <paramref name="path"/> was made read-only on purpose: the mount is read-only and its file system
    /// is not. If both are, the kernel may have remounted it after an error.
    /// </summary>
    /// <param name="mountInfo">The lines of <c>/proc/self/mountinfo</c>.</param>
    /// <param name="path">An absolute path.</param>
    public static bool IsMountedReadOnly(IEnumerable<string> mountInfo, string path)
    {
        // Of several mounts at the same path, the last one hides the others.
        var mount = mountInfo
            .Select(line => line.Split(' '))
            .Where(fields => fields.Length > OptionsField && Contains(Unescape(fields[MountPointField]), path))
            .OrderBy(fields => Unescape(fields[MountPointField]).Length)
            .LastOrDefault();
        return mount is not null && IsReadOnly(mount[OptionsField]) && !IsReadOnly(mount[^1]);
    }

    private static bool IsReadOnly(string options) => options.Split(',').Contains("ro");

    private static bool Contains(string mountPoint, string path) =>
        mountPoint == "/" || path == mountPoint || path.StartsWith(mountPoint + "/", StringComparison.Ordinal);

    private static string Unescape(string text) => text
        .Replace("\\040", " ", StringComparison.Ordinal)
        .Replace("\\011", "\t", StringComparison.Ordinal)
        .Replace("\\012", "\n", StringComparison.Ordinal)
        .Replace("\\134", "\\", StringComparison.Ordinal);
}
