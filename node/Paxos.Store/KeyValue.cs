namespace Paxos.Store;

/// <summary>
/// A key at some revision; etcd's <c>KeyValue</c>. <see cref="Version"/> 0 stands for a deletion, of which only the key and the mod
/// revision are defined. Record equality compares buffer references, not contents, so compare the encoded forms instead.
/// </summary>
/// <param name="Key">The key, 1 to <see cref="OperationLimits.KeyBytesMax"/> bytes.</param>
/// <param name="Value">The value, at most <see cref="OperationLimits.ValueBytesMax"/> bytes.</param>
/// <param name="CreateRevision">The revision of the put that created the key; 0 for a deletion.</param>
/// <param name="ModRevision">The revision of the change that wrote this version.</param>
/// <param name="Version">The number of changes since the key was created, from 1; 0 for a deletion.</param>
public sealed record KeyValue(
    ReadOnlyMemory<byte> Key,
    ReadOnlyMemory<byte> Value,
    long CreateRevision,
    long ModRevision,
    long Version)
{
    /// <summary>The lease that the key is attached to; 0 for none.</summary>
    public long Lease { get; init; }

    /// <summary>The position among the changes of its revision, from 0. It is set only in exported state, such as snapshots.</summary>
    public int Order { get; init; }

    /// <summary>Whether this is a deletion.</summary>
    public bool IsTombstone => Version == 0;
}

/// <summary>A change of one key; etcd's <c>Event</c>.</summary>
/// <param name="Current">The key after the change.</param>
/// <param name="Previous">The key before the change, if it existed, was requested and is not compacted.</param>
public sealed record Change(KeyValue Current, KeyValue? Previous)
{
    /// <summary>The approximate memory of the change, in bytes.</summary>
    public long Bytes => (long)StoreLimits.ChangeOverheadBytes + Current.Key.Length + Current.Value.Length + (Previous?.Value.Length ?? 0);
}
