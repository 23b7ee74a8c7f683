using Paxos.Protocol.Snapshots;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning.Values;

/// <summary>The values of one snapshot that is made or fetched. It keeps their files until it is disposed.</summary>
internal sealed class SnapshotValues(AppliedState state, ValueKeeper values) : IDisposable
{
    private readonly ValuePin pin = values.Log.Pin();
    private readonly long losses = values.Reads.Losses;
    private List<long> located = [];
    private bool lacksValues;
    private long until;

    /// <summary>Null until <see cref="Finish"/>, and for a snapshot that has its values.</summary>
    public SnapshotAddresses? Addresses { get; private set; }

    /// <summary>Whether this learner has every value of the snapshot, for all that it knows. Only then does it count (rule W1).</summary>
    public bool IsWhole => Addresses is null || (!lacksValues && losses == values.Reads.Losses);

    /// <summary>The snapshot is of this learner's present state.</summary>
    public void Freeze() => lacksValues = state.Machine.Store.Values.MissingCount > 0;

    /// <summary>For a fetched snapshot: a value that the present store has in a file need not be fetched.</summary>
    public (long Address, bool IsMissing) Locate(ValueName name, ValuePlace wanted)
    {
        var own = state.Machine.Store.Values.FindWritten(name);
        located.Add(own is { } place && place with { Address = 0 } == wanted ? place.Address : 0);
        lacksValues |= located[^1] == 0;
        return (located[^1], located[^1] == 0);
    }

    /// <summary>All chunks are made or fetched.</summary>
    /// <param name="addresses">Those of the encoder; null for a fetched snapshot.</param>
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

    /// <summary>Whether its values are durable, so that the snapshot may become so (rule W1). If not, they are made so.</summary>
    public bool MakeDurable() => Addresses is null || values.Writer.MakeDurable(until);

    /// <summary>Lets the files go, and forgets the addresses, which take 8 bytes for each value.</summary>
    public void Dispose()
    {
        pin.Dispose();
        located = [];
        Addresses = Addresses is null ? null : Addresses with { Addresses = [] };
    }
}
