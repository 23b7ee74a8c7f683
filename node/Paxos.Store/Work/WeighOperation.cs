namespace Paxos.Store.Work;

/// <summary>Asks a learner what writes would cost now. It changes nothing, and only client nodes send it.</summary>
/// <param name="Writes">Each is encoded on its own, so that a malformed one does not spoil the others.</param>
public sealed record WeighOperation(IReadOnlyList<ReadOnlyMemory<byte>> Writes) : ViewOperation;

/// <param name="Visits">The estimated work of each write, in their order.</param>
public sealed record WeightsResult(IReadOnlyList<long> Visits, StoreTotals Totals) : OperationResult;
