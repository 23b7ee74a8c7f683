using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Paxos.Node.Settings;

namespace Paxos.Node;

/// <summary>
/// A container's health check: it asks the node that runs beside this process, so that an image needs no shell and no other program.
/// </summary>
/// <remarks>
/// It should check whether the node lives, not whether it is ready: the engine kills unhealthy containers, and a node that waits for a
/// quorum must not be killed. Docker Swarm even gives a service its name in DNS only when its container is healthy; nodes that had to be
/// ready first would wait for each other's names for ever.
/// </remarks>
internal static class HealthCheck
{
    /// <summary>The option that checks whether the node lives.</summary>
    public const string Live = "--check-live";

    /// <summary>The option that checks whether the node can do its role's work.</summary>
    public const string Ready = "--check-ready";

    /// <summary>Shorter than the time that engines give a check; a healthy node answers on loopback much sooner.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    /// <summary>Bytes of a response that are read: a reason is one line.</summary>
    private const int ResponseBytesMax = 16 << 10;

    /// <summary>The path to request; null when the command line asks for no check.</summary>
    public static string? PathFor(IReadOnlyList<string> arguments) =>
        arguments.Contains(Live) ? "/healthz" : arguments.Contains(Ready) ? "/readyz" : null;

    /// <summary>Sends the request and prints the response.</summary>
    /// <param name="path">From <see cref="PathFor"/>.</param>
    /// <param name="arguments">The command line, with the same settings as the node's.</param>
    /// <param name="output">Takes a good response.</param>
    /// <param name="error">Takes a bad one, or the reason why there is none.</param>
    /// <returns>The process's exit code.</returns>
    public static async Task<int> RunAsync(
        string path,
        IReadOnlyList<string> arguments,
        IReadOnlyDictionary<string, string> environment,
        TextWriter output,
        TextWriter error)
    {
        string[] settings = [.. arguments.Where(argument => argument is not (Live or Ready))];
        var endpoint = NodeOptionsReader.ReadWebEndpoint(settings, environment, out var mistakes);
        if (endpoint is null)
        {
            foreach (var mistake in mistakes)
            {
                await error.WriteLineAsync($"paxos-node: {mistake}");
            }

            return NodeExitCode.WrongSettings;
        }

        return await CheckAsync(endpoint, path, output, error);
    }

    private static async Task<int> CheckAsync(IPEndPoint endpoint, string path, TextWriter output, TextWriter error)
    {
        var uri = $"http://{endpoint}{path}";
        using var limit = new CancellationTokenSource(Timeout);
        try
        {
            var (status, body) = await GetAsync(endpoint, path, limit.Token);
            if (status == HttpStatusCode.OK)
            {
                await output.WriteLineAsync(body);
                return NodeExitCode.Done;
            }

            await error.WriteLineAsync($"paxos-node: {uri} answers {(int)status}: {body}");
        }
        catch (Exception failure) when (failure is SocketException or IOException or FormatException)
        {
            await error.WriteLineAsync($"paxos-node: {uri} does not answer: {failure.Message}");
        }
        catch (OperationCanceledException)
        {
            await error.WriteLineAsync($"paxos-node: {uri} does not answer within {Timeout.TotalSeconds:0} s.");
        }

        return NodeExitCode.Failed;
    }

    // Without HttpClient: engines check every few seconds, each time with a new process, and HttpClient's start is half of the cost.
    private static async Task<(HttpStatusCode Status, string Body)> GetAsync(
        IPEndPoint endpoint, string path, CancellationToken cancellationToken)
    {
        using var socket = new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(endpoint, cancellationToken);

        // In HTTP/1.0 the response ends with the connection, and its body comes in one piece.
        await socket.SendAsync(Encoding.ASCII.GetBytes($"GET {path} HTTP/1.0\r\nHost: {endpoint}\r\n\r\n"), cancellationToken);
        var response = new byte[ResponseBytesMax];
        var length = 0;
        while (length < response.Length && await socket.ReceiveAsync(response.AsMemory(length), cancellationToken) is > 0 and var received)
        {
            length += received;
        }

        var text = Encoding.UTF8.GetString(response, 0, length);
        var headEnd = text.IndexOf("\r\n\r\n", StringComparison.Ordinal);
        return headEnd >= 0 && text.Split(' ', 3) is ["HTTP/1.0" or "HTTP/1.1", var code, _]
            ? ((HttpStatusCode)int.Parse(code, CultureInfo.InvariantCulture), text[headEnd..].Trim())
            : throw new FormatException("what it sends is no HTTP/1.");
    }
}
