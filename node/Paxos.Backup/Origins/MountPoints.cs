namespace Paxos.Backup.Origins;

/// <summary>
/// Parses Linux's <c>/proc/self/mountinfo</c>, so that a restore can tell an empty backup volume from one that is not mounted.
/// </summary>
public static class MountPoints
{
    /// <summary>
    /// Whether a volume is mounted at exactly this folder. A folder bind-mounted on itself, as by systemd's ReadWritePaths=, does not
    /// count.
    /// </summary>
    public static bool HasVolume(IEnumerable<string> lines, string folder)
    {
        var mounts = lines.Select(Parse).OfType<Mount>().ToList();
        var mountPoint = folder.Replace(" ", @"\040", StringComparison.Ordinal);
        return mounts.Exists(mount => mount.Target == mountPoint && !mounts.Exists(parent => IsOnItself(mount, parent)));
    }

    private static Mount? Parse(string line) => line.Split(' ') is [var id, var parent, var device, var root, var mountPoint, ..]
        ? new Mount(id, parent, device, root.TrimEnd('/'), mountPoint.TrimEnd('/'))
        : null;

    private static bool IsOnItself(Mount mount, Mount parent) =>
        mount.Parent == parent.Id && mount.Device == parent.Device && mount.Root == parent.Root + mount.Target[parent.Target.Length..];

    /// <param name="Root">The device's folder that is seen at <paramref name="Target"/>.</param>
    private sealed record Mount(string Id, string Parent, string Device, string Root, string Target);
}
