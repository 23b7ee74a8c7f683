using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Stalling;

/// <summary>Watches that are spread over a few streams.</summary>
internal sealed class Watchers : IAsyncDisposable
{
    private const int StreamsMax = 10;

    private readonly CancellationTokenSource end = new();
    private readonly TaskCompletionSource ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<EndpointChannel> channels = [];
    private readonly List<Task> readers = [];
    private int awaited;
    private long received;

    private Watchers(int count) => awaited = count;

    /// <summary>Changes that they were received of until now.</summary>
    public long Received => Volatile.Read(ref received);

    /// <summary>Starts them, and returns when all watch.</summary>
    /// <param name="endpoints">Where to, in turn.</param>
    /// <param name="count">How many; 0 and above.</param>
    /// <param name="requestOf">The watch with a number.</param>
    /// <exception cref="TimeoutException">Some do not watch in time.</exception>
    public static async Task<Watchers> StartAsync(IReadOnlyList<Endpoint> endpoints, int count, Func<int, WatchCreateRequest> requestOf)
    {
        var watchers = new Watchers(count);
        for (var number = 0; number < Math.Min(StreamsMax, count); number++)
        {
            var channel = new EndpointChannel(endpoints[number % endpoints.Count], Load.Timeout);
            watchers.channels.Add(channel);
            var stream = channel.Etcd.Watches.Watch(cancellationToken: watchers.end.Token);
            var watched = Enumerable.Range(0, count).Where(key => key % StreamsMax == number).ToArray();
            watchers.readers.Add(watchers.ReadAsync(stream));
            foreach (var key in watched)
            {
                await stream.RequestStream.WriteAsync(new WatchRequest { CreateRequest = requestOf(key) });
            }
        }

        if (count > 0)
        {
            await watchers.ready.Task.WaitAsync(Load.Timeout);
        }

        return watchers;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await end.CancelAsync();
        await Task.WhenAll(readers);
        channels.ForEach(channel => channel.Dispose());
        end.Dispose();
    }

    private async Task ReadAsync(AsyncDuplexStreamingCall<WatchRequest, WatchResponse> stream)
    {
        using var call = stream;
        try
        {
            while (await stream.ResponseStream.MoveNext())
            {
                var answer = stream.ResponseStream.Current;
                Interlocked.Add(ref received, answer.Events.Count);
                if (answer is { Created: true, Canceled: false } && Interlocked.Decrement(ref awaited) == 0)
                {
                    ready.SetResult();
                }
            }
        }
        catch (RpcException)
        {
            // The stream is cancelled at the end.
        }
    }
}
