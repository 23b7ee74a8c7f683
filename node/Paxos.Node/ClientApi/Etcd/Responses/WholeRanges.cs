using Grpc.Core;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.FlowControl;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// Reads ranges for calls whose responses cannot be streamed, such as a page of the node's own API or an election's leader. A large
/// result is read only after its memory is reserved. Thread-safe.
/// </summary>
internal sealed class WholeRanges(ResponseBudget budget, SlowCallers slowCallers)
{
    /// <summary>Reads a range for a call.</summary>
    /// <param name="summary">What the call is recorded as; null if the read is only one of its steps.</param>
    /// <exception cref="RpcException">The read fails, or gets no memory.</exception>
    public async Task<WholeRange> ReadAsync(
        StoreGateway store,
        RangeOperation range,
        RequestKind kind,
        RequestSummary? summary,
        ServerCallContext context,
        CancellationToken cancellationToken)
    {
        var credentials = Credentials.Of(HttpCallContext.RequestOf(context));

        // Asking for the size costs a read, so it is skipped for a likely large result while the worst case fits.
        var memory = ResponseBudget.MayBeLarge(range) ? budget.TryReserveBuffered(context, StoreLimits.ResponseBytesMax) : null;
        try
        {
            if (memory is null)
            {
                var first = await RunAsync(ResponseBudget.Bound(range));
                if (first is not ViewResult view)
                {
                    return new WholeRange((RangeResult)first, null, slowCallers);
                }

                new LearnerView(store, new ViewCaller(credentials), view).Dispose();
                var bytes = Math.Min(ResponseBudget.BytesOf(view) ?? long.MaxValue, StoreLimits.ResponseBytesMax);
                memory = await budget.ReserveBufferedAsync(context, bytes, store.DeadlineOf(context));
                store.Recorder.CountStreamedBytes(context, range, bytes);
                summary = null;
            }

            var result = (RangeResult)await RunAsync(range);
            ResponseBudget.Settle(memory, RequestSource.BytesOf(result) + ((long)StoreLimits.KeyOverheadBytes * result.KeyValues.Count));
            return new WholeRange(result, memory, slowCallers);
        }
        catch
        {
            memory?.Dispose();
            throw;
        }

        Task<OperationResult> RunAsync(Operation read) => summary is { } recorded
            ? store.RunAsync<OperationResult>(read, kind, recorded, context)
            : store.RunAsync<OperationResult>(credentials, read, kind, cancellationToken);
    }
}

/// <summary>The result of a range, with the memory that is reserved for it if it may be large.</summary>
internal sealed class WholeRange(RangeResult result, ResponsePool.Grant? memory, SlowCallers slowCallers) : IDisposable
{
    public RangeResult Result => result;

    /// <inheritdoc cref="ResponseWriter.WriteIfLargeAsync"/>
    public Task<TResponse> RespondAsync<TResponse>(TResponse response, ServerCallContext context)
        where TResponse : class, Google.Protobuf.IMessage => memory is null
        ? Task.FromResult(response)
        : new ResponseWriter(context, slowCallers, context.CancellationToken).WriteIfLargeAsync(response);

    public void Dispose() => memory?.Dispose();
}
