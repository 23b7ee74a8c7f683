namespace Paxos.Store;

/// <summary>A field by which keys are compared or sorted. The numeric values are serialized, and must not change.</summary>
public enum KeyField
{
    /// <summary>The key itself. Only for sorting.</summary>
    Key = 0,

    /// <summary>The number of changes since the key was created; 0 for a key that does not exist.</summary>
    Version = 1,

    /// <summary>The revision at which it was created; 0 for a key that does not exist.</summary>
    CreateRevision = 2,

    /// <summary>The revision of its last change; 0 for a key that does not exist.</summary>
    ModRevision = 3,

    /// <summary>The value. A value comparison is always false for a key that does not exist.</summary>
    Value = 4,

    /// <summary>The lease; 0 for a key without one, and for a key that does not exist. Only for comparisons.</summary>
    Lease = 5,
}

/// <summary>
/// The relation that must hold between a key's field and the given value. The numeric values are serialized, and must not change.
/// </summary>
public enum Relation
{
    /// <summary>The field is equal.</summary>
    Equal = 0,

    /// <summary>The field is greater.</summary>
    Greater = 1,

    /// <summary>The field is less.</summary>
    Less = 2,

    /// <summary>The field is different.</summary>
    NotEqual = 3,
}

/// <summary>A condition of a transaction. It must hold for every existing key of its range.</summary>
/// <param name="Key">The first key, 1 to <see cref="OperationLimits.BoundBytesMax"/> bytes.</param>
/// <param name="RangeEnd">The exclusive end, as in etcd: empty for a single key, a zero byte for no upper bound.</param>
/// <param name="Number">The number to compare with; unused for <see cref="KeyField.Value"/>.</param>
/// <param name="Value">The value to compare with; unused for the other fields.</param>
public sealed record Comparison(
    ReadOnlyMemory<byte> Key,
    ReadOnlyMemory<byte> RangeEnd,
    KeyField Field,
    Relation Relation,
    long Number,
    ReadOnlyMemory<byte> Value);
