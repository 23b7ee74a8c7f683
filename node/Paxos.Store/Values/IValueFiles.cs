namespace Paxos.Store.Values;

/// <summary>
/// The value files: numbered, append-only files of raw values. An address encodes a file number and an offset. Every call blocks on the
/// disk. Reads are thread-safe; other calls must come from one thread at a time.
/// </summary>
public interface IValueFiles
{
    /// <summary>The number and size of each file that existed at startup.</summary>
    public IReadOnlyList<(long File, long Bytes)> Found { get; }

    /// <summary>Fills <paramref name="value"/>; false if the file is gone, too short or unreadable.</summary>
    public bool TryRead(long address, Span<byte> value);

    /// <summary>Writes values one after the other, and creates the file if it is new.</summary>
    /// <returns>The error, such as a full disk; empty on success.</returns>
    public string Write(long address, IReadOnlyList<ReadOnlyMemory<byte>> values);

    /// <summary>Makes everything that was written durable.</summary>
    public void Sync();

    /// <summary>Deletes a file, if it exists.</summary>
    public void Delete(long file);

    /// <summary>The free space of their disk; null if it is not known.</summary>
    public long? MeasureFreeBytes() => null;
}
