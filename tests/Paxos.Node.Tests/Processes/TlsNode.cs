using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Paxos.Api.Certificates;
using Paxos.Deployment.Certificates;
using Paxos.Node.Tests.Network.Tls;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>One process with all roles and its certificates, and the ways to call it.</summary>
public sealed class TlsNode : IDisposable
{
    private readonly ConcurrentQueue<string> log = [];
    private Process? process;

    public TlsNode()
    {
        var place = new ClusterShape(Clients: 1).Place()[^1];
        Ports = new() { ["client"] = place.ClientPort!.Value, ["peer"] = place.PeerPort, ["web"] = place.WebPort };
    }

    internal TlsFiles Files { get; } = new();

    internal Dictionary<string, int> Ports { get; }

    internal string Log => string.Join('\n', log);

    internal string[] Arguments => [.. Files.Arguments(Ports["peer"]), $"--web-port={Ports["web"]}", $"--client-ports={Ports["client"]}"];

    public void Dispose()
    {
        process?.Kill();
        process?.WaitForExit();
        process?.Dispose();
        Files.Dispose();
    }

    /// <summary>Starts it unless it runs, and waits for a line of its log.</summary>
    internal Task StartAsync(string[] arguments, string until = "ready to serve client requests")
    {
        if (process is null)
        {
            process = NodeRun.Start(new(NodeUnderTest.Path, arguments) { RedirectStandardOutput = true, RedirectStandardError = true });
            process.OutputDataReceived += (_, line) => log.Enqueue(line.Data ?? "");
            process.ErrorDataReceived += (_, line) => log.Enqueue(line.Data ?? "");
            process.BeginOutputReadLine();
            process.BeginErrorReadLine();
        }

        return WaitForLineAsync(until);
    }

    internal Task WaitForLineAsync(params string[] parts) => WaitAsync(
        string.Join(" … ", parts), () => Task.FromResult(log.Any(line => parts.All(line.Contains))));

    internal Task WaitForMetricAsync(string sample) => WaitAsync(
        sample, async () => (await GetAsync("web", "metrics", password: TlsFiles.Password)).Contains(sample, StringComparison.Ordinal));

    /// <summary>Trusts the CA of applications, or on the peer port whatever is shown.</summary>
    internal SslClientAuthenticationOptions Options(string port, CertificatePair? pair)
    {
        var chain = new X509Certificate2Collection();
        chain.ImportFromPem(pair?.Certificate);
        var policy = CertificateChain.CreatePolicy();
        policy.CustomTrustStore.ImportFromPem(Files.Clients.Certificate);
        return new SslClientAuthenticationOptions
        {
            CertificateChainPolicy = policy,
            RemoteCertificateValidationCallback = (_, _, _, errors) => errors == SslPolicyErrors.None || port == "peer",
            ClientCertificateContext = pair is null ? null : SslStreamCertificateContext.Create(pair.Load(), chain, offline: true),
        };
    }

    internal HttpClient Connect(string port, CertificatePair? pair = null, string scheme = "https") =>
        Connect(port, Options(port, pair), scheme);

    internal HttpClient Connect(string port, SslClientAuthenticationOptions options, string scheme = "https") =>
        new(new SocketsHttpHandler { UseProxy = false, SslOptions = options })
        {
            BaseAddress = new Uri($"{scheme}://127.0.0.1:{Ports[port]}"),
            DefaultRequestVersion = port == "peer" ? HttpVersion.Version20 : HttpVersion.Version11,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };

    /// <summary>Status code and body, or <c>closed</c>.</summary>
    internal static async Task<string> GetAsync(HttpClient http, string path)
    {
        try
        {
            using var response = await http.GetAsync(new Uri(path, UriKind.Relative));
            return $"{(int)response.StatusCode} {await response.Content.ReadAsStringAsync()}";
        }
        catch (HttpRequestException)
        {
            return "closed";
        }
    }

    internal async Task<string> GetAsync(
        string port, string path, CertificatePair? pair = null, string? password = null, string header = "Authorization")
    {
        using var http = Connect(port, pair);
        if (password is not null)
        {
            http.DefaultRequestHeaders.Add(header, $"Basic {Convert.ToBase64String(Encoding.UTF8.GetBytes($"paxos:{password}"))}");
        }

        return await GetAsync(http, path);
    }

    /// <summary>Sends bytes, and returns all that comes until the node closes the connection.</summary>
    internal async Task<byte[]> SendAsync(string port, byte[] bytes)
    {
        using var limit = new CancellationTokenSource(ProcessCluster.Timeout);
        using var client = new TcpClient(AddressFamily.InterNetwork);
        using var answer = new MemoryStream();
        client.Connect(IPAddress.Loopback, Ports[port]);
        client.Client.Send(bytes);
        await client.GetStream().CopyToAsync(answer, limit.Token);
        return answer.ToArray();
    }

    private Task WaitAsync(string what, Func<Task<bool>> isReached) => Wait.UntilAsync(
        $"the node shows {what}",
        async () =>
        {
            var isSeen = await isReached();
            Assert.True(isSeen || !process!.HasExited, $"The node has ended without showing {what}.\n{Log}");
            return isSeen;
        },
        evidence: () => Task.FromResult(Log));
}
