using Paxos.Protocol.Snapshots;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning.Values;

/// <summary>
/// Tracks the large values that one snapshot references in value files instead of storing them inline, and pins those files until it is
/// disposed. A value's "place" is its location in the files.
/// </summary>
internal sealed class SnapshotValues(AppliedState state, ValueStorage values) : IDisposable
{
    private readonly ValuePin pin = values.Log.Pin();
    private readonly long damagedCount = values.Reads.DamagedCount;
    private List<long> located = [];
    private bool lacksValues;
    private long until;

    /// <summary>Null until <see cref="Finish"/>, and for a snapshot that stores its values inline.</summary>
    public SnapshotAddresses? Addresses { get; private set; }

    /// <summary>
    /// Whether no value of the snapshot is known to be missing here. Only then may acceptors trim their logs based on it (rule W1 in
    /// protocol.md).
    /// </summary>
    public bool IsIntact => Addresses is null || (!lacksValues && damagedCount == values.Reads.DamagedCount);

    /// <summary>Records whether the current store, from which the snapshot is taken, is missing values.</summary>
    public void Freeze() => lacksValues = state.Machine.Store.Values.MissingCount > 0;

    /// <summary>Looks up a value of a fetched snapshot in the local files, so that it need not be fetched again.</summary>
    public (long Address, bool IsMissing) Locate(ValueName name, ValuePlace wanted)
    {
        var own = state.Machine.Store.Values.FindWritten(name);
        located.Add(own is { } place && place with { Address = 0 } == wanted ? place.Address : 0);
        lacksValues |= located[^1] == 0;
        return (located[^1], located[^1] == 0);
    }

    /// <summary>Records the addresses after the last chunk is encoded or fetched.</summary>
    /// <param name="addresses">The addresses that the encoder collected; null for a fetched snapshot.</param>
    public void Finish(SnapshotManifest manifest, IReadOnlyList<long>? addresses)
    {
        until = values.Log.End;
        Addresses = manifest.LeavesValuesApart ? new SnapshotAddresses(addresses ?? located, ValuePlace.FileOf(until) + 1) : null;
    }

    /// <summary>The snapshot was read from this learner's own disk.</summary>
    public void Recover(SnapshotAddresses? addresses)
    {
        Freeze();
        Addresses = addresses;
    }

    /// <summary>
    /// Requests a sync of the values, and returns whether they are durable. They must be before the snapshot is (rule W1).
    /// </summary>
    public bool MakeDurable() => Addresses is null || values.Writer.MakeDurable(until);

    /// <summary>Unpins the files and frees the addresses, which take 8 bytes per value.</summary>
    public void Dispose()
    {
        pin.Dispose();
        located = [];
        Addresses = Addresses is null ? null : Addresses with { Addresses = [] };
    }
}
