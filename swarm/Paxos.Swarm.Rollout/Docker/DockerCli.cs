using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Paxos.Administration.Failures;

namespace Paxos.Swarm.Rollout.Docker;

/// <summary>
/// Runs Docker commands. It uses the docker CLI instead of the API, because the CLI handles contexts, credentials and remote hosts.
/// </summary>
public sealed class DockerCli(string program)
{
    /// <summary>The environment variable that names another program than <c>docker</c>.</summary>
    public const string Variable = "PAXOS_DOCKER";

    private const int AttemptsMax = 5;
    private const StringSplitOptions FullLines = StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries;

    private static readonly TimeSpan ConflictPause = TimeSpan.FromMilliseconds(100);

    /// <summary>The default timeout of a command. Most commands return immediately.</summary>
    private static readonly TimeSpan CommandTimeout = TimeSpan.FromSeconds(60);

    /// <summary>This host's id in the swarm, after <see cref="CheckManagerAsync"/>.</summary>
    public string NodeId { get => field ?? throw new InvalidOperationException("The manager was not checked."); private set; }

    public static DockerCli FromEnvironment(Func<string, string?> readVariable) =>
        new(readVariable(Variable) is { Length: > 0 } path ? path : "docker");

    /// <summary>Runs a command and returns its standard output.</summary>
    /// <exception cref="CommandFailure">The program cannot be started, or the command failed.</exception>
    public async Task<string> RunAsync(
        IReadOnlyList<string> arguments, CancellationToken cancellationToken, string? input = null, TimeSpan? timeout = null)
    {
        for (var attempt = 1; ; attempt++)
        {
            var (exitCode, output, error) = await RunOnceAsync(arguments, input, timeout ?? CommandTimeout, cancellationToken);

            // Swarm refuses an update if the object has changed since the docker CLI read it, even if only its status has.
            if (exitCode == 0 || attempt == AttemptsMax || !error.Contains("update out of sequence", StringComparison.Ordinal))
            {
                return exitCode == 0 ? output : throw CreateFailure(arguments, error.Trim());
            }

            await Task.Delay(attempt * ConflictPause, cancellationToken);
        }
    }

    /// <summary>Runs a command that prints a JSON document. Docker prints an empty map as null.</summary>
    public async Task<JsonNode> ReadJsonAsync(CancellationToken cancellationToken, params string[] arguments) =>
        JsonNode.Parse(await RunAsync(arguments, cancellationToken)) ?? new JsonObject();

    /// <summary>Runs a command that prints a list, one item a line.</summary>
    public async Task<IReadOnlyList<string>> ReadLinesAsync(CancellationToken cancellationToken, params string[] arguments) =>
        (await RunAsync(arguments, cancellationToken)).Split('\n', FullLines);

    /// <summary>The last lines of a service or a task, of both streams: a node that does not start says why on the second.</summary>
    /// <remarks>If Docker cannot get them, the lines say why.</remarks>
    public async Task<IReadOnlyList<string>> ReadLogAsync(string serviceOrTask, int lines, CancellationToken cancellationToken)
    {
        string[] arguments = ["service", "logs", "--raw", "--tail", $"{lines}", serviceOrTask];
        var (_, output, error) = await RunOnceAsync(arguments, input: null, CommandTimeout, cancellationToken);
        return $"{output}\n{error}".Split('\n', FullLines);
    }

    /// <summary>Checks that Docker runs and that this host is a manager of a swarm.</summary>
    public async Task CheckManagerAsync(CancellationToken cancellationToken)
    {
        var swarm = await ReadJsonAsync(cancellationToken, "info", "--format", "{{json .Swarm}}");
        var state = (string?)swarm["LocalNodeState"];
        if (state != "active")
        {
            throw CommandFailure.Rejected(
                $"Swarm mode must be active on this host. It is '{state}'. Switch it on: docker swarm init (./run.sh swarm does it).");
        }

        NodeId = (string)swarm["NodeID"]!;
        if ((bool?)swarm["ControlAvailable"] != true)
        {
            throw CommandFailure.Rejected(
                "This host must be a manager of its swarm. It is a worker. Run this command on a manager, or promote this host from one: "
                + $"docker node promote {NodeId}");
        }
    }

    /// <summary>Returns Docker's default logging driver.</summary>
    public async Task<string> LoggingDriverAsync(CancellationToken cancellationToken) =>
        (await RunAsync(["info", "--format", "{{.LoggingDriver}}"], cancellationToken)).Trim();

    /// <summary>The major version of Docker or of its client, whichever is older; 0 if it is unknown.</summary>
    public async Task<int> MajorVersionAsync(CancellationToken cancellationToken)
    {
        var versions = await ReadLinesAsync(cancellationToken, "version", "--format", "{{println .Client.Version}}{{.Server.Version}}");
        return versions.Select(version => int.TryParse(version.Split('.')[0], CultureInfo.InvariantCulture, out var major) ? major : 0)
            .DefaultIfEmpty()
            .Min();
    }

    /// <summary>Starts a command whose streams the caller reads and writes.</summary>
    public Process Start(IReadOnlyList<string> arguments)
    {
        var startInfo = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false),
        };
        try
        {
            return Process.Start(startInfo)!;
        }
        catch (Win32Exception exception)
        {
            throw CommandFailure.Rejected(
                $"The program '{program}' is needed and cannot be started: {exception.Message}. Get it from your distribution (Debian, "
                + "Ubuntu: apt-get install docker.io) or from https://docs.docker.com/engine/install/.");
        }
    }

    private async Task<(int ExitCode, string Output, string Error)> RunOnceAsync(
        IReadOnlyList<string> arguments, string? input, TimeSpan timeLimit, CancellationToken cancellationToken)
    {
        using var process = Start(arguments);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(timeLimit);
        try
        {
            var output = process.StandardOutput.ReadToEndAsync(deadline.Token);
            var error = process.StandardError.ReadToEndAsync(deadline.Token);
            await WriteAsync(process, input);
            await process.WaitForExitAsync(deadline.Token);
            return (process.ExitCode, await output, await error);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            process.Kill();
            throw CommandFailure.Unreachable(
                $"'docker {string.Join(' ', arguments)}' did not finish within {timeLimit.TotalSeconds:0} s.");
        }
    }

    private static async Task WriteAsync(Process process, string? input)
    {
        try
        {
            await process.StandardInput.WriteAsync(input);
            process.StandardInput.Close();
        }
        catch (IOException)
        {
            // The program exited without reading its input; its exit code and error output say why.
        }
    }

    private static CommandFailure CreateFailure(IReadOnlyList<string> arguments, string error)
    {
        if (error.Contains("permission denied", StringComparison.OrdinalIgnoreCase))
        {
            return CommandFailure.Rejected(
                $"This user may not access the Docker daemon: {error} Run as root, or join the docker group: sudo usermod -aG docker "
                + "\"$USER\", and log in again.");
        }

        return error.Contains("Is the docker daemon running", StringComparison.Ordinal)
            ? CommandFailure.Rejected($"The Docker daemon is not running: {error} Start it: sudo systemctl start docker")
            : CommandFailure.Rejected($"'docker {string.Join(' ', arguments)}' failed: {error}");
    }
}
