using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>Several watches on one stream, each with all that it received.</summary>
/// <param name="call">The stream.</param>
internal sealed class WatchStream(AsyncDuplexStreamingCall<WatchRequest, WatchResponse> call) : IDisposable
{
    private readonly Dictionary<long, WatchLog> logs = [];

    // The read continues after a caller's time-out, and the next caller waits for the same response.
    private Task<bool>? reading;

    /// <summary>Asks for a watch and waits until the server says that it is there, or why not.</summary>
    public async Task<WatchLog> CreateAsync(WatchCreateRequest request)
    {
        await call.RequestStream.WriteAsync(new WatchRequest { CreateRequest = request });
        while (true)
        {
            var response = await NextAsync();
            if (response.Created)
            {
                var log = new WatchLog(response);
                return response.Canceled ? log : logs[response.WatchId] = log;
            }

            Deliver(response);
        }
    }

    /// <summary>Waits until a watch has received this many events, or was ended by the server.</summary>
    /// <returns>Whether it was.</returns>
    public async Task<bool> WaitForEventsAsync(WatchLog log, int events)
    {
        try
        {
            while (!log.IsEnded && log.Events < events)
            {
                Deliver(await NextAsync());
            }

            return true;
        }
        catch (TimeoutException)
        {
            return false;
        }
    }

    /// <summary>Asks for the progress of the stream. A server need not answer while a watch catches up.</summary>
    public Task RequestProgressAsync() => call.RequestStream.WriteAsync(new WatchRequest { ProgressRequest = new() });

    /// <summary>Ends a watch; what the server says before it confirms that still counts.</summary>
    public async Task CancelAsync(WatchLog log)
    {
        if (!log.IsEnded)
        {
            await call.RequestStream.WriteAsync(
                new WatchRequest { CancelRequest = new WatchCancelRequest { WatchId = log.Id } });
            await WaitForEventsAsync(log, int.MaxValue);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => call.Dispose();

    private void Deliver(WatchResponse response)
    {
        if (response is { WatchId: -1, Canceled: false })
        {
            logs.Values.ToList().ForEach(each => each.AddProgress(response.Header.Revision));
        }
        else if (logs.TryGetValue(response.WatchId, out var log))
        {
            log.Add(response);
        }
    }

    private async Task<WatchResponse> NextAsync()
    {
        reading ??= call.ResponseStream.MoveNext(CancellationToken.None);
        if (!await reading.WaitAsync(TimeLimits.Response))
        {
            throw new InvalidOperationException("The server ended the stream of watches.");
        }

        reading = null;
        return call.ResponseStream.Current;
    }
}
