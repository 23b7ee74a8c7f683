using Google.Protobuf;
using Grpc.Core;
using Paxos.Cli.Connections;
using Paxos.Node.Protos;

namespace Paxos.Cli.Bench;

/// <summary>One closed-loop benchmark worker: it sends the next request after the previous response.</summary>
/// <param name="workerIndex">From 0; selects the channel and the random sequence of keys.</param>
internal sealed class BenchWorker(
    int workerIndex, BenchOptions options, BenchKeys keys, ByteString value, BenchChannels channels, TimeSpan timeout)
{
    private readonly Random random = new(workerIndex);

    // Only one request is in flight, so its message can be reused.
    private readonly PutRequest put = new() { Value = value };
    private readonly RangeRequest range = new() { Consistency = Consistency.Linearizable };
    private int failures;

    public Task RunAsync(BenchWindow window, BenchCounters counters, CancellationToken cancellationToken) =>
        ClosedLoop.RunAsync(window, counters, SendRequestAsync, () => failures++, cancellationToken);

    /// <summary>Writes the worker's share of the keys once, so that reads find something.</summary>
    public async Task FillAsync(CancellationToken cancellationToken)
    {
        for (var index = workerIndex; index < keys.Count; index += options.Workers)
        {
            // A write that was cancelled could still arrive, after the keys have been deleted.
            cancellationToken.ThrowIfCancellationRequested();
            put.Key = keys[index];
            await channels.ChannelFor(workerIndex, failures).RunAsync(PutAsync, Deadline());
        }
    }

    private async Task SendRequestAsync()
    {
        var channel = channels.ChannelFor(workerIndex, failures);
        var key = keys[random.Next(keys.Count)];
        if (options.Operation == BenchOperation.Write
            || (options.Operation == BenchOperation.Mixed && random.Next(2) == 0))
        {
            put.Key = key;
            await channel.RunAsync(PutAsync, Deadline());
        }
        else
        {
            range.Key = key;
            await channel.RunAsync((target, call) => target.Store.RangeAsync(range, call).ResponseAsync, Deadline());
        }
    }

    private Task<WriteResponse> PutAsync(EndpointChannel channel, CallOptions call) => channel.Store.PutAsync(put, call).ResponseAsync;

    private CallOptions Deadline() => new(deadline: DateTime.UtcNow + timeout);
}
