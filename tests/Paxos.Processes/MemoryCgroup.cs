using System.Globalization;

namespace Paxos.Processes;

/// <summary>
/// A memory cgroup without swap, as a container has one, and a program that runs another one in it. Dispose it after its processes have
/// ended.
/// </summary>
internal sealed class MemoryCgroup : IDisposable
{
    private const string Mount = "/sys/fs/cgroup";
    private static int made;

    private readonly string group;
    private readonly DirectoryInfo scripts;

    /// <exception cref="NotSupportedException">No cgroup can be made.</exception>
    public MemoryCgroup(int mebibytes, string program)
    {
        var (parent, isUnified) = FindParent();
        group = Path.Combine(parent, $"paxos-{Environment.ProcessId}-{Interlocked.Increment(ref made)}");
        Create(isUnified, ((long)mebibytes << 20).ToString(CultureInfo.InvariantCulture));

        // The process joins before the program starts, because a runtime reads its limit only then.
        scripts = Directory.CreateTempSubdirectory("paxos-limit-");
        Program = Path.Combine(scripts.FullName, Path.GetFileName(program));
        File.WriteAllText(Program, $"#!/bin/sh\necho $$ > {Quote($"{group}/cgroup.procs")} && exec {Quote(program)} \"$@\"\n");
        if (OperatingSystem.IsLinux())
        {
            File.SetUnixFileMode(Program, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }
    }

    /// <summary>Becomes the given program within the limit, and takes the same arguments.</summary>
    public string Program { get; }

    public void Dispose()
    {
        scripts.Delete(recursive: true);
        Directory.Delete(group);
    }

    private static string Quote(string word) => $"'{word.Replace("'", "'\\''", StringComparison.Ordinal)}'";

    // Below the cgroup of this process, whose limits then still hold. In version 2 a cgroup with processes has no such children.
    private static (string Folder, bool IsUnified) FindParent()
    {
        var own = File.ReadLines("/proc/self/cgroup").Select(line => line.Split(':', 3)).ToArray();
        if (own.FirstOrDefault(line => line[1].Split(',').Contains("memory")) is { } first)
        {
            // A container sees its own cgroup at the top.
            var folder = $"{Mount}/memory{first[2]}";
            return (Directory.Exists(folder) ? folder : $"{Mount}/memory", false);
        }

        var path = own.FirstOrDefault(line => line[1].Length == 0)?[2] ?? "/";
        return (Mount + Path.GetDirectoryName(path), true);
    }

    private void Create(bool isUnified, string bytes)
    {
        var (limit, swap) = isUnified ? ("memory.max", "memory.swap.max") : ("memory.limit_in_bytes", "memory.memsw.limit_in_bytes");
        try
        {
            Directory.CreateDirectory(group);
            if (!File.Exists(Path.Combine(group, limit)))
            {
                Directory.Delete(group);
                throw new IOException("The memory controller is not enabled there.");
            }

            File.WriteAllText(Path.Combine(group, limit), bytes);
            if (File.Exists(Path.Combine(group, swap)))
            {
                File.WriteAllText(Path.Combine(group, swap), isUnified ? "0" : bytes);
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new NotSupportedException(
                $"A memory limit needs a cgroup, and {group} cannot be made: {failure.Message} "
                + "Run as root on the host, or with cgroup v2 under 'systemd-run --user --scope'.",
                failure);
        }
    }
}
