using System.Globalization;
using Paxos.Cli.Local;

namespace Paxos.Cli.Etcdctl;

/// <summary>Terminates a process and its descendants. Terminating only a shell would leave its command running.</summary>
internal static class ProcessTree
{
    private const string ProcFolder = "/proc";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan KillDelay = TimeSpan.FromSeconds(2);

    /// <summary>Sends SIGTERM to all, and waits until they have exited.</summary>
    /// <param name="abort">Kills the processes that still run two seconds after it is cancelled.</param>
    public static async Task TerminateAsync(int root, CancellationToken abort)
    {
        using var kill = new CancellationTokenSource();
        using var registration = abort.Register(() => kill.CancelAfter(KillDelay));
        var running = WithDescendants([root]);
        running.ForEach(pid => NativeMethods.SendSignal(pid, NativeMethods.SigTerm));
        while (running.Count > 0 && !kill.IsCancellationRequested)
        {
            await Task.Delay(PollInterval, CancellationToken.None);
            running = WithDescendants(running.Where(pid => ParentOf(pid) is not null));
        }

        running.ForEach(pid => NativeMethods.SendSignal(pid, NativeMethods.SigKill));
    }

    private static List<int> WithDescendants(IEnumerable<int> roots)
    {
        var children = (Directory.Exists(ProcFolder) ? Directory.GetDirectories(ProcFolder) : [])
            .Select(folder => int.TryParse(Path.GetFileName(folder), out var pid) ? pid : 0)
            .Where(pid => pid > 0)
            .ToLookup(ParentOf);
        var tree = roots.ToList();
        for (var index = 0; index < tree.Count; index++)
        {
            tree.AddRange([.. children[tree[index]].Except(tree)]);
        }

        return tree;
    }

    // Null for a process that has exited. The line is "pid (name) state parent …", and a name may have any character.
    private static int? ParentOf(int pid)
    {
        try
        {
            var line = File.ReadAllText($"{ProcFolder}/{pid}/stat");
            return line[(line.LastIndexOf(')') + 1)..].Split(' ') is [_, not "Z", var parent, ..]
                ? int.Parse(parent, CultureInfo.InvariantCulture)
                : null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
