namespace Paxos.Node.Observability.Pages;

/// <summary>
/// Limits the large web UI responses in flight. The oldest is aborted for a new one, so stalled readers cannot block others. Thread-safe.
/// </summary>
internal sealed class PageResponses
{
    /// <summary>The maximum number of large responses in flight. Each may take a few megabytes.</summary>
    public const int LargeMax = 16;

    // Responses up to this size are not tracked, because they fit into any connection's send buffer.
    private const int SmallCharactersMax = 32 << 10;

    private readonly Lock gate = new();
    private readonly List<HttpContext> inFlight = [];

    // Not an async method, whose state machine would keep the JSON string alive until the response is sent.
    public Task WriteAsync(HttpContext http, string json)
    {
        var writing = WebEndpoints.WriteAsync(http, "application/json", json);
        return json.Length <= SmallCharactersMax ? writing : TrackLargeAsync(http, writing);
    }

    private async Task TrackLargeAsync(HttpContext http, Task writing)
    {
        lock (gate)
        {
            inFlight.Add(http);
            if (inFlight.Count > LargeMax)
            {
                // Under the lock, because the web server uses a context again once its request has ended.
                var oldest = inFlight[0];
                inFlight.RemoveAt(0);
                oldest.Abort();
            }
        }

        await writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (gate)
        {
            inFlight.Remove(http);
        }
    }
}
