using Paxos.Node.Settings;
using Paxos.Protocol;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Gossip.Swim;
using Paxos.Protocol.Roles;

namespace Paxos.Node.FlowControl;

/// <summary>
/// Two checks for a learner (a replica of the store). First, whether it may enable key-value separation, which moves large values from
/// memory to value files on disk: every node's version must support that. Second, how large a store its disk can then hold. Writes are
/// refused before the disk is full, because deletion, compaction and garbage collection need free space too.
/// </summary>
internal sealed class LearnerSpace
{
    // A put is written to the acceptor's journal, the learner's log and a value file, which may share a disk.
    private const int DiskPerStoreByte = 3;

    // Gossip discovers every running node well within this time.
    private static readonly TimeSpan GossipDiscoveryTime = TimeSpan.FromSeconds(10);

    private Instant? leaderKnownSince;

    /// <summary>
    /// The largest store that the disk can hold; 0 if only the disk's reserve is free, null if unknown or without value files.
    /// </summary>
    public long? CapacityBytes { get; private set; }

    /// <summary>Whether every node supports key-value separation. After a start, gossip may not know the older ones yet.</summary>
    /// <param name="versions">The program version of each member that gossip knows, by node name.</param>
    /// <param name="expected">The acceptors and the leader, whose versions are required until gossip has settled.</param>
    public static bool KnowsNoOlderNode(
        IReadOnlyDictionary<string, string> versions, IEnumerable<string> expected, TimeSpan leaderKnownFor) =>
        !versions.Values.Any(version => ProgramVersion.IsOlder(version, FeatureVersions.KeyValueSeparation))
        && (leaderKnownFor >= GossipDiscoveryTime || expected.All(name => versions.GetValueOrDefault(name, "").Length > 0));

    /// <summary>Called after each tick by the owner of the event loop.</summary>
    public void AfterTick(Learner learner, Membership membership, Instant now)
    {
        leaderKnownSince = learner.Leader.Length > 0 ? leaderKnownSince ?? now : null;

        var maySeparateValues = learner.WantsValueSeparation && leaderKnownSince is { } since && KnowsNoOlderNode(
            membership.Members.ToDictionary(member => member.Name, member => member.Version),
            learner.Configuration!.Acceptors.Select(acceptor => acceptor.Name).Append(learner.Leader),
            TimeSpan.FromMilliseconds(now.Since(since)));
        learner.MayProposeValueSeparation = maySeparateValues;
    }

    /// <summary>Updates <see cref="CapacityBytes"/>. Called once a second on the event loop.</summary>
    public void MeasureDisk(Learner learner)
    {
        // How much the store can still grow. Headroom is the latest measurement of the learner's disk.
        var growthBytes = learner.Headroom?.WritableBytes / DiskPerStoreByte;
        var storeBytes = learner.Headroom?.StoreBytes;

        // Gossip sends each change to every node, so changes are kept rare: report three quarters of the possible growth, and keep that
        // figure while it allows between half and all of the possible growth.
        var isCloseEnough =
            CapacityBytes - storeBytes is var reportedGrowth && reportedGrowth > growthBytes / 2 && reportedGrowth <= growthBytes;
        if (growthBytes <= 0)
        {
            CapacityBytes = 0;
        }
        else if (!isCloseEnough)
        {
            CapacityBytes = storeBytes + (growthBytes * 3 / 4);
        }
    }
}
