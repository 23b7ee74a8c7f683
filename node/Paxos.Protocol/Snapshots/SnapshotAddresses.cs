using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Snapshots;

/// <summary>What one learner keeps beside a snapshot that leaves its values apart. Learners differ in it, and never exchange it.</summary>
/// <param name="Addresses">That of each large value, in the snapshot's order; 0 for one that this learner has not got yet.</param>
/// <param name="NextFile">Neither this snapshot nor an older one names a value file from this number on.</param>
public sealed record SnapshotAddresses(IReadOnlyList<long> Addresses, long NextFile)
{
    /// <summary>The numbers of the value files that the snapshot needs.</summary>
    public IReadOnlySet<long> FindFiles() => Addresses.Where(address => address != 0).Select(ValuePlace.FileOf).ToHashSet();
}
