using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.Streams;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Bench;

/// <summary>Runs single workloads against any server with etcd's API.</summary>
internal sealed class BenchLoad(IReadOnlyList<Endpoint> endpoints, BenchKeys keys, int valueBytes, TimeSpan timeout)
{
    // A transaction is limited to 128 operations, and a request to 1.5 MiB. Larger batches would be a significant load themselves.
    private const int PutsPerFill = 100;
    private const int BytesPerFill = 1 << 20;
    private const int FillWorkers = 8;

    private readonly ByteString value = BenchKeys.RandomValue(valueBytes);

    /// <inheritdoc cref="ClosedLoop.Progress"/>
    public CommandEnvironment? Progress { get; init; }

    /// <summary>Writes every key once, so that reads find something.</summary>
    /// <exception cref="CommandFailure">The keys could not be written.</exception>
    public Task FillAsync(CancellationToken cancellationToken)
    {
        var putsPerRequest = Math.Clamp(BytesPerFill / Math.Max(1, valueBytes), 1, PutsPerFill);
        var requests = Enumerable.Range(0, keys.Count).Chunk(putsPerRequest).ToArray();
        return Task.WhenAll(Enumerable.Range(0, FillWorkers).Select(filler =>
            FillAsync(requests.Where((_, index) => index % FillWorkers == filler), cancellationToken)));
    }

    /// <summary>Deletes the keys of all workloads.</summary>
    /// <exception cref="CommandFailure">The keys could not be deleted.</exception>
    public async Task ClearAsync()
    {
        using var connection = new StoreConnection(endpoints, timeout);
        var deleteAll = new DeleteRangeRequest { Key = ByteString.CopyFromUtf8(keys.Prefix) };
        deleteAll.RangeEnd = Commands.StoreKey.EndOfPrefix(deleteAll.Key);
        await connection.CallAsync(
            Effect.Changes, (channel, call) => channel.Etcd.Keys.DeleteRangeAsync(deleteAll, call), CancellationToken.None);
    }

    /// <param name="warmup">The time that the workers run before anything is counted.</param>
    public async Task<LoadResult> RunAsync(
        BenchWorkload workload, int workers, TimeSpan warmup, TimeSpan duration, CancellationToken cancellationToken)
    {
        using var channels = new BenchChannels(endpoints, workers, timeout);
        BenchWorker[] all = [.. Enumerable.Range(0, workers).Select(number => new BenchWorker(number, workload, keys, value, timeout))];
        var loop = new ClosedLoop(channels, new LoadPlan(workers) { Warmup = warmup, Duration = duration }) { Progress = Progress };
        var result = await loop.RunAsync((worker, channel) => all[worker].SendAsync(channel), cancellationToken);
        Array.ForEach(all, worker => worker.Dispose());
        return result;
    }

    private async Task FillAsync(IEnumerable<int[]> requests, CancellationToken cancellationToken)
    {
        using var connection = new StoreConnection(endpoints, timeout);
        foreach (var numbers in requests)
        {
            var request = new TxnRequest();
            request.Success.AddRange(numbers.Select(number => new RequestOp
            {
                RequestPut = new PutRequest { Key = keys[number], Value = value },
            }));

            // A write that was cancelled could still arrive, after the keys have been deleted.
            cancellationToken.ThrowIfCancellationRequested();
            await connection.CallAsync(Effect.Changes, (channel, it) => channel.Etcd.Keys.TxnAsync(request, it), CancellationToken.None);
        }
    }
}

internal enum BenchWorkload
{
    Put,

    /// <summary>Reads one of the keys linearizably.</summary>
    Get,

    /// <summary>Writes a key if it has not changed since, as Kubernetes does.</summary>
    Txn,

    /// <summary>Writes a value and waits until a watch reports it.</summary>
    Watch,

    /// <summary>As many puts as gets.</summary>
    Mixed,
}
