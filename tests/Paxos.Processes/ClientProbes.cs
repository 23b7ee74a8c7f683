using System.Text;
using System.Text.Json.Nodes;

namespace Paxos.Processes;

/// <summary>What a client node says about its health on every surface, and calls that show the truth. Plaintext only.</summary>
internal sealed class ClientProbes(ClusterNode node) : IDisposable
{
    private readonly HttpClient http = new(new SocketsHttpHandler { UseProxy = false })
    {
        BaseAddress = new Uri($"http://{node.Host}:{node.ClientPort}"),
        Timeout = TimeSpan.FromSeconds(3),
    };

    public ClusterNode Node => node;

    public async Task<bool> PassesAsync(string path) => (await SendAsync(new(HttpMethod.Get, path))).IsOk;

    /// <summary>The surfaces that send callers to the node, and whether each does so now.</summary>
    public async Task<Dictionary<string, bool>> ReadRoutingAsync() => new()
    {
        ["/health"] = await PassesAsync("/health"),
        ["/readyz"] = await PassesAsync("/readyz"),
        ["has_leader"] = (await SendAsync(new(HttpMethod.Get, "/metrics"))).Text.Split('\n').Contains("etcd_server_has_leader 1"),
        ["require-leader"] = (await CallAsync("range", requiresLeader: true)).Text is { Length: > 0 } text
            && !text.Contains("no leader", StringComparison.Ordinal),
    };

    /// <param name="method"><c>put</c> or <c>range</c>.</param>
    /// <returns>The text is empty if no response came in time.</returns>
    public Task<(bool IsOk, string Text)> CallAsync(string method, bool requiresLeader = false) =>
        SendAsync(new(HttpMethod.Post, $"/v3/kv/{method}")
        {
            Content = new StringContent(new JsonObject { ["key"] = Convert.ToBase64String("probe"u8) }.ToJsonString(), Encoding.UTF8),
            Headers = { { "Grpc-Metadata-hasleader", requiresLeader ? "true" : "false" } },
        });

    public void Dispose() => http.Dispose();

    private async Task<(bool IsOk, string Text)> SendAsync(HttpRequestMessage request)
    {
        using var owned = request;
        try
        {
            using var response = await http.SendAsync(request);
            return (response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException)
        {
            return (false, "");
        }
    }
}
