using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.FlowControl;
using Paxos.Node.Protos.Etcd;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Views;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// Serves etcd's Range, Put, DeleteRange and Txn calls, whose responses can have any size, in bounded memory. The data is on a learner
/// (a replica of the store), which may be another process.
/// </summary>
/// <remarks>
/// A small result arrives whole, and is returned to gRPC. For a large one the learner sends an outline: the result with keys left out.
/// <see cref="CutAnswer"/> derives the scans (range reads) that fetch those keys. They are streamed to the caller in chunks (slices) from a
/// read snapshot on the learner (a view).
/// </remarks>
internal sealed class KvResponder(EtcdStore store, ViewOpener views, ResponseBudget budget, SlowCallers slowCallers)
{
    // Longer than a caller that does not read keeps its memory, and shorter than a learner keeps an unused view.
    private static readonly TimeSpan WritePatienceMax = SendDeadline.StallTimeout + TimeSpan.FromSeconds(10);

    /// <summary>Serves a call.</summary>
    /// <param name="toResponse">Makes the response of a result.</param>
    /// <returns>The response; null if it was already written (see <see cref="ResponseWriter.EndCall"/>).</returns>
    /// <exception cref="RpcException">The call fails.</exception>
    public async Task<TResponse> RespondAsync<TResult, TResponse>(
        Operation operation,
        RequestKind kind,
        RequestSummary summary,
        ServerCallContext context,
        Func<TResult, ResponseHeader, TResponse> toResponse)
        where TResult : OperationResult
        where TResponse : class, IMessage
    {
        if (kind == RequestKind.Write && ResponseBudget.MayBeLarge(operation))
        {
            await budget.AwaitStreamingAsync(context, store.DeadlineOf(context));
        }

        var result = await RunAsync(operation, kind, summary, context);
        var header = store.HeaderAt(ResultRevision.Of(result));
        if (FindOutline(operation, result) is not { } outline)
        {
            return toResponse((TResult)result, header);
        }

        var truncated = new CutAnswer(operation, outline, header.Revision);

        // Clients repeat no write, so its response waits for memory and for a busy learner as long as the caller does.
        Patience? patience = kind == RequestKind.Write
            ? new Patience(store.TimeLeftOf(context, WritePatienceMax), OutlastsStalls: truncated.HasWritten)
            : null;
        await WriteAsync(truncated, result as ViewResult, patience, context, complete => toResponse((TResult)complete, header));
        return ResponseWriter.EndCall<TResponse>(context);
    }

    /// <summary>Serves a call of <c>RangeStream</c>.</summary>
    /// <exception cref="RpcException">The call fails.</exception>
    public async Task StreamAsync(
        RangeOperation range, RequestKind kind, IServerStreamWriter<RangeStreamResponse> target, ServerCallContext context)
    {
        var summary = new RequestSummary("read", range.Key);
        var result = await RunAsync(range, kind, summary, context);
        var header = store.HeaderAt(ResultRevision.Of(result));
        if (FindOutline(range, result) is not { } outline)
        {
            var small = EtcdResponses.ToResponse((RangeResult)result, header);
            await target.WriteAsync(new() { RangeResponse = small }, context.CancellationToken);
            return;
        }

        var opened = result as ViewResult;
        var scans = new CutAnswer(range, outline, header.Revision).Scans;
        using var stream = await views.OpenAsync(context, Credentials.Of(context), scans, opened, context.CancellationToken);
        store.Recorder.CountStreamedBytes(context, range, stream.Sizes[0].Bytes);
        var finalChunk = new RangeResponse { Header = header, More = stream.Sizes[0].More, Count = stream.Sizes[0].Count };
        await CreateWriter(context).WriteChunksAsync(stream, finalChunk);
    }

    // The result without the keys that are still to be streamed; null if it has them all.
    private static OperationResult? FindOutline(Operation operation, OperationResult result) => result switch
    {
        ViewResult view => view.Outline,
        OutlineResult written => written.Outline,
        _ => CutAnswer.IsTruncated(operation, result) ? result : null,
    };

    private ResponseWriter CreateWriter(ServerCallContext context) => new(context, slowCallers, context.CancellationToken);

    // Not async, to keep small reads cheap.
    private Task<OperationResult> RunAsync(Operation operation, RequestKind kind, RequestSummary summary, ServerCallContext context) =>
        store.RunAsync<OperationResult>(kind == RequestKind.Write ? operation : ResponseBudget.Bound(operation), kind, summary, context);

    private async Task WriteAsync(
        CutAnswer truncated, ViewResult? opened, Patience? patience, ServerCallContext context, Func<OperationResult, IMessage> toResponse)
    {
        var credentials = Credentials.Of(context);
        var cancellation = context.CancellationToken;
        try
        {
            // The view comes first, because the size of a response decides when it gets memory.
            opened ??= await views.RequestViewAsync(new ViewCaller(credentials, patience), truncated.Scans, cancellation);
            using var stream = await views.OpenAsync(context, credentials, truncated.Scans, opened, cancellation, patience);
            store.Recorder.CountStreamedBytes(context, truncated.Scans[0].Source, stream.Sizes.Sum(size => size.Bytes));
            var response = toResponse(truncated.Complete(stream.Sizes, ResponseLayout.Marker));
            long[] lengths = [.. stream.Sizes.Select(size => size.Bytes).Where(bytes => bytes > 0)];
            await CreateWriter(context).WriteAsync(response, ResponseWriter.KeyMarker, stream, lengths);
        }
        catch (RpcException failure) when (truncated.HasWritten)
        {
            throw new RpcException(EtcdStatus.Unread($" at revision {truncated.Revision}", failure.Status.Detail));
        }
    }
}
