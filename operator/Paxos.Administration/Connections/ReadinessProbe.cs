using System.Security.Authentication;
using Paxos.Administration.Security;
using Paxos.Api.Network;

namespace Paxos.Administration.Connections;

/// <summary>Checks nodes' readiness at their <c>/readyz</c> endpoints.</summary>
/// <param name="timeout">The longest time that one node may take to respond.</param>
/// <param name="tls">Null for plaintext.</param>
public sealed class ReadinessProbe(TimeSpan timeout, ClientTls? tls = null) : IDisposable
{
    // A longer response cannot come from a node, so it is not shown. A restore that waits may list several histories.
    private const int ReasonLengthMax = 2_000;

    private readonly HttpClient client = new(
        new SocketsHttpHandler { UseProxy = false, ConnectCallback = SocketDialler.ConnectAsync, SslOptions = tls?.CreateOptions() })
    {
        Timeout = timeout,
    };

    /// <summary>The reason why a node is not ready; null when it is.</summary>
    public async Task<string?> ReadNotReadyReasonAsync(string host, int webPort, CancellationToken cancellationToken)
    {
        try
        {
            var scheme = tls is null ? Uri.UriSchemeHttp : Uri.UriSchemeHttps;
            using var response = await client.GetAsync(new Uri($"{scheme}://{host}:{webPort}/readyz"), cancellationToken);
            if (response.IsSuccessStatusCode)
            {
                return null;
            }

            // The lines after the first are about the whole cluster.
            using var body = new StringReader(await response.Content.ReadAsStringAsync(cancellationToken));
            var reason = (await body.ReadLineAsync(cancellationToken))?.Trim() ?? "";
            return reason.Length is > 0 and <= ReasonLengthMax ? reason : $"/readyz returns {(int)response.StatusCode}";
        }
        catch (HttpRequestException exception) when (exception.InnerException is AuthenticationException)
        {
            return "does not speak TLS with a trusted certificate";
        }
        catch (HttpRequestException)
        {
            return "does not respond yet";
        }
        catch (TaskCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return "does not respond in time";
        }
    }

    public void Dispose() => client.Dispose();
}
