using Paxos.Linearizability.Models;
using Paxos.Store;

namespace Paxos.Linearizability.ByRevision;

/// <summary>What answers say about where their calls stand.</summary>
internal static class ReportedRevisions
{
    /// <summary>
    /// Where an answered call stands by its own answer, and whether it made the revision; null when the answer is a refusal, which
    /// carries no revision.
    /// </summary>
    public static Placed? Place(StoreCall call) => call.Result switch
    {
        WrittenResult written => new Placed(call, written.Revision, IsMaker: true),
        DeletedResult deleted => new Placed(call, deleted.Revision, IsMaker: deleted.Deleted > 0),
        CompareAndSetResult compared => new Placed(call, compared.Revision, IsMaker: compared.Succeeded),
        CompactedResult compacted => new Placed(call, compacted.Revision, IsMaker: false),
        RangeResult range => new Placed(call, range.Revision, IsMaker: false),
        ChangesResult changes => new Placed(call, changes.Revision, IsMaker: false),
        TransactionResult transaction => new Placed(call, transaction.Revision, IsMaker: HasChanged(transaction)),
        _ => null,
    };

    /// <summary>The keys that an answer shows.</summary>
    public static IEnumerable<KeyValue> Shown(StoreCall call) => call.Result switch
    {
        RangeResult range => range.KeyValues,
        CompareAndSetResult { Current: { } current } => [current],
        _ => [],
    };

    private static bool HasChanged(OperationResult result) =>
        result is WrittenResult or DeletedResult { Deleted: > 0 } || (result is TransactionResult inner && inner.Results.Any(HasChanged));
}
