namespace Paxos.Protocol.Store;

/// <summary>The size limits of one store operation.</summary>
/// <param name="KeyBytesMax">The maximum length of a key.</param>
/// <param name="ValueBytesMax">The maximum length of a value.</param>
/// <param name="TransactionOperationsMax">
/// The maximum number of operations or comparisons in one list of a transaction. The length of a transaction's longest list is subtracted
/// from the limit of the transactions nested in it.
/// </param>
public sealed record OperationLimits(int KeyBytesMax, int ValueBytesMax, int TransactionOperationsMax)
{
    /// <summary>
    /// The limits that learners of every version accept. A learner before 0.3.0 rejects larger operations, and would diverge.
    /// </summary>
    public static OperationLimits Basic { get; } = new(KeyBytesMax: 4096, ValueBytesMax: 1_572_864, TransactionOperationsMax: 128);

    /// <summary>What the store accepts. It is not a setting, because all learners must decide alike.</summary>
    public static OperationLimits Full { get; } = new(StoreLimits.EntryBytesMax, StoreLimits.EntryBytesMax, 1 << 16);

    /// <summary>
    /// The maximum length of a range's bounds: one byte more than a key, because paging resumes at the last key plus a zero byte.
    /// </summary>
    public int BoundBytesMax => KeyBytesMax + 1;
}
