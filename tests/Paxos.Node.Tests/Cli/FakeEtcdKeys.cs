using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Tests.Cli;

/// <summary>etcd's calls on keys, served by <see cref="FakeStore"/>.</summary>
public sealed class FakeEtcdKeys(FakeStore store) : KV.KVBase
{
    public override async Task<RangeResponse> Range(RangeRequest request, ServerCallContext context)
    {
        if (store.HoldsReads)
        {
            await Task.Delay(Timeout.Infinite, context.CancellationToken);
        }

        // A client uses this call to check that the node responds.
        if (request.Key.ToStringUtf8() == "health")
        {
            return new RangeResponse();
        }

        await store.EnterAsync(request, context);
        var response = new RangeResponse { Header = new ResponseHeader { Revision = store.Revision } };
        var found = store.Range(new Protos.RangeRequest { Key = request.Key, RangeEnd = request.RangeEnd });
        response.Kvs.AddRange(found.Kvs.Select(pair => new KeyValue { Key = pair.Key, Value = pair.Value }));
        return response;
    }

    public override async Task<PutResponse> Put(PutRequest request, ServerCallContext context)
    {
        await store.EnterAsync(request, context);
        store.Put(request.Key, request.Value);
        return new PutResponse();
    }

    public override async Task<DeleteRangeResponse> DeleteRange(DeleteRangeRequest request, ServerCallContext context)
    {
        await store.EnterAsync(request, context);
        var deleted = store.Delete(new Protos.DeleteRangeRequest { Key = request.Key, RangeEnd = request.RangeEnd }).Deleted;
        return new DeleteRangeResponse { Deleted = deleted };
    }

    public override async Task<TxnResponse> Txn(TxnRequest request, ServerCallContext context)
    {
        await store.EnterAsync(request, context);
        foreach (var put in request.Success.Select(operation => operation.RequestPut).OfType<PutRequest>())
        {
            store.Put(put.Key, put.Value);
        }

        return new TxnResponse { Succeeded = true };
    }
}
