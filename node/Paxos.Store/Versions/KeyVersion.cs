using Paxos.Store.Values;

namespace Paxos.Store.Versions;

/// <summary>One version of a key; <see cref="KeyValue"/> without the key.</summary>
/// <param name="CreateRevision">The revision of the put that created the key; 0 for a deletion.</param>
/// <param name="ModRevision">The revision of the change that wrote this version.</param>
/// <param name="Version">The number of changes since the key was created, from 1; 0 for a deletion.</param>
/// <param name="Value">The value; empty for a deletion.</param>
public readonly record struct KeyVersion(
    long CreateRevision,
    long ModRevision,
    long Version,
    StoredValue Value)
{
    /// <summary>The lease that the key is attached to; 0 for none.</summary>
    public long Lease { get; init; }

    /// <summary>The position among the changes of its revision, from 0.</summary>
    public int Order { get; init; }

    /// <summary>Whether this is a deletion.</summary>
    public bool IsTombstone => Version == 0;

    /// <summary>A deletion at <paramref name="revision"/>.</summary>
    public static KeyVersion Tombstone(long revision, int order = 0) =>
        new(0, revision, 0, ReadOnlyMemory<byte>.Empty) { Order = order };
}
