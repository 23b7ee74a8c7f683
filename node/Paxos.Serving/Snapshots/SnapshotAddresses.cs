using Paxos.Store.Values;

namespace Paxos.Serving.Snapshots;

/// <summary>
/// The file addresses of a snapshot's large values, which are stored separately in value files. They are local to one learner, and never
/// sent to another.
/// </summary>
/// <param name="Addresses">The address of each large value, in snapshot order; 0 for one that is not fetched yet.</param>
/// <param name="NextFile">An exclusive upper bound on the value file numbers that this snapshot and older ones refer to.</param>
public sealed record SnapshotAddresses(IReadOnlyList<long> Addresses, long NextFile)
{
    /// <summary>The numbers of the value files that the snapshot needs.</summary>
    public IReadOnlySet<long> FindFiles() => Addresses.Where(address => address != 0).Select(ValuePlace.FileOf).ToHashSet();
}
