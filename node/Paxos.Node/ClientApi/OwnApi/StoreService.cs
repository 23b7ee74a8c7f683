using System.Diagnostics;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry;
using Paxos.Serving.Health;
using Paxos.Serving.Messages;
using Paxos.Store;
using Wire = Paxos.Node.Protos.KeyValue;

namespace Paxos.Node.ClientApi.OwnApi;

/// <summary>The gRPC service Store, the node's own key-value API. client.proto documents its statuses.</summary>
internal sealed class StoreService(
    RequestStages stages,
    INodeStatusSource status,
    WholeRanges ranges,
    TimeProvider timeProvider) : Protos.Store.StoreBase
{
    // The default deadline of 5 s outlasts an election, and is short enough for interactive use.
    private static readonly ApiConventions Conventions = new(TimeSpan.FromSeconds(5), ToStatus, ToStatus);

    private readonly StoreGateway gateway = new(stages, status, timeProvider, Conventions);

    public override async Task<WriteResponse> Append(AppendRequest request, ServerCallContext context)
    {
        var operation = new AppendOperation(request.Value.Memory);
        return ToWire(await gateway.RunAsync<WrittenResult>(operation, RequestKind.Write, "write", context));
    }

    public override async Task<WriteResponse> Put(PutRequest request, ServerCallContext context)
    {
        var operation = new PutOperation(request.Key.Memory, request.Value.Memory);
        var summary = new RequestSummary("put", request.Key.Memory);
        return ToWire(await gateway.RunAsync<WrittenResult>(operation, RequestKind.Write, summary, context));
    }

    public override async Task<DeleteRangeResponse> DeleteRange(DeleteRangeRequest request, ServerCallContext context)
    {
        var operation = new DeleteRangeOperation(request.Key.Memory, request.RangeEnd.Memory);
        var summary = new RequestSummary("delete", request.Key.Memory);
        var result = await gateway.RunAsync<DeletedResult>(operation, RequestKind.Write, summary, context);
        return new DeleteRangeResponse { Revision = result.Revision, Deleted = result.Deleted };
    }

    public override async Task<CompareAndSetResponse> CompareAndSet(CompareAndSetRequest request, ServerCallContext context)
    {
        var operation = new CompareAndSetOperation(request.Key.Memory, request.Value.Memory, request.ExpectedModRevision);
        var summary = new RequestSummary("cas", request.Key.Memory);
        var result = await gateway.RunAsync<OperationResult>(operation, RequestKind.Write, summary, context);
        if (result is not OutlineResult { Outline: CompareAndSetResult failed })
        {
            return ToWire((CompareAndSetResult)result);
        }

        var key = new RangeOperation(operation.Key, default, Limit: 0, failed.Revision, MinModRevision: 0);
        using var current =
            await ranges.ReadAsync(gateway, key, RequestKind.LinearizableRead, summary: null, context, context.CancellationToken);
        return await current.RespondAsync(ToWire(failed with { Current = current.Result.KeyValues[0] }), context);
    }

    public override async Task<CompactResponse> Compact(CompactRequest request, ServerCallContext context)
    {
        var operation = new CompactOperation(request.Revision);
        var result = await gateway.RunAsync<CompactedResult>(operation, RequestKind.Write, $"compact {request.Revision}", context);
        return new CompactResponse { Revision = result.Revision };
    }

    public override async Task<RangeResponse> Range(RangeRequest request, ServerCallContext context)
    {
        var kind = request.Consistency switch
        {
            Consistency.Linearizable => RequestKind.LinearizableRead,
            Consistency.Serializable => RequestKind.SerializableRead,
            var other => throw new RpcException(new Status(
                StatusCode.InvalidArgument, $"consistency must be LINEARIZABLE or SERIALIZABLE. It is {(int)other}.")),
        };
        var operation = new RangeOperation(
            request.Key.Memory, request.RangeEnd.Memory, request.Limit, request.Revision, request.MinModRevision);
        var summary = new RequestSummary("read", request.Key.Memory);
        using var page = await ranges.ReadAsync(gateway, operation, kind, summary, context, context.CancellationToken);
        var response = new RangeResponse { Revision = page.Result.Revision, More = page.Result.More, Count = page.Result.Count };
        response.Kvs.AddRange(page.Result.KeyValues.Select(ToWire));
        return await page.RespondAsync(response, context);
    }

    private static CompareAndSetResponse ToWire(CompareAndSetResult result) => new()
    {
        Succeeded = result.Succeeded,
        Revision = result.Revision,
        Current = result.Current is { } current ? ToWire(current) : null,
    };

    private static WriteResponse ToWire(WrittenResult written) => new()
    {
        Revision = written.Revision,
        Key = UnsafeByteOperations.UnsafeWrap(written.Key),
    };

    // The bytes are not copied, because results never change.
    private static Wire ToWire(Paxos.Store.KeyValue keyValue) => new()
    {
        Key = UnsafeByteOperations.UnsafeWrap(keyValue.Key),
        Value = UnsafeByteOperations.UnsafeWrap(keyValue.Value),
        CreateRevision = keyValue.CreateRevision,
        ModRevision = keyValue.ModRevision,
        Version = keyValue.Version,
    };

    private static Status ToStatus(ClientResponse response) => response.Kind switch
    {
        ClientResponseKind.Overloaded =>
            new Status(StatusCode.ResourceExhausted, $"Too many requests: {response.Reason}. Nothing was stored."),
        ClientResponseKind.NoSpace => new Status(
            StatusCode.ResourceExhausted, $"Too few acceptors have disk space: {response.Reason}. Nothing was stored."),
        ClientResponseKind.Unavailable => new Status(StatusCode.Unavailable, $"Timed out: {response.Reason}. Nothing was stored."),
        ClientResponseKind.ResultUnknown => new Status(
            StatusCode.DeadlineExceeded, $"No response in time: {response.Reason}. The request may or may not have been applied."),
        ClientResponseKind.SessionExpired => new Status(
            StatusCode.Aborted, $"The session expired: {response.Reason}. The request may or may not have been applied."),
        _ => throw new UnreachableException($"Unexpected response kind {response.Kind}."),
    };

    private static Status ToStatus(FailedResult failed) => failed.Error switch
    {
        StoreError.Compacted or StoreError.FutureRevision => new Status(StatusCode.OutOfRange, failed.Message),
        StoreError.ResultForgotten => new Status(StatusCode.Aborted, failed.Message),
        StoreError.QuotaExceeded => new Status(StatusCode.ResourceExhausted, $"The cluster {failed.Message}. Nothing was stored."),
        StoreError.ReadOnlyReplica => new Status(StatusCode.FailedPrecondition, $"Nothing was stored, because {failed.Message}."),
        StoreError.ReplicaUnavailable => new Status(StatusCode.Unavailable, $"Nothing was done, because {failed.Message}."),
        StoreError.ValueLost => new Status(StatusCode.DataLoss, failed.Message),
        StoreError.PrefixFull => new Status(
            StatusCode.ResourceExhausted, "A key prefix has reached its quota; see 'paxosctl quota list'. Nothing was stored."),
        StoreError.Corrupt => new Status(StatusCode.DataLoss, $"The cluster {HealthEvaluator.CorruptSentence}."),
        _ => new Status(StatusCode.InvalidArgument, failed.Message),
    };
}
