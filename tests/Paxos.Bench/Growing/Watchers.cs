using Grpc.Core;
using Paxos.Cli.Bench;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Connections;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Growing;

/// <summary>Watches that follow the keys of a benchmark, each a key of its own, spread over a few streams.</summary>
internal sealed class Watchers : IAsyncDisposable
{
    private const int StreamsMax = 10;

    private readonly CancellationTokenSource end = new();
    private readonly TaskCompletionSource ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<EndpointChannel> channels = [];
    private readonly List<Task> readers = [];
    private int awaited;
    private long received;
    private long lost;

    private Watchers(int count) => awaited = count;

    /// <summary>Changes that they were received of until now.</summary>
    public long Received => Volatile.Read(ref received);

    /// <summary>Starts them, and returns when all watch.</summary>
    /// <param name="endpoints">Where to, in turn.</param>
    /// <param name="count">How many; 0 and above.</param>
    /// <param name="requestOf">The watch with a number; null for the keys of a benchmark.</param>
    /// <exception cref="TimeoutException">Some do not watch in time.</exception>
    public static async Task<Watchers> StartAsync(
        IReadOnlyList<Endpoint> endpoints, int count, Func<int, WatchCreateRequest>? requestOf = null)
    {
        var watchers = new Watchers(count);
        var keys = new BenchKeys(count, BenchKeys.Folder);
        requestOf ??= number => new WatchCreateRequest { Key = keys[number] };
        for (var number = 0; number < Math.Min(StreamsMax, count); number++)
        {
            var channel = new EndpointChannel(endpoints[number % endpoints.Count], Load.Timeout);
            watchers.channels.Add(channel);
            var stream = channel.Etcd.Watches.Watch(cancellationToken: watchers.end.Token);
            var watched = Enumerable.Range(0, count).Where(key => key % StreamsMax == number).ToArray();
            watchers.readers.Add(watchers.ReadAsync(stream, watched.Length));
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

    /// <summary>How many have ended by themselves since this was asked last.</summary>
    public long TakeLost() => Interlocked.Exchange(ref lost, 0);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await end.CancelAsync();
        await Task.WhenAll(readers);
        channels.ForEach(channel => channel.Dispose());
        end.Dispose();
    }

    private async Task ReadAsync(AsyncDuplexStreamingCall<WatchRequest, WatchResponse> stream, int watches)
    {
        using var call = stream;
        try
        {
            while (await stream.ResponseStream.MoveNext())
            {
                var answer = stream.ResponseStream.Current;
                Interlocked.Add(ref received, answer.Events.Count);
                if (answer.Canceled)
                {
                    watches--;
                    Interlocked.Increment(ref lost);
                }
                else if (answer.Created && Interlocked.Decrement(ref awaited) == 0)
                {
                    ready.SetResult();
                }
            }
        }
        catch (RpcException)
        {
            // Whether it was meant to end is looked at below.
        }

        if (!end.IsCancellationRequested)
        {
            Interlocked.Add(ref lost, watches);
        }
    }
}
