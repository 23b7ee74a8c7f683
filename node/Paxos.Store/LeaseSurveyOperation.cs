namespace Paxos.Store;

/// <summary>
/// Reads one page of the keys that have a lease, and the locks that they belong to. Like a <see cref="SurveyOperation"/>, it visits a
/// bounded number of keys, and only those that the caller may read.
/// </summary>
/// <param name="From">The first key to visit; empty for the first of the prefix.</param>
/// <param name="Lease">Only this lease's keys; 0 for all.</param>
/// <param name="Limit">
/// The maximum number of keys, of which at most <see cref="KeysMax"/> count. With 0 only locks are listed, at most that many.
/// </param>
public sealed record LeaseSurveyOperation(ReadOnlyMemory<byte> Prefix, ReadOnlyMemory<byte> From, long Lease, int Limit) : ViewOperation
{
    public const int KeysMax = 100;

    /// <summary>The keys that are listed for a lock: its holder, and the next waiters.</summary>
    public const int ContendersMax = 6;

    /// <summary>A longer value is left out. A contender's name or address is shorter.</summary>
    public const int ValueBytesMax = 256;
}

/// <summary>A key with its lease.</summary>
/// <param name="Name">At most <see cref="SurveyOperation.NameBytesMax"/> bytes of it.</param>
/// <param name="Lease">Its end is in milliseconds from now. All zero for a key without a lease.</param>
public sealed record LeasedKey(ReadOnlyMemory<byte> Name, bool IsCut, ReadOnlyMemory<byte> Value, Lease Lease);

/// <summary>A lock or an election as etcd's clients keep it: a key <c>NAME/LEASE</c> for each contender, and the oldest holds it.</summary>
/// <param name="Prefix">Its name and the slash.</param>
/// <param name="Count">The contenders that the caller may read.</param>
/// <param name="First">The oldest of them, in order. Empty if the caller may not read all, or they are too many to compare.</param>
public sealed record LockQueue(ReadOnlyMemory<byte> Prefix, long Count, IReadOnlyList<LeasedKey> First);

/// <param name="Next">The <see cref="LeaseSurveyOperation.From"/> of the next page; empty after the last.</param>
public sealed record LeaseSurveyResult(IReadOnlyList<LeasedKey> Keys, IReadOnlyList<LockQueue> Locks, ReadOnlyMemory<byte> Next)
    : OperationResult;
