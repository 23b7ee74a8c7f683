using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Messages;
using Paxos.Store;
using Target = Paxos.Node.Protos.Etcd.Compare.Types.CompareTarget;
using Verdict = Paxos.Node.Protos.Etcd.Compare.Types.CompareResult;

namespace Paxos.Node.ClientApi.Etcd;

/// <summary>
/// Converts etcd's requests to operations of the store, which checks them. Only values that it cannot represent are refused here.
/// </summary>
internal static class EtcdOperations
{
    public static RangeOperation ToOperation(RangeRequest request)
    {
        if (!Enum.IsDefined(request.SortOrder) || !Enum.IsDefined(request.SortTarget))
        {
            throw new RpcException(EtcdStatus.InvalidSortOption);
        }

        return new RangeOperation(
            request.Key.Memory, request.RangeEnd.Memory, request.Limit, request.Revision, request.MinModRevision)
        {
            MaxModRevision = request.MaxModRevision,
            MinCreateRevision = request.MinCreateRevision,
            MaxCreateRevision = request.MaxCreateRevision,
            SortBy = ToKeyField(request.SortTarget),
            IsDescending = request.SortOrder == RangeRequest.Types.SortOrder.Descend,
            HasKeysOnly = request.KeysOnly,
            HasCountOnly = request.CountOnly,
        };
    }

    public static PutOperation ToOperation(PutRequest request) => new(request.Key.Memory, request.Value.Memory)
    {
        Lease = request.Lease,
        ReturnsPrevious = request.PrevKv,
        KeepsValue = request.IgnoreValue,
        KeepsLease = request.IgnoreLease,
    };

    public static DeleteRangeOperation ToOperation(DeleteRangeRequest request) => new(request.Key.Memory, request.RangeEnd.Memory)
    {
        ReturnsPrevious = request.PrevKv,
    };

    public static TransactionOperation ToOperation(TxnRequest request) => new(
        [.. request.Compare.Select(ToComparison)], [.. request.Success.Select(ToOperation)], [.. request.Failure.Select(ToOperation)]);

    /// <summary>The kind of a transaction: one that only reads need not go through the log.</summary>
    public static RequestKind KindOf(TxnRequest request)
    {
        var operations = request.Success.Concat(request.Failure).ToList();
        if (!operations.All(OnlyReads))
        {
            return RequestKind.Write;
        }

        // In etcd a nested transaction is always linearizable.
        return operations.All(operation => operation.RequestRange is { Serializable: true })
            ? RequestKind.SerializableRead
            : RequestKind.LinearizableRead;
    }

    private static bool OnlyReads(RequestOp request) =>
        request.RequestTxn is { } nested ? nested.Success.Concat(nested.Failure).All(OnlyReads) : request.RequestRange is not null;

    private static Operation ToOperation(RequestOp request) => request.RequestCase switch
    {
        RequestOp.RequestOneofCase.RequestRange => ToOperation(request.RequestRange),
        RequestOp.RequestOneofCase.RequestPut => ToOperation(request.RequestPut),
        RequestOp.RequestOneofCase.RequestDeleteRange => ToOperation(request.RequestDeleteRange),
        RequestOp.RequestOneofCase.RequestTxn => ToOperation(request.RequestTxn),
        _ => throw new RpcException(EtcdStatus.KeyNotFound),
    };

    private static Comparison ToComparison(Compare compare)
    {
        // Only the field that the comparison's target selects is read; the others are ignored.
        var (field, number) = compare.Target switch
        {
            Target.Version => (KeyField.Version, compare.Version),
            Target.Create => (KeyField.CreateRevision, compare.CreateRevision),
            Target.Mod => (KeyField.ModRevision, compare.ModRevision),
            Target.Value => (KeyField.Value, 0),
            Target.Lease => (KeyField.Lease, compare.Lease),
            var other => throw UnknownEnumValue("target", (int)other),
        };
        var relation = compare.Result switch
        {
            Verdict.Equal => Relation.Equal,
            Verdict.Greater => Relation.Greater,
            Verdict.Less => Relation.Less,
            Verdict.NotEqual => Relation.NotEqual,
            var other => throw UnknownEnumValue("result", (int)other),
        };
        return new Comparison(compare.Key.Memory, compare.RangeEnd.Memory, field, relation, number, compare.Value.Memory);
    }

    private static KeyField ToKeyField(RangeRequest.Types.SortTarget target) => target switch
    {
        RangeRequest.Types.SortTarget.Version => KeyField.Version,
        RangeRequest.Types.SortTarget.Create => KeyField.CreateRevision,
        RangeRequest.Types.SortTarget.Mod => KeyField.ModRevision,
        RangeRequest.Types.SortTarget.Value => KeyField.Value,
        _ => KeyField.Key,
    };

    private static RpcException UnknownEnumValue(string field, int number) => new(new Status(
        StatusCode.InvalidArgument, $"etcdserver: a comparison's {field} must be a value that the API defines. It is {number}."));
}
