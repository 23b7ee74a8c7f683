namespace Paxos.Processes;

/// <summary>
/// A cgroup with one limit, as a container has, and a program that runs another one in it. Dispose it after its processes have ended.
/// </summary>
internal abstract class Cgroup : IDisposable
{
    private const string Mount = "/sys/fs/cgroup";
    private static int made;

    private readonly string group;
    private readonly DirectoryInfo scripts;

    /// <param name="version1">The files to write with cgroup v1. Only the first has to exist.</param>
    /// <param name="version2">The same with cgroup v2.</param>
    /// <exception cref="NotSupportedException">No cgroup can be made.</exception>
    protected Cgroup(string controller, string program, (string File, string Value)[] version1, (string File, string Value)[] version2)
    {
        var (parent, isUnified) = FindParent(controller);
        group = Path.Combine(parent, $"paxos-{Environment.ProcessId}-{Interlocked.Increment(ref made)}");
        Create(controller, isUnified ? version2 : version1);

        // The process joins before the program starts, because a runtime reads its limit only then.
        scripts = Directory.CreateTempSubdirectory("paxos-limit-");
        Program = Path.Combine(scripts.FullName, Path.GetFileName(program));
        Executable.Write(Program, $"#!/bin/sh\necho $$ > {Quote($"{group}/cgroup.procs")} && exec {Quote(program)} \"$@\"\n");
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
    private static (string Folder, bool IsUnified) FindParent(string controller)
    {
        var own = File.ReadLines("/proc/self/cgroup").Select(line => line.Split(':', 3)).ToArray();
        if (own.FirstOrDefault(line => line[1].Split(',').Contains(controller)) is { } first)
        {
            // A container sees its own cgroup at the top.
            var folder = $"{Mount}/{controller}{first[2]}";
            return (Directory.Exists(folder) ? folder : $"{Mount}/{controller}", false);
        }

        var path = own.FirstOrDefault(line => line[1].Length == 0)?[2] ?? "/";
        return (Mount + Path.GetDirectoryName(path), true);
    }

    private void Create(string controller, (string File, string Value)[] settings)
    {
        try
        {
            Directory.CreateDirectory(group);
            if (!File.Exists(Path.Combine(group, settings[0].File)))
            {
                Directory.Delete(group);
                throw new IOException($"The {controller} controller is not enabled there.");
            }

            foreach (var (file, value) in settings.Where(setting => File.Exists(Path.Combine(group, setting.File))))
            {
                File.WriteAllText(Path.Combine(group, file), value);
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new NotSupportedException(
                $"A {controller} limit needs a cgroup, and {group} cannot be made: {failure.Message} "
                + "Run as root on the host, or with cgroup v2 under 'systemd-run --user --scope'.",
                failure);
        }
    }
}
