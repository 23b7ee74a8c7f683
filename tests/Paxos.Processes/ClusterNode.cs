using System.Diagnostics;
using System.Globalization;
using Paxos.Cli.Local;
using Paxos.Processes.Slowness;

namespace Paxos.Processes;

/// <summary>
/// One node of a <see cref="ProcessCluster"/>: its process, and the signals that a fault consists of.
/// </summary>
internal sealed class ClusterNode : IDisposable
{
    // The numbers of x86-64 and arm64, which are the machines that a node is built for.
    public const int SigContinue = 18;
    public const int SigStop = 19;

    private readonly LocalNode layout;
    private readonly string host;
    private readonly LocalDirectory directory;
    private Process? process;

    /// <summary>A node that does not run.</summary>
    public ClusterNode(NodePlace place, LocalDirectory directory, StatusReader reader)
    {
        layout = place.Layout;
        host = place.Host;
        Program = place.Program;
        this.directory = directory;
        Reader = reader;
    }

    public string Name => layout.Name;

    /// <summary>The program that the next start runs.</summary>
    public string Program { get; set; }

    /// <summary>What the next start adds to the environment; see <see cref="RuntimeVariables"/>.</summary>
    public IEnumerable<KeyValuePair<string, string>> Variables { get; set; } = [];

    /// <summary>What the next start adds to every sync of a node with a disk.</summary>
    public TimeSpan SyncDelay { get; set; }

    public StatusReader Reader { get; set; }

    public string SettingsFile => directory.ClusterFile;

    public string Role => layout.Roles;

    /// <summary>host:port where other nodes reach it.</summary>
    public string PeerAddress => $"{host}:{layout.PeerPort}";

    public string Host => host;

    public int WebPort => layout.WebPort;

    /// <summary>The port that applications use; null on a node without the client role.</summary>
    public int? ClientPort => layout.ClientPort;

    /// <summary>Exists from the first start on, for roles with a disk.</summary>
    public string DataFolder => directory.DataOf(layout);

    /// <summary>Whether its process is there, paused or not.</summary>
    public bool IsRunning => process is { HasExited: false };

    /// <summary>The id of the running process, or of the last one.</summary>
    /// <exception cref="InvalidOperationException">It was never started.</exception>
    public int ProcessId => Started.Id;

    /// <summary>The same for any thread, also during a start; null before the first.</summary>
    public int? LastProcessId { get; private set; }

    /// <summary>How the last process has ended; 137 if it was killed, as the kernel does at a memory limit.</summary>
    /// <exception cref="InvalidOperationException">It runs, or was never started.</exception>
    public int ExitCode => Started.ExitCode;

    /// <summary>The log of the running process, or of the last one.</summary>
    public string Log =>
        File.Exists(directory.LogOf(layout)) ? File.ReadAllText(directory.LogOf(layout)) : string.Empty;

    /// <summary>The most that the process has occupied, its program included; 0 if it has ended.</summary>
    public long PeakMebibytes
    {
        get
        {
            try
            {
                var status = IsRunning ? File.ReadLines($"/proc/{ProcessId}/status") : [];
                var peak = status.FirstOrDefault(line => line.StartsWith("VmHWM:", StringComparison.Ordinal));
                return peak is null ? 0 : long.Parse(peak[6..^2], CultureInfo.InvariantCulture) >> 10;
            }
            catch (IOException)
            {
                // It has ended meanwhile.
                return 0;
            }
        }
    }

    private Process Started => process ?? throw new InvalidOperationException($"{Name} was never started.");

    /// <summary>Whether it has a role, alone or among others.</summary>
    public bool Holds(string role) => Role.Split(',').Contains(role);

    /// <summary>Lets <see cref="PeakMebibytes"/> count from now on.</summary>
    public void ResetPeak() => File.WriteAllText($"/proc/{ProcessId}/clear_refs", "5");

    public void Start()
    {
        if (IsRunning)
        {
            throw new InvalidOperationException($"{Name} runs already.");
        }

        process?.Dispose();
        process = SyncDelay > TimeSpan.Zero && layout.HasDisk
            ? new NodeProcesses(SlowSyncs.Launcher, directory).Start(layout, Variables.Concat(SlowSyncs.Variables(Program, SyncDelay)))
            : new NodeProcesses(Program, directory).Start(layout, Variables);
        LastProcessId = process.Id;
    }

    /// <summary>A lost disk: kills the process if it runs, empties its data folder and starts it.</summary>
    public async Task StartBlankAsync()
    {
        if (IsRunning)
        {
            await KillAsync();
        }

        // The folder itself stays, for it may be a link to a disk.
        var data = Directory.CreateDirectory(DataFolder);
        Array.ForEach(data.GetFiles(), file => file.Delete());
        Array.ForEach(data.GetDirectories(), folder => folder.Delete(recursive: true));
        Start();
    }

    /// <summary>SIGTERM, and waits for the end.</summary>
    public Task StopAsync()
    {
        Terminate();
        return UntilEndedAsync();
    }

    /// <summary>SIGKILL, without waiting for the end.</summary>
    public void Kill() => Signal(NativeMethods.SigKill);

    /// <summary>SIGKILL, and waits for the end.</summary>
    public Task KillAsync()
    {
        Kill();
        return UntilEndedAsync();
    }

    /// <summary>
    /// SIGSTOP: the process stops, and its connections stay open. Returns when every thread has stopped: the kernel stops them one by one
    /// after the signal was sent, and until then they may still answer.
    /// </summary>
    /// <exception cref="TimeoutException">It does not stand still in time.</exception>
    public void Pause()
    {
        Signal(SigStop);
        Wait.Until($"{Name} stands still", StandsStill);
    }

    public void Resume() => Signal(SigContinue);

    /// <summary>SIGTERM, without waiting for the end.</summary>
    public void Terminate() => Signal(NativeMethods.SigTerm);

    /// <summary>Waits until the process has ended, for whatever reason.</summary>
    /// <returns>Its exit code.</returns>
    /// <exception cref="TimeoutException">It has not in time.</exception>
    public async Task<int> UntilEndedAsync()
    {
        using var limit = new CancellationTokenSource(ProcessCluster.Timeout);
        try
        {
            await Started.WaitForExitAsync(limit.Token);
        }
        catch (OperationCanceledException)
        {
            throw new TimeoutException(
                $"{Name} has not ended within {ProcessCluster.Timeout.TotalSeconds} s.\n{LogTail(20)}");
        }

        return Started.ExitCode;
    }

    /// <summary>Null if it is ready; otherwise the reason why not, which it reports itself if it answers.</summary>
    public Task<string?> ObstacleAsync() => Reader.ObstacleAsync($"{host}:{layout.WebPort}");

    /// <summary>Its status; null if it does not answer.</summary>
    public Task<NodeFacts?> LookAsync() => Reader.LookAsync($"{host}:{layout.WebPort}");

    public string LogTail(int lines) => string.Join('\n', directory.LogTail(layout, lines));

    /// <inheritdoc/>
    public void Dispose() => process?.Dispose();

    private bool StandsStill() => Directory.EnumerateDirectories($"/proc/{ProcessId}/task").All(IsStopped);

    private static bool IsStopped(string thread)
    {
        try
        {
            // The name in brackets may hold spaces; the state is the word after it, in lower case under strace.
            var stat = File.ReadAllText($"{thread}/stat");
            return stat[stat.LastIndexOf(')') + 2] is 'T' or 't';
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            // The thread has ended meanwhile: look again.
            return false;
        }
    }

    private void Signal(int signal)
    {
        // After the process has ended, its id may belong to another one.
        if (!IsRunning || !NativeMethods.SendSignal(Started.Id, signal))
        {
            throw new InvalidOperationException(
                $"{Name} cannot be sent signal {signal}: it does not run.\n{LogTail(20)}");
        }
    }
}
