using Paxos.Linearizability.ByRevision;
using Paxos.Linearizability.Models;
using Paxos.Store;

namespace Paxos.Processes.Load;

/// <summary>One write of a load.</summary>
/// <param name="IssuedAt">When, on the load's clock.</param>
/// <param name="AnsweredAt">When the answer came; only for one that was acknowledged.</param>
/// <param name="Revision">The revision that it was acknowledged with; null when it may or may not have
/// happened.</param>
internal sealed record WriteRecord(TimeSpan IssuedAt, TimeSpan? AnsweredAt, long? Revision)
{
    /// <summary>Whether it was acknowledged, and so must never be lost.</summary>
    public bool IsAcknowledged => Revision is not null;

    /// <summary>Whether a call is a put, a deletion or a transaction.</summary>
    public static bool IsOfKeys(StoreCall call) => call.Operation is PutOperation or DeleteRangeOperation or TransactionOperation;

    /// <summary>Such a call as it was recorded.</summary>
    public static WriteRecord FromCall(StoreCall call) => new(
        CallRecorder.Time(call.InvokedAt),
        call.IsAnswered ? CallRecorder.Time(call.ReturnedAt) : null,
        ReportedRevisions.Place(call)?.Revision);
}
