using Paxos.Serving.Snapshots;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning.Values;

/// <summary>
/// Tracks the large values that one snapshot references in value files instead of storing them inline, and pins those files (keeps them
/// from being deleted) until it is disposed. A value's "place" is its location in the files.
/// </summary>
/// <remarks>
/// Value files hold a learner's large values, as blob files do in RocksDB. Together they form the value log, and an address is a position
/// in that log. For each snapshot that is written, <c>Freeze</c> (a local snapshot) or <c>Locate</c> (one fetched from another learner)
/// finds out whether values are missing here, <c>Finish</c> records the addresses, and <c>MakeDurable</c> has the files synced.
/// </remarks>
internal sealed class SnapshotValues(AppliedState state, ValueStorage values) : IDisposable
{
    private readonly ValuePin pin = values.Log.Pin();
    private readonly long damagedCountAtStart = values.Reads.DamagedCount;
    private List<long> localAddresses = [];
    private bool lacksValues;

    // The end of the value log when the snapshot was finished. Everything below this address must become durable.
    private long until;

    /// <summary>Null until <see cref="Finish"/>, and for a snapshot that stores its values inline.</summary>
    public SnapshotAddresses? Addresses { get; private set; }

    /// <summary>
    /// Whether no value of the snapshot is known to be missing here. Only then may acceptors trim their logs based on it (rule W1 in
    /// protocol.md).
    /// </summary>
    public bool IsIntact => Addresses is null || (!lacksValues && damagedCountAtStart == values.Reads.DamagedCount);

    /// <summary>Records whether the current store, from which the snapshot is taken, is missing values.</summary>
    public void Freeze() => lacksValues = state.Machine.Store.Values.MissingCount > 0;

    /// <summary>Looks up a value of a fetched snapshot in the local files, so that it need not be fetched again.</summary>
    public (long Address, bool IsMissing) Locate(ValueName name, ValuePlace expected)
    {
        var localCopy = state.Machine.Store.Values.FindWritten(name);

        // Use the local copy if it matches in everything but its address. Address 0 means that the value is missing.
        localAddresses.Add(localCopy is { } place && place with { Address = 0 } == expected ? place.Address : 0);
        lacksValues |= localAddresses[^1] == 0;
        return (localAddresses[^1], localAddresses[^1] == 0);
    }

    /// <summary>Records the addresses after the last chunk is encoded or fetched.</summary>
    /// <param name="addresses">The addresses that the encoder collected; null for a fetched snapshot.</param>
    public void Finish(SnapshotManifest manifest, IReadOnlyList<long>? addresses)
    {
        until = values.Log.End;
        Addresses = manifest.HasSeparatedValues ? new SnapshotAddresses(addresses ?? localAddresses, ValuePlace.FileOf(until) + 1) : null;
    }

    /// <summary>The snapshot was read from this learner's own disk.</summary>
    public void Recover(SnapshotAddresses? addresses)
    {
        Freeze();
        Addresses = addresses;
    }

    /// <summary>
    /// Requests an fsync of the values, and returns whether they are durable. The snapshot must not become durable before them (rule W1).
    /// </summary>
    public bool MakeDurable() => Addresses is null || values.Writer.MakeDurable(until);

    /// <summary>Unpins the files and frees the addresses, which take 8 bytes per value.</summary>
    public void Dispose()
    {
        pin.Dispose();
        localAddresses = [];
        Addresses = Addresses is null ? null : Addresses with { Addresses = [] };
    }
}
