using Paxos.Protocol.Store.Values;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Store.Engine;

/// <summary>A version in a <see cref="StoreView"/>. It holds none of its bytes, so a list of all may be kept in memory.</summary>
public readonly record struct ViewedVersion
{
    private readonly VersionPages pages;
    private readonly VersionId id;

    internal ViewedVersion(VersionPages pages, VersionId id) => (this.pages, this.id) = (pages, id);

    /// <summary>The length of its value.</summary>
    public int ValueLength => pages.Read(id).Value.Length;

    /// <summary>Where its value is; null if that is small.</summary>
    internal ValuePlace? Place => pages.Read(id).Value.IsLarge ? pages.SlotOf(id).Place : null;

    /// <summary>The version, for which the disk may be read.</summary>
    /// <exception cref="ValueUnreadableException">Its value is damaged or missing.</exception>
    public KeyValue Read()
    {
        var version = pages.Read(id, out var key);
        return StoreView.ToKeyValue(key, version, version.Order);
    }

    /// <summary>The version with an empty value.</summary>
    public KeyValue ReadWithoutValue()
    {
        var version = pages.Read(id, out var key);
        return StoreView.ToKeyValue(key, version with { Value = default }, version.Order);
    }
}
