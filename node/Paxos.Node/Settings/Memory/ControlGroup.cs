using System.Globalization;

namespace Paxos.Node.Settings.Memory;

/// <summary>Finds the memory limit of the process's control group, which is how containers and systemd limit it.</summary>
internal static class ControlGroup
{
    // Above memory.high the kernel does not kill a process, but throttles it until it no longer responds in time.
    private static readonly string[] LimitFiles = ["memory.max", "memory.high"];

    /// <summary>The lowest limit of the group and of those above it, in version 1 or 2; null if there is none.</summary>
    /// <param name="read">Gives a file's text, or null if it cannot be read.</param>
    public static long? FindMemoryLimit(Func<string, string?> read) => (read("/proc/self/cgroup") ?? "")
        .Split('\n')
        .SelectMany(line => line.Split(':', 3) switch
        {
            ["0", "", var group] => SelfAndAncestors(group).SelectMany(path => LimitFiles.Select(file => $"/sys/fs/cgroup{path}/{file}")),
            [_, var controllers, var group] when controllers.Split(',').Contains("memory") =>
                SelfAndAncestors(group).Select(path => $"/sys/fs/cgroup/memory{path}/memory.limit_in_bytes"),
            _ => [],
        })
        .Min(file => ParseLimit(read(file)));

    // Includes the root: a container may have its own cgroup mounted there, while /proc/self/cgroup shows the host's path.
    private static IEnumerable<string> SelfAndAncestors(string group)
    {
        var names = group.Split('/', StringSplitOptions.RemoveEmptyEntries);
        return Enumerable.Range(0, names.Length + 1).Select(count => string.Concat(names.Take(count).Select(name => $"/{name}")));
    }

    // "No limit" is "max" in cgroup v2, and a number close to 2^63 in cgroup v1.
    private static long? ParseLimit(string? text) =>
        long.TryParse(text?.Trim(), NumberStyles.None, CultureInfo.InvariantCulture, out var bytes) && bytes is > 0 and < 1L << 62
            ? bytes
            : null;
}
