namespace Paxos.Protocol.Store.Values;

/// <summary>Files that keep nothing, for a store whose large values nobody is going to read.</summary>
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
