using Google.Protobuf;
using Grpc.Core;
using Paxos.Api.Network;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Bench;

/// <summary>One closed-loop benchmark worker for etcd's API: it sends the next request after the previous response.</summary>
/// <param name="workerIndex">From 0; selects the channel and the random sequence of keys.</param>
internal sealed class EtcdBenchWorker(
    int workerIndex, EtcdWorkload workload, BenchKeys keys, ByteString value, BenchChannels channels, TimeSpan timeout) : IDisposable
{
    private readonly Random random = new(workerIndex);

    // Only this worker changes the key. It has the run's prefix, so it is deleted at the end.
    private readonly ByteString ownKey = ByteString.CopyFromUtf8($"{keys.Prefix}worker/{workerIndex}");

    private AsyncDuplexStreamingCall<WatchRequest, WatchResponse>? watch;
    private long ownRevision;
    private int failures;

    public Task RunAsync(BenchWindow window, BenchCounters counters, CancellationToken cancellationToken) =>
        ClosedLoop.RunAsync(window, counters, SendRequestAsync, Recover, cancellationToken);

    public void Dispose() => watch?.Dispose();

    private Task SendRequestAsync() => workload switch
    {
        EtcdWorkload.Put => PutAsync(RandomKey()),
        EtcdWorkload.Get => CallAsync((store, options) => store.RangeAsync(new RangeRequest { Key = RandomKey() }, options)),
        EtcdWorkload.Txn => CompareAndSwapAsync(),
        _ => PutAndWatchAsync(),
    };

    private Task<PutResponse> PutAsync(ByteString key) =>
        CallAsync((store, options) => store.PutAsync(new PutRequest { Key = key, Value = value }, options));

    private Task<TResponse> CallAsync<TResponse>(Func<KV.KVClient, CallOptions, AsyncUnaryCall<TResponse>> call) =>
        channels.ChannelFor(workerIndex, failures).RunAsync(
            (channel, options) => call(channel.Etcd.Keys, options).ResponseAsync, new CallOptions(deadline: DateTime.UtcNow + timeout));

    private ByteString RandomKey() => keys[random.Next(keys.Count)];

    private async Task CompareAndSwapAsync()
    {
        var transaction = new TxnRequest();
        transaction.Compare.Add(new Compare { Key = ownKey, Target = Compare.Types.CompareTarget.Mod, ModRevision = ownRevision });
        transaction.Success.Add(new RequestOp { RequestPut = new PutRequest { Key = ownKey, Value = value } });
        transaction.Failure.Add(new RequestOp { RequestRange = new RangeRequest { Key = ownKey } });
        var response = await CallAsync((store, options) => store.TxnAsync(transaction, options));

        // After a failure the key may be newer than the last known revision.
        ownRevision = response.Succeeded
            ? response.Header.Revision
            : response.Responses[0].ResponseRange.Kvs.FirstOrDefault()?.ModRevision ?? 0;
    }

    private async Task PutAndWatchAsync()
    {
        if (watch is null)
        {
            watch = channels.ChannelFor(workerIndex, failures).Etcd.Watches.Watch();
            await watch.RequestStream.TryWriteAsync(new WatchRequest { CreateRequest = new WatchCreateRequest { Key = ownKey } });
            await ReadWatchResponseAsync(watch);
        }

        var written = await PutAsync(ownKey);
        while (watch.ResponseStream.Current.Events is not [.., var last] || last.Kv.ModRevision < written.Header.Revision)
        {
            await ReadWatchResponseAsync(watch);
        }
    }

    private async Task ReadWatchResponseAsync(AsyncDuplexStreamingCall<WatchRequest, WatchResponse> call)
    {
        using var timeoutSource = new CancellationTokenSource(timeout);
        if (!await call.ResponseStream.MoveNext(timeoutSource.Token))
        {
            throw new RpcException(new Status(StatusCode.Unavailable, "the watch ended"));
        }
    }

    private void Recover()
    {
        failures++;
        watch?.Dispose();
        watch = null;
    }
}
