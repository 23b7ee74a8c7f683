using System.Diagnostics;
using System.Globalization;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Api.Network;
using Paxos.Store;
using Wire = Paxos.Node.Protos.Etcd;

namespace Paxos.Processes.Load;

/// <summary>
/// Operations as calls of etcd's API. A value that ends in <c>*</c> and a number is sent padded to so many bytes, and loses the padding
/// when it returns intact: so large values take no room in a history.
/// </summary>
internal static class EtcdCalls
{
    private const byte Padding = (byte)'.';

    private static readonly Dictionary<string, StoreError> Refusals = new()
    {
        ["etcdserver: mvcc: required revision has been compacted"] = StoreError.Compacted,
        ["etcdserver: mvcc: required revision is a future revision"] = StoreError.FutureRevision,
        ["etcdserver: requested lease not found"] = StoreError.LeaseNotFound,
    };

    /// <summary>Makes the call once. What the store refuses because of its state is an answer too.</summary>
    /// <exception cref="RpcException">It was not answered.</exception>
    public static async Task<OperationResult> RunAsync(CallInvoker invoker, CallOptions options, Operation operation, bool isSerializable)
    {
        var keys = new Wire.KV.KVClient(invoker);
        var leases = new Wire.Lease.LeaseClient(invoker);
        try
        {
            return operation switch
            {
                PutOperation put => FromWire(put, await keys.PutAsync(ToWire(put), options)),
                DeleteRangeOperation delete => FromWire(await keys.DeleteRangeAsync(ToWire(delete), options)),
                RangeOperation range => FromWire(await keys.RangeAsync(ToWire(range, isSerializable), options)),
                TransactionOperation transaction => FromWire(transaction, await keys.TxnAsync(ToWire(transaction), options)),
                CompactOperation compact =>
                    new CompactedResult((await keys.CompactAsync(new() { Revision = compact.Revision }, options)).Header.Revision),
                GrantLeaseOperation grant =>
                    FromWire(await leases.LeaseGrantAsync(new() { ID = grant.Lease, TTL = grant.TimeToLiveSeconds }, options)),
                RenewLeaseOperation renew => await RenewAsync(leases, renew.Lease, options),
                RevokeLeaseOperation revoke =>
                    new RevokedResult((await leases.LeaseRevokeAsync(new() { ID = revoke.Lease }, options)).Header.Revision),
                _ => throw new UnreachableException($"The workload has no {operation.GetType().Name}."),
            };
        }
        catch (RpcException failure) when (Refusals.TryGetValue(failure.Status.Detail, out var error))
        {
            return new FailedResult(error, string.Empty);
        }
    }

    public static Wire.WatchCreateRequest ToWire(ChangesOperation watch) =>
        new() { Key = Wrap(watch.Key), RangeEnd = Wrap(watch.RangeEnd), StartRevision = watch.From, PrevKv = watch.ReturnsPrevious };

    // The judge knows a deletion by its version, so an event whose type says otherwise gets one that no key has.
    public static Change FromWire(Wire.Event change) => new(
        (change.Type == Wire.Event.Types.EventType.Delete) == (change.Kv.Version == 0)
            ? FromWire(change.Kv)
            : FromWire(change.Kv) with { Version = long.MaxValue },
        change.PrevKv is null ? null : FromWire(change.PrevKv));

    private static async Task<OperationResult> RenewAsync(Wire.Lease.LeaseClient leases, long lease, CallOptions options)
    {
        using var stream = leases.LeaseKeepAlive(options);
        await stream.RequestStream.TryWriteAsync(new() { ID = lease });
        return await stream.ResponseStream.MoveNext() && stream.ResponseStream.Current is var renewed
            ? new LeaseResult(renewed.Header.Revision, renewed.ID, renewed.TTL)
            : throw new RpcException(new Status(StatusCode.Aborted, "The stream ended without an answer."));
    }

    private static ByteString Wrap(ReadOnlyMemory<byte> bytes) => UnsafeByteOperations.UnsafeWrap(bytes);

    private static int PaddedLength(ReadOnlySpan<byte> value) =>
        value.LastIndexOf((byte)'*') is >= 0 and var star && int.TryParse(value[(star + 1)..], CultureInfo.InvariantCulture, out var length)
            ? length
            : value.Length;

    private static Wire.PutRequest ToWire(PutOperation put)
    {
        var value = new byte[PaddedLength(put.Value.Span)];
        Array.Fill(value, Padding);
        put.Value.CopyTo(value);
        return new() { Key = Wrap(put.Key), Value = Wrap(value), Lease = put.Lease, PrevKv = put.ReturnsPrevious };
    }

    private static Wire.DeleteRangeRequest ToWire(DeleteRangeOperation delete) =>
        new() { Key = Wrap(delete.Key), RangeEnd = Wrap(delete.RangeEnd), PrevKv = delete.ReturnsPrevious };

    private static Wire.RangeRequest ToWire(RangeOperation range, bool isSerializable) => new()
    {
        Key = Wrap(range.Key),
        RangeEnd = Wrap(range.RangeEnd),
        Limit = range.Limit,
        Revision = range.Revision,
        Serializable = isSerializable,
    };

    private static Wire.TxnRequest ToWire(TransactionOperation transaction) => new()
    {
        Compare = { transaction.Comparisons.Select(ToWire) },
        Success = { transaction.Then.Select(ToStep) },
        Failure = { transaction.Else.Select(ToStep) },
    };

    private static Wire.Compare ToWire(Comparison comparison) => comparison is { Field: KeyField.ModRevision, Relation: Relation.Equal }
        ? new() { Key = Wrap(comparison.Key), Target = Wire.Compare.Types.CompareTarget.Mod, ModRevision = comparison.Number }
        : throw new UnreachableException($"The workload has no {comparison}.");

    private static Wire.RequestOp ToStep(Operation operation) => operation switch
    {
        PutOperation put => new() { RequestPut = ToWire(put) },
        DeleteRangeOperation delete => new() { RequestDeleteRange = ToWire(delete) },
        _ => new() { RequestRange = ToWire((RangeOperation)operation, isSerializable: false) },
    };

    private static KeyValue FromWire(Wire.KeyValue pair)
    {
        var bare = pair.Value.Span.TrimEnd(Padding);
        var value = PaddedLength(bare) == pair.Value.Length ? bare.ToArray() : pair.Value.Memory;
        return new(pair.Key.Memory, value, pair.CreateRevision, pair.ModRevision, pair.Version) { Lease = pair.Lease };
    }

    private static WrittenResult FromWire(PutOperation put, Wire.PutResponse response) =>
        new(response.Header.Revision, put.Key) { Previous = response.PrevKv is null ? null : FromWire(response.PrevKv) };

    private static DeletedResult FromWire(Wire.DeleteRangeResponse response) =>
        new(response.Header.Revision, response.Deleted) { Previous = [.. response.PrevKvs.Select(FromWire)] };

    private static RangeResult FromWire(Wire.RangeResponse response) =>
        new(response.Header.Revision, [.. response.Kvs.Select(FromWire)], response.More, response.Count);

    private static LeaseResult FromWire(Wire.LeaseGrantResponse response) => new(response.Header.Revision, response.ID, response.TTL);

    private static TransactionResult FromWire(TransactionOperation transaction, Wire.TxnResponse response) => new(
        response.Succeeded,
        response.Header.Revision,
        [.. (response.Succeeded ? transaction.Then : transaction.Else).Zip(response.Responses, FromStep)]);

    private static OperationResult FromStep(Operation operation, Wire.ResponseOp response) => operation switch
    {
        PutOperation put => FromWire(put, response.ResponsePut),
        DeleteRangeOperation => FromWire(response.ResponseDeleteRange),
        _ => FromWire(response.ResponseRange),
    };
}
