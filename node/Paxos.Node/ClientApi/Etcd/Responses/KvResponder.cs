using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos.Etcd;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Views;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// Serves etcd's Range, DeleteRange and Txn calls, whose responses can have any size, in bounded memory. The data is on a learner (a
/// replica of the store), which may be another process.
/// </summary>
/// <remarks>
/// A response takes one of three paths:
/// 1. A small result arrives whole, and is returned to gRPC.
/// 2. For a large result the learner sends an outline: the result with keys left out. <see cref="CutAnswer"/> derives the scans (range
/// reads) that fetch those keys. They are streamed to the caller in chunks (slices) from a read snapshot on the learner (a view).
/// 3. A write's result arrives whole, but exceeds the connection's share of memory. Its keys are dropped, and streamed as in 2.
/// </remarks>
internal sealed class KvResponder(EtcdStore store, ViewOpener views, ResponseBudget budget, SlowCallers slowCallers)
{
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
        using var reservation = kind == RequestKind.Write
            ? await budget.ReserveBufferedAsync(operation, StoreLimits.WriteResponseBytesMax, store, context)
            : null;
        var result = await RunAsync(operation, kind, summary, context);
        var header = store.HeaderAt(ResultRevision.Of(result));

        // Settle resizes the reservation to the result, and returns false if that exceeds the connection's share of memory.
        if (reservation is not null && !budget.Settle(reservation, result)
            && await TryStreamAsync(operation, result, context) is var (outline, stream))
        {
            // A caller that pauses now holds a few slices instead of the whole result.
            result = null!;
            reservation.Dispose();
            await WriteAsync(outline, Task.FromResult(stream), context, complete => toResponse((TResult)complete, header));
            return ResponseWriter.EndCall<TResponse>(context);
        }

        // An outline is the result without the keys that are still to be streamed.
        if (result is ViewResult || CutAnswer.IsTruncated(operation, result))
        {
            var opened = result as ViewResult;
            var truncated = new CutAnswer(operation, opened?.Outline ?? result, header.Revision);
            await WriteAsync(truncated, OpenAsync(truncated, opened, context), context, complete => toResponse((TResult)complete, header));
            return ResponseWriter.EndCall<TResponse>(context);
        }

        var response = toResponse((TResult)result, header);
        return reservation is null ? response : await CreateWriter(context).WriteIfLargeAsync(response);
    }

    /// <summary>Serves a call of <c>RangeStream</c>.</summary>
    /// <exception cref="RpcException">The call fails.</exception>
    public async Task StreamAsync(
        RangeOperation range, RequestKind kind, IServerStreamWriter<RangeStreamResponse> target, ServerCallContext context)
    {
        var summary = new RequestSummary("read", range.Key);
        var result = await RunAsync(range, kind, summary, context);
        var header = store.HeaderAt(ResultRevision.Of(result));
        if (result is RangeResult small && !CutAnswer.IsTruncated(range, small))
        {
            await target.WriteAsync(new() { RangeResponse = EtcdResponses.ToResponse(small, header) }, context.CancellationToken);
            return;
        }

        var opened = result as ViewResult;
        var scans = new CutAnswer(range, opened?.Outline ?? result, header.Revision).Scans;
        using var stream = await views.OpenAsync(context, Credentials.Of(context), scans, opened, context.CancellationToken);
        store.Recorder.CountStreamedBytes(context, range, stream.Sizes[0].Bytes);
        var finalChunk = new RangeResponse { Header = header, More = stream.Sizes[0].More, Count = stream.Sizes[0].Count };
        await CreateWriter(context).WriteChunksAsync(stream, finalChunk);
    }

    private static RpcException Exhausted(string text) => new(new Status(StatusCode.ResourceExhausted, $"etcdserver: {text}"));

    private ResponseWriter CreateWriter(ServerCallContext context) => new(context, slowCallers, context.CancellationToken);

    // Not async, to keep small reads cheap. A bounded read returns a small result directly, and opens a view for a large one.
    private Task<OperationResult> RunAsync(Operation operation, RequestKind kind, RequestSummary summary, ServerCallContext context)
    {
        var sent = kind == RequestKind.Write
            ? operation
            : new BoundedReadOperation(operation, ResponseBudget.SmallResponseBytesMax, ResponseBudget.SliceBytes);
        return store.RunAsync<OperationResult>(sent, kind, summary, context);
    }

    // Reopens a write's result as a stream. Null if its keys cannot be reread, as after a compaction; the buffered result is then sent.
    private async Task<(CutAnswer, StreamedResponse)?> TryStreamAsync(
        Operation operation, OperationResult result, ServerCallContext context)
    {
        var outline = new CutAnswer(operation, ResponseSizes.WithoutKeys(result), ResultRevision.Of(result));
        try
        {
            return (outline, await OpenAsync(outline, opened: null, context, countedBytes: RequestSource.BytesOf(result)));
        }
        catch (RpcException)
        {
            return null;
        }
    }

    private async Task<StreamedResponse> OpenAsync(
        CutAnswer truncated, ViewResult? opened, ServerCallContext context, long countedBytes = 0)
    {
        var stream = truncated.IsUnreadable
            ? throw Exhausted($"in a transaction whose response exceeds {StoreLimits.WriteResponseBytesMax} bytes, "
                + "a range must come before or after all writes to its keys")
            : await views.OpenAsync(context, Credentials.Of(context), truncated.Scans, opened, context.CancellationToken);
        store.Recorder.CountStreamedBytes(context, truncated.Scans[0].Source, stream.Sizes.Sum(size => size.Bytes) - countedBytes);
        return stream;
    }

    private async Task WriteAsync(
        CutAnswer truncated, Task<StreamedResponse> opening, ServerCallContext context, Func<OperationResult, IMessage> toResponse)
    {
        try
        {
            using var stream = await opening;
            var response = toResponse(truncated.Complete(stream.Sizes, ResponseLayout.Marker));
            long[] lengths = [.. stream.Sizes.Select(size => size.Bytes).Where(bytes => bytes > 0)];
            await CreateWriter(context).WriteAsync(response, ResponseWriter.KeyMarker, stream, lengths);
        }
        catch (RpcException failure) when (truncated.HasWritten)
        {
            throw Exhausted(
                $"the request was executed at revision {truncated.Revision}, but its response could not be read ({failure.Status.Detail})");
        }
    }
}
