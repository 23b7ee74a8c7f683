namespace Paxos.Protocol.Store.Values;

/// <summary>Value files that discard all writes, for a store whose large values will never be read.</summary>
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
