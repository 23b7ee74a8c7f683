namespace Paxos.Node.Observability.Pages;

/// <summary>
/// Limits the large web UI responses in flight. The oldest is aborted for a new one, so stalled readers cannot block others. Thread-safe.
/// </summary>
internal sealed class PageResponses
{
    /// <summary>Each may take a few megabytes.</summary>
    public const int LargeMax = 16;

    // The web server buffers as much for any connection.
    private const int SmallCharactersMax = 32 << 10;

    private readonly Lock gate = new();
    private readonly List<HttpContext> sending = [];

    // Not asynchronous, so that the text is freed while the web server's copy waits.
    public Task WriteAsync(HttpContext http, string json)
    {
        var writing = WebEndpoints.WriteAsync(http, "application/json", json);
        return json.Length <= SmallCharactersMax ? writing : CountAsync(http, writing);
    }

    private async Task CountAsync(HttpContext http, Task writing)
    {
        lock (gate)
        {
            sending.Add(http);
            if (sending.Count > LargeMax)
            {
                // Under the lock, because the web server uses a context again once its request has ended.
                var oldest = sending[0];
                sending.RemoveAt(0);
                oldest.Abort();
            }
        }

        await writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (gate)
        {
            sending.Remove(http);
        }
    }
}
