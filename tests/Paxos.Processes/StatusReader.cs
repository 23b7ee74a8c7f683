using System.Text.Json;
using System.Text.Json.Nodes;
using Paxos.Administration.Security;

namespace Paxos.Processes;

/// <summary>Reads nodes' probes and status over HTTP.</summary>
internal sealed class StatusReader(ClientTls? tls = null) : IDisposable
{
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(2);

    private readonly HttpClient client = new(TestHandler.Create(tls)) { Timeout = AnswerTimeout };

    /// <summary>Null if the node is ready; otherwise the reason why not, which it reports itself if it answers.</summary>
    /// <param name="endpoint">host:port of its page.</param>
    public async Task<string?> ObstacleAsync(string endpoint)
    {
        try
        {
            using var response = await client.GetAsync(new Uri($"http://{endpoint}/readyz"));
            return response.IsSuccessStatusCode ? null : (await response.Content.ReadAsStringAsync()).Trim();
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException)
        {
            return failure is TaskCanceledException ? "does not answer in time" : "does not answer";
        }
    }

    /// <summary>The node's <c>/status.json</c>; null when it does not answer in time.</summary>
    /// <param name="endpoint">host:port of its page.</param>
    public async Task<NodeFacts?> LookAsync(string endpoint)
    {
        try
        {
            var text = await client.GetStringAsync(new Uri($"http://{endpoint}/status.json"));
            return new NodeFacts((JsonObject)JsonNode.Parse(text)!);
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException or JsonException)
        {
            return null;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => client.Dispose();
}
