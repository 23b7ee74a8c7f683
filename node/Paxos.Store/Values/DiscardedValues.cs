namespace Paxos.Store.Values;

/// <summary>
/// A no-op implementation of the files that store large values. It finds no existing files and discards all writes (an empty error string
/// means success). It is for a store whose large values will never be read.
/// </summary>
public sealed class DiscardedValues : IValueFiles
{
    /// <inheritdoc/>
    public IReadOnlyList<(long File, long Bytes)> Found => [];

    /// <inheritdoc/>
    public bool TryRead(long address, Span<byte> value) => false;

    /// <inheritdoc/>
    public string Write(long address, IReadOnlyList<ReadOnlyMemory<byte>> values) => string.Empty;

    /// <inheritdoc/>
    public void Sync()
    {
    }

    /// <inheritdoc/>
    public void Delete(long file)
    {
    }
}
