using System.Globalization;

namespace Paxos.Cli.Local;

/// <summary>
/// Finds the nodes of local clusters by their command lines, even when the files with their process ids are gone. All local clusters use
/// the same ports, so only one can run.
/// </summary>
internal static class NodeProcessFinder
{
    private const string ProcRoot = "/proc";
    private const string ProcSelf = $"{ProcRoot}/self";

    /// <summary>The process id of a node that was started from a folder; null if it does not run.</summary>
    public static int? Find(string root, string name)
    {
        var config = ConfigOf(root);
        return ReadAll().FirstOrDefault(node => node.Name == name && node.Config == config)?.Pid;
    }

    /// <summary>The folder of a running local cluster other than the one in <paramref name="root"/>; null if there is none.</summary>
    public static string? FindOtherFolder(string root) => Path.GetDirectoryName(ReadOthers(root).FirstOrDefault()?.Config);

    /// <summary>The folder of another running local cluster that uses a peer port of these nodes; null if there is none.</summary>
    public static string? FindOtherFolder(string root, IEnumerable<LocalNode> nodes)
    {
        var ports = nodes.Select(node => $"{node.PeerPort}").ToHashSet();
        return Path.GetDirectoryName(ReadOthers(root).FirstOrDefault(other => ports.Contains(other.PeerPort))?.Config);
    }

    public static bool IsAnyRunning() => ReadAll().Any(node => LocalDirectory.IsWrittenByPaxosctl(node.Config));

    private static string ConfigOf(string root) => Path.GetFullPath(LocalDirectory.ClusterFileIn(root), ReadLink(ProcSelf, "cwd") ?? "/");

    private static IEnumerable<FoundProcess> ReadOthers(string root) =>
        ReadAll().Where(node => node.Config != ConfigOf(root) && LocalDirectory.IsWrittenByPaxosctl(node.Config));

    private static IEnumerable<FoundProcess> ReadAll() => Directory.EnumerateDirectories(ProcRoot)
        .Where(procFolder => int.TryParse(Path.GetFileName(procFolder), out _))
        .Select(ReadNode)
        .OfType<FoundProcess>();

    // Processes in another network namespace use other ports. A process may exit while it is examined.
    private static FoundProcess? ReadNode(string procFolder)
    {
        try
        {
            var argv = File.ReadAllText(Path.Combine(procFolder, "cmdline")).Split('\0');
            if (NodeProcesses.OptionValue(argv, "--name") is not { } name || NodeProcesses.OptionValue(argv, "--config") is not { } config
                || ReadLink(procFolder, "ns/net") != ReadLink(ProcSelf, "ns/net"))
            {
                return null;
            }

            var pid = int.Parse(Path.GetFileName(procFolder), CultureInfo.InvariantCulture);
            var peerPort = NodeProcesses.OptionValue(argv, "--peer-port") ?? "";
            return new FoundProcess(pid, name, peerPort, Path.GetFullPath(config, ReadLink(procFolder, "cwd") ?? "/"));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static string? ReadLink(string procFolder, string name) => new FileInfo(Path.Combine(procFolder, name)).LinkTarget;

    private sealed record FoundProcess(int Pid, string Name, string PeerPort, string Config);
}
