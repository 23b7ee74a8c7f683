using System.Collections.Concurrent;
using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Paxos.Operator.Tests.Strangers;

/// <summary>
/// Namespaces for the network, the mounts and the processes, with an empty root in memory. So a program finds its files and ports where its
/// deployment has them. All of it ends with the pipe to this process.
/// </summary>
internal sealed class IsolatedHost : IAsyncDisposable
{
    public const string WorkingFolder = "/work";

    // The first line reads this machine's /proc, which has the process's id as it is outside.
    private const string Script = """
        read -r id _ < /proc/self/stat
        root=$1 && shift && mount -t tmpfs host "$root" && cd "$root"
        mkdir -p app dev etc proc tmp work "${@/#/.}"
        for folder; do mount --bind -o ro "$folder" ".$folder"; done
        mount --rbind /dev dev && mount -t proc proc proc && ip link set lo up
        echo 'hosts: files' > etc/nsswitch.conf
        exec chroot . sh -c "echo $id && exec cat"
        """;

    private static readonly string DotnetRoot = Path.GetFullPath("../../..", RuntimeEnvironment.GetRuntimeDirectory());

    private static readonly Dictionary<string, string> Programs = new()
    {
        ["paxos-node"] = NodeUnderTest.Path,
        ["etcd"] = NodeUnderTest.Path,
        ["paxosctl"] = Paxosctl,
        ["paxos-operator"] = Managed("operator/Paxos.Operator", "paxos-operator"),
    };

    private readonly Process keeper;
    private readonly List<Process> started = [];
    private readonly ConcurrentQueue<string> log = new();

    private IsolatedHost(Process keeper, int id) => (this.keeper, Id) = (keeper, id);

    /// <summary>The one that was built with the node under test.</summary>
    public static string Paxosctl => Path.GetFullPath("../../paxosctl/paxosctl", NodeUnderTest.Path) is var beside && File.Exists(beside)
        ? beside
        : Managed("cli/Paxos.Cli", "paxosctl");

    /// <summary>A process in its namespaces.</summary>
    public int Id { get; }

    /// <summary>What the programs of <see cref="Start"/> have printed.</summary>
    public string Log => string.Join('\n', log);

    public bool HasFailed => started.Any(process => process.HasExited && process.ExitCode != 0);

    public bool HasEnded => started.All(process => process.HasExited);

    /// <param name="mountPoint">An empty folder, which stays empty outside.</param>
    public static async Task<IsolatedHost> MakeAsync(string mountPoint)
    {
        string[] folders = ["/usr", "/bin", "/lib", "/lib64", "/etc/ssl", DotnetRoot, .. Programs.Values.Select(Path.GetDirectoryName)!];
        var present = folders.Distinct().Where(Directory.Exists);
        string[] arguments = ["--net", "--mount", "--pid", "--fork", "bash", "-ec", Script, "host", mountPoint, .. present];
        var keeper = Process.Start(
            new ProcessStartInfo("unshare", arguments) { RedirectStandardInput = true, RedirectStandardOutput = true })!;
        var id = await keeper.StandardOutput.ReadLineAsync() ?? throw new InvalidOperationException("No namespaces. They need root.");
        var host = new IsolatedHost(keeper, int.Parse(id, CultureInfo.InvariantCulture));
        foreach (var (name, program) in Programs)
        {
            File.CreateSymbolicLink(host.PathOf($"/app/{name}"), program);
        }

        return host;
    }

    /// <summary>Where this process finds one of its files.</summary>
    public string PathOf(string path) => $"/proc/{Id}/root{Path.GetFullPath(path, WorkingFolder)}";

    public void Write(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(path))!);
        File.WriteAllText(PathOf(path), text);
    }

    /// <summary>The TCP ports that are open, each with whether only loopback has it.</summary>
    public IReadOnlyList<(int Port, bool IsLoopback)> Listeners()
    {
        const string Listens = "0A";
        var tables = File.ReadLines($"/proc/{Id}/net/tcp").Concat(File.ReadLines($"/proc/{Id}/net/tcp6"));
        return
        [
            .. from line in tables
               let fields = line.Split([' ', ':'], StringSplitOptions.RemoveEmptyEntries)
               where fields[5] == Listens
               select (Convert.ToInt32(fields[2], 16), fields[1][^2..] == "7F" || fields[1] == "00000000000000000000000001000000"),
        ];
    }

    /// <summary>Starts a program that runs until the host ends.</summary>
    public void Start(IEnumerable<string> command, IReadOnlyDictionary<string, string>? variables = null)
    {
        var process = Enter(command, variables);
        process.OutputDataReceived += (_, line) => log.Enqueue(line.Data ?? "");
        process.ErrorDataReceived += (_, line) => log.Enqueue(line.Data ?? "");
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        started.Add(process);
    }

    public async Task<(int ExitCode, string Output, string Error)> RunAsync(params IEnumerable<string> command)
    {
        using var process = Enter(command, null);
        var texts = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync())
            .WaitAsync(TimeLimits.Process);
        await process.WaitForExitAsync();
        return (process.ExitCode, texts[0], texts[1]);
    }

    /// <summary>A socket stays in the network in which its thread was when it was made.</summary>
    public Socket MakeSocket()
    {
        using var outside = File.OpenHandle("/proc/thread-self/ns/net");
        using var inside = File.OpenHandle($"/proc/{Id}/ns/net");
        MoveThread(inside);
        try
        {
            return new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        }
        finally
        {
            MoveThread(outside);
        }
    }

    public async ValueTask DisposeAsync()
    {
        keeper.StandardInput.Close();
        await keeper.WaitForExitAsync().WaitAsync(TimeLimits.Process);
        started.ForEach(process => process.Dispose());
        keeper.Dispose();
    }

    // Every project has the same folders for its output, such as bin/Release/net10.0.
    private static string Managed(string project, string name) =>
        Path.Combine([Repository.Root, project, .. AppContext.BaseDirectory.TrimEnd('/').Split('/')[^3..], name]);

    private static void MoveThread(SafeHandle network)
    {
        if (SetNamespace(network, 0) != 0)
        {
            throw new Win32Exception();
        }
    }

    [DllImport("libc", EntryPoint = "setns", SetLastError = true)]
    private static extern int SetNamespace(SafeHandle descriptor, int kind);

    private Process Enter(IEnumerable<string> command, IReadOnlyDictionary<string, string>? variables)
    {
        string[] arguments =
        [
            "--target", $"{Id}", "--net", "--mount", "--pid", "--root", "env", "--ignore-environment", "--chdir", WorkingFolder,
            "PATH=/app:/usr/bin", $"HOME={WorkingFolder}", $"DOTNET_ROOT={DotnetRoot}", "PAXOS_NODE_BINARY=/app/paxos-node",
            .. variables?.Select(variable => $"{variable.Key}={variable.Value}") ?? [], .. command,
        ];
        var process = Process.Start(new ProcessStartInfo("nsenter", arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        process.StandardInput.Close();
        return process;
    }
}
