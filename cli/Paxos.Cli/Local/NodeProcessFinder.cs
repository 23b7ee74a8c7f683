using System.Globalization;

namespace Paxos.Cli.Local;

/// <summary>
/// Finds the nodes of local clusters by their command lines, even when the files with their process ids are gone. All local clusters use
/// the same ports, so only one can run.
/// </summary>
internal static class NodeProcessFinder
{
    private const string Processes = "/proc";
    private const string Self = $"{Processes}/self";

    /// <summary>The process id of a node that was started from a folder; null if it does not run.</summary>
    public static int? Find(string root, string name)
    {
        var config = ConfigOf(root);
        return ReadAll().FirstOrDefault(node => node.Name == name && node.Config == config)?.Pid;
    }

    /// <summary>The folder of a running local cluster other than the one in <paramref name="root"/>; null if there is none.</summary>
    public static string? FindOtherFolder(string root) => Path.GetDirectoryName(ReadOthers(root).FirstOrDefault()?.Config);

    /// <summary>The same, if that cluster has the peer port of one of these nodes.</summary>
    public static string? FindOtherFolder(string root, IEnumerable<LocalNode> nodes)
    {
        var ports = nodes.Select(node => $"{node.PeerPort}").ToHashSet();
        return Path.GetDirectoryName(ReadOthers(root).FirstOrDefault(other => ports.Contains(other.PeerPort))?.Config);
    }

    public static bool IsAnyRunning() => ReadAll().Any(node => LocalDirectory.IsWrittenByPaxosctl(node.Config));

    private static string ConfigOf(string root) => Path.GetFullPath(LocalDirectory.ClusterFileIn(root), LinkOf(Self, "cwd") ?? "/");

    private static IEnumerable<FoundProcess> ReadOthers(string root) =>
        ReadAll().Where(node => node.Config != ConfigOf(root) && LocalDirectory.IsWrittenByPaxosctl(node.Config));

    private static IEnumerable<FoundProcess> ReadAll() => Directory.EnumerateDirectories(Processes)
        .Where(process => int.TryParse(Path.GetFileName(process), out _))
        .Select(ReadNode)
        .OfType<FoundProcess>();

    // Processes in another network namespace use other ports. A process may exit while it is examined.
    private static FoundProcess? ReadNode(string process)
    {
        try
        {
            var words = File.ReadAllText(Path.Combine(process, "cmdline")).Split('\0');
            if (NodeProcesses.OptionValue(words, "--name") is not { } name || NodeProcesses.OptionValue(words, "--config") is not { } config
                || LinkOf(process, "ns/net") != LinkOf(Self, "ns/net"))
            {
                return null;
            }

            var pid = int.Parse(Path.GetFileName(process), CultureInfo.InvariantCulture);
            var peerPort = NodeProcesses.OptionValue(words, "--peer-port") ?? "";
            return new FoundProcess(pid, name, peerPort, Path.GetFullPath(config, LinkOf(process, "cwd") ?? "/"));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static string? LinkOf(string process, string name) => new FileInfo(Path.Combine(process, name)).LinkTarget;

    private sealed record FoundProcess(int Pid, string Name, string PeerPort, string Config);
}
