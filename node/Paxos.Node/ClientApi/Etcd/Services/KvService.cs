using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.Network;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>etcd's KV service.</summary>
internal sealed class KvService(EtcdStore store, KvResponder responder, NodeOptions options) : KV.KVBase
{
    public override Task<RangeResponse> Range(RangeRequest request, ServerCallContext context) =>
        responder.RespondAsync<RangeResult, RangeResponse>(
            EtcdOperations.ToOperation(request), KindOf(request), new("read", request.Key.Memory), context, EtcdResponses.ToResponse);

    // Options that etcd's RangeStream does not support are rejected here too, so that a program that works with one store works with the
    // other.
    public override Task RangeStream(
        RangeRequest request, IServerStreamWriter<RangeStreamResponse> responseStream, ServerCallContext context)
    {
        var range = EtcdOperations.ToOperation(request);
        var unsupported = request.Key.IsEmpty ? null : FindUnsupportedInStream(request, range);
        return unsupported is null
            ? responder.StreamAsync(range, KindOf(request), responseStream, context)
            : throw new RpcException(new Status(StatusCode.Unimplemented, $"RangeStream does not support {unsupported}"));
    }

    public override Task<PutResponse> Put(PutRequest request, ServerCallContext context)
    {
        CheckSize(request);
        return responder.RespondAsync<WrittenResult, PutResponse>(
            EtcdOperations.ToOperation(request), RequestKind.Write, new("put", request.Key.Memory), context, EtcdResponses.ToResponse);
    }

    public override Task<DeleteRangeResponse> DeleteRange(DeleteRangeRequest request, ServerCallContext context)
    {
        CheckSize(request);
        return responder.RespondAsync<DeletedResult, DeleteRangeResponse>(
            EtcdOperations.ToOperation(request), RequestKind.Write, new("delete", request.Key.Memory), context, EtcdResponses.ToResponse);
    }

    public override Task<TxnResponse> Txn(TxnRequest request, ServerCallContext context)
    {
        if (TransactionDepth.FindRefusal(TransactionDepth.Of(request)) is { } refusal)
        {
            throw refusal;
        }

        var operation = EtcdOperations.ToOperation(request);
        var kind = EtcdOperations.KindOf(request);
        if (kind == RequestKind.Write)
        {
            CheckSize(request);
        }

        return responder.RespondAsync<TransactionResult, TxnResponse>(operation, kind, "txn", context, EtcdResponses.ToResponse);
    }

    public override async Task<CompactionResponse> Compact(CompactionRequest request, ServerCallContext context)
    {
        var operation = new CompactOperation(request.Revision);
        var result = await store.RunAsync<CompactedResult>(operation, RequestKind.Write, $"compact {request.Revision}", context);
        await (request.Physical ? store.AwaitSweepAsync(context) : Task.CompletedTask);
        return new CompactionResponse { Header = store.HeaderAt(result.Revision) };
    }

    private static RequestKind KindOf(RangeRequest request) =>
        request.Serializable ? RequestKind.SerializableRead : RequestKind.LinearizableRead;

    private void CheckSize(IMessage request)
    {
        if (request.CalculateSize() > options.MaxRequestBytes)
        {
            throw new RpcException(EtcdStatus.RequestTooLarge);
        }
    }

    private static string? FindUnsupportedInStream(RangeRequest request, RangeOperation range)
    {
        if (request.SortOrder != RangeRequest.Types.SortOrder.None && range is not { SortBy: KeyField.Key, IsDescending: false })
        {
            return "custom sort orders";
        }

        return range is { MinModRevision: 0, MaxModRevision: 0, MinCreateRevision: 0, MaxCreateRevision: 0 } ? null : "revision filters";
    }
}
