using System.Collections.Concurrent;
using System.Diagnostics;

namespace Paxos.Processes;

/// <summary>A process with etcd's flags: a real etcd, or a node in its place. It keeps its ports and its folder across restarts.</summary>
/// <param name="command">The program, and the arguments that precede the flags.</param>
internal sealed class EtcdMember(string name, string dataFolder, params string[] command) : IDisposable
{
    private const int LogLinesMax = 10_000;
    private const int TailLines = 12;

    private readonly ConcurrentQueue<string> log = new();
    private Process? process;

    /// <summary>The command of the node under test.</summary>
    public static string[] NodeCommand => [NodeUnderTest.Path, "etcd"];

    public string Name => name;

    public string DataFolder => dataFolder;

    public string Host { get; init; } = "127.0.0.1";

    /// <summary>Where a proxy has its peer port; null if the others call it directly.</summary>
    public string? ProxyHost { get; init; }

    /// <summary>Whether its client URL is https. The certificates are flags of the start.</summary>
    public bool HasTls { get; init; }

    /// <summary>What each start adds to the environment.</summary>
    public IEnumerable<KeyValuePair<string, string>> Variables { get; init; } = [];

    public int ClientPort { get; } = FreePorts.Take();

    public int PeerPort { get; } = FreePorts.Take();

    public string Endpoint => $"{Host}:{ClientPort}";

    public string PeerUrl => $"http://{ProxyHost ?? Host}:{PeerPort}";

    public bool IsRunning => process is { HasExited: false };

    /// <summary>The id of the running process, or of the last one.</summary>
    public int ProcessId => Started.Id;

    /// <summary>The log of the running process, or of the last one.</summary>
    public string Log => string.Join('\n', log);

    /// <summary>The end of the log, for the message of a failure.</summary>
    public string Evidence => $"\n--- {name} at {Endpoint}\n{string.Join('\n', log.TakeLast(TailLines))}";

    private string ClientUrl => $"{(HasTls ? "https" : "http")}://{Endpoint}";

    private Process Started => process ?? throw new InvalidOperationException($"{name} was never started.");

    public static string InitialClusterFlag(IEnumerable<EtcdMember> cluster) =>
        $"--initial-cluster={string.Join(',', cluster.Select(member => $"{member.Name}={member.PeerUrl}"))}";

    /// <summary>The flags that place it in a cluster, which <c>snapshot restore</c> takes too.</summary>
    public string[] MembershipFlags(IEnumerable<EtcdMember> cluster) =>
        [$"--initial-advertise-peer-urls={PeerUrl}", InitialClusterFlag(cluster)];

    /// <summary>Starts it as one of these members, without waiting.</summary>
    public void StartIn(IEnumerable<EtcdMember> cluster, params string[] flags) =>
        Start([$"--advertise-client-urls={ClientUrl}", .. MembershipFlags(cluster), .. flags]);

    /// <summary>Starts it with only its name, its folder, the URLs at which it listens, and these flags.</summary>
    public void Start(params string[] flags)
    {
        if (IsRunning)
        {
            throw new InvalidOperationException($"{name} runs already.");
        }

        string[] arguments =
        [
            .. command[1..], $"--name={name}", $"--data-dir={dataFolder}", $"--listen-client-urls={ClientUrl}",
            $"--listen-peer-urls=http://{Host}:{PeerPort}", .. flags,
        ];
        var start = new ProcessStartInfo(command[0], arguments) { RedirectStandardError = true };
        foreach (var (variable, value) in Variables)
        {
            start.Environment[variable] = value;
        }

        process?.Dispose();
        log.Clear();
        process = NodeRun.Start(start);
        process.ErrorDataReceived += (_, line) => Keep(line.Data ?? "");
        process.BeginErrorReadLine();
    }

    /// <returns>The exit code.</returns>
    public async Task<int> UntilEndedAsync()
    {
        await Started.WaitForExitAsync().WaitAsync(TimeLimits.Process);
        return Started.ExitCode;
    }

    /// <summary>Sends SIGKILL if it runs, and waits for its end.</summary>
    public Task KillAsync()
    {
        process?.Kill();
        return process is null ? Task.CompletedTask : UntilEndedAsync();
    }

    /// <summary>Kills it, and leaves its folder.</summary>
    public void Dispose()
    {
        process?.Kill();
        process?.WaitForExit(TimeLimits.Process);
        process?.Dispose();
        process = null;
    }

    private void Keep(string line)
    {
        log.Enqueue(line);
        if (log.Count > LogLinesMax)
        {
            log.TryDequeue(out _);
        }
    }
}
