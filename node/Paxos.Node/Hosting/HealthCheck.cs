using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;
using Paxos.Api;
using Paxos.Api.Certificates;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;

namespace Paxos.Node.Hosting;

/// <summary>
/// A container's health check: it probes the node in the same container, so that an image needs no shell and no other program.
/// </summary>
/// <remarks>
/// It should check liveness, not readiness: the engine kills unhealthy containers, and a node that waits for a quorum must not be killed.
/// Docker Swarm even gives a service its name in DNS only when its container is healthy; nodes that had to be ready first would wait for
/// each other's names for ever.
/// </remarks>
internal static class HealthCheck
{
    /// <summary>The option that checks liveness.</summary>
    public const string Live = "--check-live";

    /// <summary>The option that checks whether the node can do its role's work.</summary>
    public const string Ready = "--check-ready";

    /// <summary>Shorter than the time that engines give a check; a healthy node responds on loopback much sooner.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    /// <summary>Bytes of a response that are read: a reason is one line.</summary>
    private const int ProbeResponseBytesMax = 16 << 10;

    /// <summary>The path to request; null when the command line asks for no check.</summary>
    public static string? PathFor(IReadOnlyList<string> arguments)
    {
        if (arguments.Contains(Live))
        {
            return "/healthz";
        }

        return arguments.Contains(Ready) ? "/readyz" : null;
    }

    /// <summary>
    /// Hides the system's CAs from this process. A check verifies no certificate, but the runtime would parse them all in its handshake.
    /// That is most of a check's CPU time, and on a busy host the engine kills a node whose checks time out.
    /// </summary>
    public static void SkipSystemTrustStore()
    {
        _ = NativeEnvironment.TrySet("SSL_CERT_FILE", "/dev/null");
        _ = NativeEnvironment.TrySet("SSL_CERT_DIR", "/dev/null");
    }

    /// <summary>Sends the request and prints the response.</summary>
    /// <param name="path">From <see cref="PathFor"/>.</param>
    /// <param name="arguments">The command line, with the same settings as the node's.</param>
    /// <param name="output">Receives the response if the check passes.</param>
    /// <param name="error">Receives the response or the error if it fails.</param>
    /// <returns>The process's exit code.</returns>
    public static async Task<int> RunAsync(
        string path,
        IReadOnlyList<string> arguments,
        IReadOnlyDictionary<string, string> environment,
        TextWriter output,
        TextWriter error)
    {
        string[] settings = [.. arguments.Where(argument => argument is not (Live or Ready))];
        var endpoint = NodeOptionsReader.ReadWebEndpoint(settings, environment, out var problems);
        if (endpoint is null)
        {
            foreach (var problem in problems)
            {
                await error.WriteLineAsync($"paxos-node: {problem}");
            }

            return NodeExitCode.WrongSettings;
        }

        return await CheckAsync(endpoint, path, new GivenSettings(settings, environment, new SettingErrors()), output, error);
    }

    private static async Task<int> CheckAsync(IPEndPoint endpoint, string path, GivenSettings settings, TextWriter output, TextWriter error)
    {
        var isTls = settings.Has(SecuritySettings.CertFile) || settings.Has(SecuritySettings.TlsFolder);
        var uri = $"{(isTls ? "https" : "http")}://{endpoint}{path}";
        using var deadline = new CancellationTokenSource(Timeout);
        try
        {
            // In HTTP/1.0 the response ends with the connection, and its body comes in one piece.
            var request = $"GET {path} HTTP/1.0\r\nHost: {endpoint}\r\n{ReadAuthorization(settings)}\r\n";
            var response = await SendAsync(endpoint, request, isTls, deadline.Token);

            // The node may have TLS enabled by its command line, which an image's health check cannot see. So retry with TLS.
            var shouldRetryWithTls = response.Length == 0 && !isTls && OpenSsl.IsAvailable;
            var (status, body) = Parse(shouldRetryWithTls ? await SendAsync(endpoint, request, isTls: true, deadline.Token) : response);
            if (status == HttpStatusCode.OK)
            {
                await output.WriteLineAsync(body);
                return NodeExitCode.Done;
            }

            await error.WriteLineAsync($"paxos-node: {uri} returned {(int)status}: {body}");
        }
        catch (Exception failure) when (failure is SocketException or IOException or FormatException or AuthenticationException)
        {
            await error.WriteLineAsync($"paxos-node: {uri} does not respond: {failure.Message}");
        }
        catch (OperationCanceledException)
        {
            await error.WriteLineAsync($"paxos-node: {uri} does not respond within {Timeout.TotalSeconds:0} s.");
        }

        return NodeExitCode.Failed;
    }

    private static string ReadAuthorization(GivenSettings settings)
    {
        try
        {
            var password = settings.Optional(SecuritySettings.WebPasswordFile) is { } path ? new WebPassword(path) : null;
            password?.Load();
            return password is null ? "" : $"Authorization: {password.Header}\r\n";
        }
        catch (TlsFileException)
        {
            // The probe also works without the password; the response then only omits the reason.
            return "";
        }
    }

    // Without HttpClient: engines check every few seconds, each time with a new process, and HttpClient's start is half of the cost.
    private static async Task<string> SendAsync(IPEndPoint endpoint, string request, bool isTls, CancellationToken cancellationToken)
    {
        using var socket = new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(endpoint, cancellationToken);
        if (isTls && !OpenSsl.IsAvailable)
        {
            throw new IOException(OpenSsl.Missing("The node"));
        }

        await using Stream stream = isTls ? new SslStream(new NetworkStream(socket)) : new NetworkStream(socket);
        if (stream is SslStream tls)
        {
            // Any certificate will do: the address is this machine's, and an expired one is no reason to kill a node.
            var options = new SslClientAuthenticationOptions
            {
                CertificateChainPolicy = CertificateChain.CreatePolicy(),
                RemoteCertificateValidationCallback = (_, certificate, _, _) => certificate is not null,
            };
            await tls.AuthenticateAsClientAsync(options, cancellationToken);
        }

        await stream.WriteAsync(Encoding.ASCII.GetBytes(request), cancellationToken);
        var response = new byte[ProbeResponseBytesMax];
        var length = await stream.ReadAtLeastAsync(response, response.Length, throwOnEndOfStream: false, cancellationToken);
        return Encoding.UTF8.GetString(response, 0, length);
    }

    private static (HttpStatusCode Status, string Body) Parse(string text)
    {
        var headEnd = text.IndexOf("\r\n\r\n", StringComparison.Ordinal);
        return headEnd >= 0 && text.Split(' ', 3) is ["HTTP/1.0" or "HTTP/1.1", var code, _]
            ? ((HttpStatusCode)int.Parse(code, CultureInfo.InvariantCulture), text[headEnd..].Trim())
            : throw new FormatException("the response is not HTTP/1.");
    }
}
