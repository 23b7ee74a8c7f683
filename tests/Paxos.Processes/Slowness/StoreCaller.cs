using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Processes.Slowness;

/// <summary>Single calls of etcd's API at one client node. Each has a deadline, and none is repeated.</summary>
internal sealed class StoreCaller(StoreClient client, TimeSpan timeout) : IDisposable
{
    private readonly KV.KVClient keys = new(client.Channel);
    private readonly Lease.LeaseClient leases = new(client.Channel);
    private readonly Node.Protos.Etcd.Lock.LockClient locks = new(client.Channel);

    private CallOptions Options => new(deadline: DateTime.UtcNow + timeout);

    /// <returns>The revision that stored it.</returns>
    public async Task<long> PutAsync(string key, int valueBytes = 16, long lease = 0)
    {
        var request = new PutRequest { Key = Bytes(key), Value = ByteString.CopyFrom(new byte[valueBytes]), Lease = lease };
        return (await keys.PutAsync(request, Options)).Header.Revision;
    }

    public async Task<RangeResponse> GetAsync(string key, bool isSerializable = false) =>
        await keys.RangeAsync(new RangeRequest { Key = Bytes(key), Serializable = isSerializable }, Options);

    /// <summary>Writes a key by a transaction, if it exists.</summary>
    public async Task<bool> UpdateAsync(string key)
    {
        var exists = new Compare
        {
            Key = Bytes(key),
            Target = Compare.Types.CompareTarget.Version,
            Result = Compare.Types.CompareResult.Greater,
            Version = 0,
        };
        var put = new RequestOp { RequestPut = new PutRequest { Key = Bytes(key) } };
        return (await keys.TxnAsync(new TxnRequest { Compare = { exists }, Success = { put } }, Options)).Succeeded;
    }

    /// <summary>Watches a key from now on, and writes it once the watch exists.</summary>
    /// <returns>Whether the watch's first event is that write.</returns>
    public async Task<bool> WatchOwnPutAsync(string key)
    {
        using var stream = new Watch.WatchClient(client.Channel).Watch(deadline: DateTime.UtcNow + (2 * timeout));
        await stream.RequestStream.WriteAsync(new WatchRequest { CreateRequest = new() { Key = Bytes(key) } });
        if (!await stream.ResponseStream.MoveNext() || !stream.ResponseStream.Current.Created)
        {
            return false;
        }

        var revision = await PutAsync(key);
        return await stream.ResponseStream.MoveNext() && stream.ResponseStream.Current.Events is [var first]
            && first.Kv.ModRevision == revision;
    }

    public async Task<long> GrantAsync(long seconds) => (await leases.LeaseGrantAsync(new LeaseGrantRequest { TTL = seconds }, Options)).ID;

    /// <returns>False if the lease has expired.</returns>
    public async Task<bool> KeepAliveAsync(long lease)
    {
        using var stream = leases.LeaseKeepAlive(Options);
        try
        {
            await stream.RequestStream.WriteAsync(new LeaseKeepAliveRequest { ID = lease });
        }
        catch (Exception broken) when (broken is HttpRequestException or IOException)
        {
            // Only a write passes on the transport's own exception, when the node closes the connection meanwhile.
            throw new RpcException(new Status(StatusCode.Unavailable, broken.Message, broken));
        }

        return await stream.ResponseStream.MoveNext()
            ? stream.ResponseStream.Current.TTL > 0
            : throw new RpcException(new Status(StatusCode.Unavailable, "The stream of renewals ended without a response."));
    }

    public async Task RevokeAsync(long lease) => await leases.LeaseRevokeAsync(new LeaseRevokeRequest { ID = lease }, Options);

    /// <returns>The key that holds the lock.</returns>
    public async Task<ByteString> LockAsync(string name, long lease) =>
        (await locks.LockAsync(new LockRequest { Name = Bytes(name), Lease = lease }, Options)).Key;

    public async Task UnlockAsync(ByteString key) => await locks.UnlockAsync(new UnlockRequest { Key = key }, Options);

    public void Dispose() => client.Dispose();

    private static ByteString Bytes(string text) => ByteString.CopyFromUtf8(text);
}
