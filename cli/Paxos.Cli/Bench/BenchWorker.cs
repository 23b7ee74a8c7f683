using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Api.Network;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Bench;

/// <summary>The requests of one worker, through etcd's API.</summary>
/// <param name="workerIndex">From 0; selects the random sequence of keys.</param>
internal sealed class BenchWorker(int workerIndex, BenchWorkload workload, BenchKeys keys, ByteString value, TimeSpan timeout) : IDisposable
{
    private readonly Random random = new(workerIndex);

    // Only this worker changes the key. It has the run's prefix, so it is deleted at the end.
    private readonly ByteString ownKey = ByteString.CopyFromUtf8($"{keys.Prefix}worker/{workerIndex}");

    private AsyncDuplexStreamingCall<WatchRequest, WatchResponse>? watch;
    private long ownRevision;

    public Task SendAsync(EndpointChannel channel) => workload switch
    {
        BenchWorkload.Txn => CompareAndSwapAsync(channel),
        BenchWorkload.Watch => PutAndWatchAsync(channel),
        _ when workload == BenchWorkload.Put || (workload == BenchWorkload.Mixed && random.Next(2) == 0) => PutAsync(channel, RandomKey()),
        _ => CallAsync(channel, (store, options) => store.RangeAsync(new RangeRequest { Key = RandomKey() }, options)),
    };

    public void Dispose() => watch?.Dispose();

    private Task<PutResponse> PutAsync(EndpointChannel channel, ByteString key) =>
        CallAsync(channel, (store, options) => store.PutAsync(new PutRequest { Key = key, Value = value }, options));

    private Task<TResponse> CallAsync<TResponse>(EndpointChannel channel, Func<KV.KVClient, CallOptions, AsyncUnaryCall<TResponse>> call) =>
        channel.RunAsync(
            (target, options) => call(target.Etcd.Keys, options).ResponseAsync, new CallOptions(deadline: DateTime.UtcNow + timeout));

    private ByteString RandomKey() => keys[random.Next(keys.Count)];

    private async Task CompareAndSwapAsync(EndpointChannel channel)
    {
        var transaction = new TxnRequest();
        transaction.Compare.Add(new Compare { Key = ownKey, Target = Compare.Types.CompareTarget.Mod, ModRevision = ownRevision });
        transaction.Success.Add(new RequestOp { RequestPut = new PutRequest { Key = ownKey, Value = value } });
        transaction.Failure.Add(new RequestOp { RequestRange = new RangeRequest { Key = ownKey } });
        var response = await CallAsync(channel, (store, options) => store.TxnAsync(transaction, options));

        // After a failure the key may be newer than the last known revision.
        ownRevision = response.Succeeded
            ? response.Header.Revision
            : response.Responses[0].ResponseRange.Kvs.FirstOrDefault()?.ModRevision ?? 0;
    }

    private async Task PutAndWatchAsync(EndpointChannel channel)
    {
        try
        {
            if (watch is null)
            {
                watch = channel.Etcd.Watches.Watch();
                await watch.RequestStream.TryWriteAsync(new WatchRequest { CreateRequest = new WatchCreateRequest { Key = ownKey } });
                await ReadWatchResponseAsync(watch);
            }

            var written = await PutAsync(channel, ownKey);
            while (watch.ResponseStream.Current.Events is not [.., var last] || last.Kv.ModRevision < written.Header.Revision)
            {
                await ReadWatchResponseAsync(watch);
            }
        }
        catch (RpcException)
        {
            // The worker moves on to another channel.
            watch?.Dispose();
            watch = null;
            throw;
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
}
