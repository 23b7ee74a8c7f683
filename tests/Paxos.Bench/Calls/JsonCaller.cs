using System.Text;
using Google.Protobuf;

namespace Paxos.Bench.Calls;

/// <summary>Calls the JSON gateway by HTTP/1.1, where leaving a stream closes its connection.</summary>
internal sealed class JsonCaller(HttpClient http, Uri member, string? token, CallShape shape, CallStep[] steps) : ICaller
{
    private readonly (Uri Address, byte[] Body)[] requests =
        [.. steps.Select(step => (new Uri(member, $"v3/{step.Path}"), Encoding.UTF8.GetBytes(JsonFormatter.Default.Format(step.Request))))];

    public async Task CallAsync()
    {
        foreach (var (address, body) in requests)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, address) { Content = new ByteArrayContent(body) };
            if (token is not null)
            {
                request.Headers.TryAddWithoutValidation("Authorization", token);
            }

            using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
            if (await FindErrorAsync(response) is { } error)
            {
                throw new InvalidOperationException($"{address} has responded with {response.StatusCode}: {error}");
            }
        }
    }

    public void Dispose()
    {
    }

    private async Task<string?> FindErrorAsync(HttpResponseMessage response)
    {
        if (!response.IsSuccessStatusCode)
        {
            return await response.Content.ReadAsStringAsync();
        }

        if (shape != CallShape.NewStream)
        {
            await response.Content.CopyToAsync(Stream.Null);
            return null;
        }

        using var reader = new StreamReader(await response.Content.ReadAsStreamAsync());
        var line = await reader.ReadLineAsync() ?? "nothing";
        var isResult = line.StartsWith("{\"result\"", StringComparison.Ordinal);
        return isResult && !line.Contains("canceled", StringComparison.Ordinal) ? null : line;
    }
}
