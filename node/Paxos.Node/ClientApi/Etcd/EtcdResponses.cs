using System.Diagnostics;
using Google.Protobuf;
using Paxos.Node.Protos.Etcd;
using Paxos.Store;
using Wire = Paxos.Node.Protos.Etcd.KeyValue;

namespace Paxos.Node.ClientApi.Etcd;

/// <summary>Converts the store's results to etcd's responses, without copying any value, because results never change.</summary>
internal static class EtcdResponses
{
    public static Wire ToKeyValue(Paxos.Store.KeyValue keyValue) => new()
    {
        Key = UnsafeByteOperations.UnsafeWrap(keyValue.Key),
        Value = UnsafeByteOperations.UnsafeWrap(keyValue.Value),
        CreateRevision = keyValue.CreateRevision,
        ModRevision = keyValue.ModRevision,
        Version = keyValue.Version,
        Lease = keyValue.Lease,
    };

    public static RangeResponse ToResponse(RangeResult result, ResponseHeader header)
    {
        var response = new RangeResponse { Header = header, More = result.More, Count = result.Count };
        response.Kvs.Capacity = result.KeyValues.Count;
        foreach (var keyValue in result.KeyValues)
        {
            response.Kvs.Add(ToKeyValue(keyValue));
        }

        return response;
    }

    public static PutResponse ToResponse(WrittenResult result, ResponseHeader header) => new()
    {
        Header = header,
        PrevKv = result.Previous is { } previous ? ToKeyValue(previous) : null,
    };

    public static DeleteRangeResponse ToResponse(DeletedResult result, ResponseHeader header) =>
        new() { Header = header, Deleted = result.Deleted, PrevKvs = { result.Previous.Select(ToKeyValue) } };

    public static TxnResponse ToResponse(TransactionResult result, ResponseHeader header) =>
        new() { Header = header, Succeeded = result.Succeeded, Responses = { result.Results.Select(ToResponseOp) } };

    // Inside a transaction etcd's headers have only the revision, and the header of a nested transaction is empty.
    private static ResponseOp ToResponseOp(OperationResult result) => result switch
    {
        RangeResult range => new ResponseOp { ResponseRange = ToResponse(range, new ResponseHeader { Revision = range.Revision }) },
        WrittenResult written => new ResponseOp { ResponsePut = ToResponse(written, new ResponseHeader { Revision = written.Revision }) },
        DeletedResult deleted => new ResponseOp
        {
            ResponseDeleteRange = ToResponse(deleted, new ResponseHeader { Revision = deleted.Revision }),
        },
        TransactionResult transaction => new ResponseOp { ResponseTxn = ToResponse(transaction, new ResponseHeader()) },
        _ => throw new UnreachableException($"Unexpected transaction result type {result.GetType().Name}."),
    };
}
