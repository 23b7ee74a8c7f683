using System.Diagnostics;

namespace Paxos.Cli.Local;

/// <summary>
/// Starts, finds and signals the processes of a local cluster. A process is found by its recorded id, or by its command line where that id
/// is lost, and never by its name alone.
/// </summary>
/// <param name="binary">The program <c>paxos-node</c>.</param>
internal sealed class NodeProcesses(string binary, LocalDirectory directory)
{
    // The shell execs the node, which keeps the process id. setsid and the redirections detach the node, so that closing the terminal does
    // not stop it.
    private const string LaunchScript = "log=$1; shift; exec setsid \"$@\" </dev/null >>\"$log\" 2>&1";

    private static readonly TimeSpan ExecTimeMax = TimeSpan.FromSeconds(1);

    /// <summary>The node's process id; null if it does not run.</summary>
    public int? Find(LocalNode node) =>
        directory.RecordedPid(node) is { } pid && IsNode(pid, node) ? pid : NodeProcessFinder.Find(directory.Root, node.Name);

    /// <summary>Starts a node and records its process id.</summary>
    /// <param name="variables">Added to its environment.</param>
    /// <exception cref="IOException">The node cannot be started, or its process id cannot be written.</exception>
    public Process Start(LocalNode node, params IEnumerable<KeyValuePair<string, string>> variables)
    {
        directory.RotateLog(node);
        var startInfo = new ProcessStartInfo(
            "/bin/sh", ["-c", LaunchScript, "sh", directory.LogOf(node), binary, .. Arguments(node)]);

        // Variables of the caller, such as PAXOS_ENDPOINTS, are not meant for the nodes.
        var paxosVariables = startInfo.Environment.Keys.Where(name => name.StartsWith("PAXOS_", StringComparison.Ordinal)).ToArray();
        foreach (var name in paxosVariables)
        {
            startInfo.Environment.Remove(name);
        }

        foreach (var (name, value) in variables)
        {
            startInfo.Environment[name] = value;
        }

        var process = Process.Start(startInfo) ?? throw new IOException($"'{binary}' could not be started.");
        try
        {
            directory.RecordPid(node, process.Id);
            return process;
        }
        catch (Exception)
        {
            // Without its recorded id the process would be lost.
            process.Kill();
            throw;
        }
    }

    /// <summary>The value of an option on a node's command line; null if the command line is not a node's.</summary>
    public static string? OptionValue(string[] commandLine, string option)
    {
        var index = Array.IndexOf(commandLine, option);
        return index >= 0 && index + 1 < commandLine.Length
            && commandLine.Take(index).Any(word => Path.GetFileName(word).StartsWith("paxos-node", StringComparison.Ordinal))
                ? commandLine[index + 1]
                : null;
    }

    /// <summary>Asks a node to stop; false if it does not run.</summary>
    public bool Terminate(LocalNode node) => Find(node) is { } pid && NativeMethods.SendSignal(pid, NativeMethods.SigTerm);

    public bool Kill(LocalNode node) => Find(node) is { } pid && NativeMethods.SendSignal(pid, NativeMethods.SigKill);

    private IEnumerable<string> Arguments(LocalNode node)
    {
        yield return "--role";
        yield return node.Roles;
        yield return "--name";
        yield return node.Name;
        yield return "--web-port";
        yield return $"{node.WebPort}";
        yield return "--peer-port";
        yield return $"{node.PeerPort}";
        if (node.ClientPort is { } port)
        {
            yield return "--client-ports";
            yield return $"{port}";
        }

        if (node.HasDisk)
        {
            yield return "--data";
            yield return directory.DataOf(node);
        }

        // Users with a password need no certificate.
        foreach (var word in directory.Tls?.NodeOptions(node.Name).SelectMany(group => group).Append("--client-cert-optional") ?? [])
        {
            yield return word;
        }

        yield return "--config";
        yield return directory.ClusterFile;
    }

    // The system reuses process ids, so the command line must still be the node's.
    private static bool IsNode(int pid, LocalNode node) => OptionValue(CommandLineOf(pid).Split('\0'), "--name") == node.Name;

    // The command line is empty for a zombie, and briefly while the launch shell execs the node, so an empty read is retried.
    private static string CommandLineOf(int pid)
    {
        var clock = Stopwatch.StartNew();
        try
        {
            while (true)
            {
                var line = File.ReadAllText($"/proc/{pid}/cmdline");
                if (line.Length > 0 || IsDead(pid) || clock.Elapsed > ExecTimeMax)
                {
                    return line;
                }

                Thread.Sleep(1);
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }

    // The state follows the name, which is in brackets and may contain any character (proc_pid_stat(5)).
    private static bool IsDead(int pid)
    {
        var stat = File.ReadAllText($"/proc/{pid}/stat");
        return stat[stat.LastIndexOf(')') + 2] is 'Z' or 'X';
    }
}
