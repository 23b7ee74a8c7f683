using System.Globalization;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Observability.Pages;

/// <summary>
/// One live tail as server-sent events (WHATWG HTML, section 9.2): <c>hello</c> names the process's incarnation, <c>missed</c> counts the
/// lines that were dropped just before what follows, <c>lines</c> is an array of lines, and a comment keeps the connection alive. Kestrel
/// closes the connection of a reader that takes less than its minimum data rate.
/// </summary>
internal sealed class LogStream(HttpResponse response, LogRing logs, LogQuery query, TimeSpan heartbeat, TimeProvider timeProvider)
{
    public const string Heartbeat = ": heartbeat\n\n";

    public static string Hello(string instance) => Format("hello", $"{{\"instance\":\"{instance}\"}}");

    public static string Missed(long count) => Format("missed", $"{{\"count\":{count.ToString(CultureInfo.InvariantCulture)}}}");

    public static string Lines(IReadOnlyList<LogLine> lines) => Format("lines", NodeJson.Serialize(lines));

    public static void SetHeaders(HttpResponse response)
    {
        response.ContentType = "text/event-stream";

        // Some proxies collect a response before they pass it on, unless this header forbids it.
        response.Headers["X-Accel-Buffering"] = "no";
    }

    /// <summary>Writes until the reader leaves, logging ends, or <paramref name="cancellationToken"/> is cancelled.</summary>
    public async Task RunAsync(LogSubscription subscription, CancellationToken cancellationToken)
    {
        SetHeaders(response);
        try
        {
            await response.WriteAsync(Hello(logs.Instance), cancellationToken);
            await response.Body.FlushAsync(cancellationToken);
            while (await WaitAsync(subscription, cancellationToken))
            {
                while (subscription.TryRead(out var batch))
                {
                    await RouteGuard.CheckAgainAsync(response.HttpContext);
                    await WriteBatchAsync(batch, cancellationToken);
                }

                await response.Body.FlushAsync(cancellationToken);
            }
        }
        catch (OperationCanceledException)
        {
            // The reader has gone or lost its right, or the host stops: that is how a tail ends.
        }
    }

    private async Task<bool> WaitAsync(LogSubscription subscription, CancellationToken cancellationToken)
    {
        // One wait is kept across heartbeats, because the channel allows only one at a time.
        var waiting = subscription.WaitAsync(cancellationToken).AsTask();
        while (true)
        {
            try
            {
                return await waiting.WaitAsync(heartbeat, timeProvider, cancellationToken);
            }
            catch (TimeoutException)
            {
                await RouteGuard.CheckAgainAsync(response.HttpContext);
                await response.WriteAsync(Heartbeat, cancellationToken);
                await response.Body.FlushAsync(cancellationToken);
            }
        }
    }

    private async Task WriteBatchAsync(LogBatch batch, CancellationToken cancellationToken)
    {
        if (batch.Missed > 0)
        {
            await response.WriteAsync(Missed(batch.Missed), cancellationToken);
        }

        // The level is applied after the gap is counted, because the level of a dropped line is not known.
        var lines = RouteGuard.Filter(response.HttpContext, batch.Lines.Where(line => line.Level >= query.Level)).ToList();
        if (lines.Count > 0)
        {
            await response.WriteAsync(Lines(lines), cancellationToken);
        }
    }

    private static string Format(string name, string data) => $"event: {name}\ndata: {data}\n\n";
}
