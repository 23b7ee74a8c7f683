using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Paxos.Node.ClientApi.Guarding;

namespace Paxos.Operator.Tests.Strangers;

/// <param name="GrpcStatus">Null if the response is not gRPC's, or its stream goes on.</param>
/// <param name="Text">The body, and gRPC's message.</param>
internal sealed record Answer(HttpStatusCode Status, string? GrpcStatus, string Text);

/// <summary>One port of one host, called from the stranger's host in one way.</summary>
internal sealed class Door : IDisposable
{
    /// <summary>How long a page that never ends, such as a log, is read after its last bytes.</summary>
    private static readonly TimeSpan Silence = TimeSpan.FromMilliseconds(200);

    private readonly HttpClient client;

    /// <param name="certificate">What the stranger shows, if anything.</param>
    public Door(Site site, SiteHost host, int port, string scheme, Version version, X509Certificate2? certificate)
    {
        (Host, Port, Version) = (host, port, version);
        var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            ConnectCallback = async (_, _) => await ConnectAsync(site, host, port),
        };
#pragma warning disable CA5359 // A stranger has no CA.
        handler.SslOptions.RemoteCertificateValidationCallback = (_, _, _, _) => true;
#pragma warning restore CA5359
        handler.SslOptions.LocalCertificateSelectionCallback = (_, _, _, _, _) => certificate!;
        client = new(handler) { BaseAddress = new($"{scheme}://{host.Address}:{port}"), Timeout = TimeLimits.Response };
    }

    public SiteHost Host { get; }

    public int Port { get; }

    public Version Version { get; }

    public static async Task<Stream> ConnectAsync(Site site, SiteHost host, int port)
    {
        var socket = site.Strangers.MakeSocket();
        try
        {
            await socket.ConnectAsync(IPAddress.Parse(host.Address), port);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch (SocketException)
        {
            socket.Dispose();
            throw;
        }
    }

    /// <param name="content">Null for a GET.</param>
    /// <returns>Null if the connection is refused or closed. A port that stays silent fails the test instead.</returns>
    public async Task<Answer?> TryAsync(string path, HttpContent? content = null)
    {
        using var request = new HttpRequestMessage(content is null ? HttpMethod.Get : HttpMethod.Post, path)
        {
            Content = content,
            Version = Version,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Headers = { { SiteGuard.PageHeader, "1" } },
        };
        try
        {
            using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
            var body = await ReadAsync(await response.Content.ReadAsStreamAsync());
            var headers = response.Headers.Concat(response.TrailingHeaders).ToLookup(one => one.Key, one => one.Value.First());
            var message = Uri.UnescapeDataString(string.Concat(headers["grpc-message"]));
            return new(response.StatusCode, headers["grpc-status"].FirstOrDefault(), body + message);
        }
        catch (HttpRequestException)
        {
            return null;
        }
        catch (OperationCanceledException silence)
        {
            throw new TimeoutException($"{this} neither refuses nor answers {path}.", silence);
        }
    }

    public void Dispose() => client.Dispose();

    public override string ToString() => $"{Host.Setup.Name} at {client.BaseAddress}";

    private static async Task<string> ReadAsync(Stream stream)
    {
        var (text, buffer) = (new StringBuilder(), new byte[1 << 16]);
        using var patience = new CancellationTokenSource(TimeLimits.Response);
        try
        {
            while (await stream.ReadAsync(buffer, patience.Token) is > 0 and var count)
            {
                text.Append(Encoding.Latin1.GetString(buffer, 0, count));
                patience.CancelAfter(Silence);
            }
        }
        catch (Exception end) when (end is IOException || (end is OperationCanceledException && text.Length > 0))
        {
            // What has come so far is judged.
        }

        return text.ToString();
    }
}
