namespace Paxos.Store;

/// <summary>The size limits of one store operation.</summary>
/// <param name="KeyBytesMax">The maximum length of a key.</param>
/// <param name="ValueBytesMax">The maximum length of a value.</param>
/// <param name="TransactionOperationsMax">
/// The maximum number of entries in a transaction's Compare, Then or Else list. As in etcd, a nested transaction's limit is its parent's
/// limit minus the length of the parent's longest list.
/// </param>
public sealed record OperationLimits(int KeyBytesMax, int ValueBytesMax, int TransactionOperationsMax)
{
    /// <summary>The limits of the node's own API.</summary>
    public static OperationLimits Basic { get; } = new(KeyBytesMax: 4096, ValueBytesMax: 1_572_864, TransactionOperationsMax: 128);

    /// <summary>
    /// The current hard limits. They are not configurable, because all learners must accept and reject the same operations.
    /// </summary>
    public static OperationLimits Full { get; } = new(StoreLimits.EntryBytesMax, StoreLimits.EntryBytesMax, 1 << 16);

    /// <summary>
    /// The maximum length of a range's bounds: one byte more than a key, because paging resumes at the last key plus a zero byte.
    /// </summary>
    public int BoundBytesMax => KeyBytesMax + 1;
}
