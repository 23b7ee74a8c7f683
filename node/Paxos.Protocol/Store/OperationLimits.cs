namespace Paxos.Protocol.Store;

/// <summary>The sizes that an operation may have.</summary>
/// <param name="KeyBytesMax">The length of a key.</param>
/// <param name="ValueBytesMax">The length of a value.</param>
/// <param name="TransactionOperationsMax">
/// The operations or comparisons in one list of a transaction. The length of a transaction's longest list is subtracted from the limit of
/// the transactions nested in it.
/// </param>
public sealed record OperationLimits(int KeyBytesMax, int ValueBytesMax, int TransactionOperationsMax)
{
    /// <summary>What learners of every version accept. Before 0.3.0 they reject more, and would then differ from the others.</summary>
    public static OperationLimits Basic { get; } = new(KeyBytesMax: 4096, ValueBytesMax: 1_572_864, TransactionOperationsMax: 128);

    /// <summary>What the store accepts. It is not a setting, because all learners must decide alike.</summary>
    public static OperationLimits Full { get; } = new(StoreLimits.EntryBytesMax, StoreLimits.EntryBytesMax, 1 << 16);

    /// <summary>The length of a range's bounds: a scan continues after the longest key from that key with a zero byte appended.</summary>
    public int BoundBytesMax => KeyBytesMax + 1;
}
