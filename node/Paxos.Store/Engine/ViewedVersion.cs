using Paxos.Store.Values;
using Paxos.Store.Versions;

namespace Paxos.Store.Engine;

/// <summary>
/// A handle to one version of a key in an immutable copy of the store (<see cref="StoreView"/>). It holds no key or value bytes, so a list
/// of all versions is cheap.
/// </summary>
public readonly record struct ViewedVersion
{
    private readonly VersionPages pages;
    private readonly VersionId id;

    internal ViewedVersion(VersionPages pages, VersionId id)
    {
        this.pages = pages;
        this.id = id;
    }

    /// <summary>The length of its value.</summary>
    public int ValueLength => pages.Read(id).Value.Length;

    /// <summary>The location of its value in the value files; null for a small value, which is stored inline.</summary>
    public ValuePlace? Place => pages.Read(id).Value.IsLarge ? pages.SlotOf(id).Place : null;

    /// <summary>Reads the version. It may block on the disk.</summary>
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
