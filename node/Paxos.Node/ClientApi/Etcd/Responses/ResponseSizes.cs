using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Responses;

/// <summary>
/// Estimates and measures the size of key-value responses, so that the node that serves a call can reserve memory for them. The data comes
/// from a learner (a replica of the store). A view is a read snapshot that a learner opens for a large result.
/// </summary>
internal static class ResponseSizes
{
    // A range with a limit up to this counts as small. Locks and elections have a limit of 1.
    private const int SmallRangeKeysMax = 8;

    // Revisions, version, lease and tags.
    private const int EncodedKeyMetadataBytes = 32;

    /// <summary>Whether the response can have many keys.</summary>
    public static bool MayBeLarge(Operation operation) => operation switch
    {
        DeleteRangeOperation delete => delete.ReturnsPrevious && !delete.RangeEnd.IsEmpty,
        RangeOperation range => !range.RangeEnd.IsEmpty && !range.HasCountOnly && range.Limit is <= 0 or > SmallRangeKeysMax,
        TransactionOperation transaction => transaction.Then.Any(MayBeLarge) || transaction.Else.Any(MayBeLarge),
        _ => false,
    };

    /// <summary>Asks a learner how large the response would be now; null if it cannot say immediately.</summary>
    /// <exception cref="Grpc.Core.RpcException">No learner responds.</exception>
    public static async Task<long?> EstimateAsync(
        Operation operation, StoreGateway store, Credentials caller, TimeSpan deadline, CancellationToken cancellationToken)
    {
        var reads = new TransactionOperation([], [.. ReadsOf(operation)], []);

        // A bounded read returns a small result directly; for a large one the learner opens a view and reports its size.
        var bounded = new BoundedReadOperation(reads, ResponseBudget.SmallResponseBytesMax, ResponseBudget.SliceBytes);

        // A cancelled read would leave its view (a read snapshot on the learner) open.
        var result = await store.TryRunAsync(caller, bounded, RequestKind.SerializableRead, deadline, CancellationToken.None);
        if (result is ViewResult openedView)
        {
            new LearnerView(store, caller, openedView).Dispose();
        }

        // Each range may also return the transaction's own puts, so their size (WriteGrowth.Known) is added once per range.
        cancellationToken.ThrowIfCancellationRequested();
        return (reads.Then.Count * WriteGrowth.Known(operation)) + result switch
        {
            ViewResult view => BytesOf(view),
            FailedResult => null,
            _ => BytesOf(result),
        };
    }

    /// <summary>The size of a view's entries; null until the learner has computed it.</summary>
    public static long? BytesOf(ViewResult? view) => view is { Sizes.Count: > 0 } ? view.Sizes.Sum(size => size.Bytes) : null;

    public static long BytesOf(OperationResult result) => result switch
    {
        RangeResult range => range.KeyValues.Sum(BytesOfKey),
        DeletedResult deleted => deleted.Previous.Sum(BytesOfKey),
        WrittenResult { Previous: { } previous } => BytesOfKey(previous),
        TransactionResult transaction => transaction.Results.Sum(BytesOf),
        _ => 0,
    };

    /// <summary>The result with its keys removed and marked as truncated. It shares no buffer with the original.</summary>
    public static OperationResult WithoutKeys(OperationResult result) => result switch
    {
        RangeResult { KeyValues.Count: > 0 } range => range with { KeyValues = [], More = true },
        DeletedResult deleted => deleted with { Previous = [] },
        WrittenResult written => written with { Key = written.Key.ToArray(), Previous = null },
        TransactionResult transaction => transaction with { Results = [.. transaction.Results.Select(WithoutKeys)], IsTruncated = true },
        _ => result,
    };

    private static long BytesOfKey(KeyValue pair) => EncodedKeyMetadataBytes + pair.Key.Length + pair.Value.Length;

    private static IEnumerable<Operation> ReadsOf(Operation operation) => operation switch
    {
        RangeOperation => [operation],
        DeleteRangeOperation { ReturnsPrevious: true } delete => [new RangeOperation(delete.Key, delete.RangeEnd, 0, 0, 0)],
        PutOperation { ReturnsPrevious: true } put => [new RangeOperation(put.Key, default, 0, 0, 0)],
        TransactionOperation transaction => transaction.Then.Concat(transaction.Else).SelectMany(ReadsOf),
        _ => [],
    };
}
