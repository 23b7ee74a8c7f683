namespace Paxos.Store.Values;

/// <summary>
/// The value of one version of a key: its bytes if they are in memory, otherwise its location in a value file. Its length is always known.
/// </summary>
public readonly struct StoredValue
{
    private readonly ReadOnlyMemory<byte> bytes;

    public StoredValue(ReadOnlyMemory<byte> bytes) => this.bytes = bytes;

    public StoredValue(ColdValue cold) => Cold = cold;

    /// <summary>The reference to the value on disk; null if the bytes are in memory.</summary>
    public ColdValue? Cold { get; }

    public int Length => Cold is null ? bytes.Length : Cold.Place.Length;

    public bool IsLarge => Length > ValuePlace.SmallBytesMax;

    public static implicit operator StoredValue(ReadOnlyMemory<byte> bytes) => new(bytes);

    /// <summary>Returns the bytes. If they are not in memory, <see cref="ValueReader.Read"/> loads them.</summary>
    public ReadOnlyMemory<byte> Read() => Cold is null ? bytes : Cold.Reader.Read(Cold);
}

/// <summary>
/// Identifies a value on all learners. It is unique, because a key changes at most once per revision (rule M1 in protocol.md).
/// </summary>
public readonly record struct ValueName(ReadOnlyMemory<byte> Key, long Revision);

/// <summary>A large value that is not in memory. <c>Place</c> is its file address, length and checksum.</summary>
/// <param name="IsMissing">Whether it is known to be unreadable: it is damaged, or not yet fetched from another learner.</param>
public sealed record ColdValue(ValueReader Reader, ValueName Name, ValuePlace Place, bool IsMissing);

/// <summary>A value is needed, and the value files do not have it.</summary>
public sealed class ValueUnreadableException : Exception
{
    internal ValueUnreadableException(ColdValue value)
        : base($"The value of revision {value.Name.Revision} in the value file {value.Place.File} is damaged or missing.") => Value = value;

    public ColdValue Value { get; }
}
