using Paxos.Node.Settings;
using Paxos.Protocol;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Gossip.Swim;
using Paxos.Protocol.Roles;

namespace Paxos.Node.FlowControl;

/// <summary>
/// Decides when a learner may enable key-value separation, and computes how large a store its disk can hold. Writes are refused before
/// the disk is full, because deletion, compaction and garbage collection need free space too.
/// </summary>
internal sealed class LearnerSpace
{
    // A put is written to the acceptor's journal, the learner's log and a value file, which may share a disk.
    private const int DiskPerStoreByte = 3;

    // Gossip discovers every running node well within this time.
    private static readonly TimeSpan GossipTime = TimeSpan.FromSeconds(10);

    private Instant? leaderKnownSince;

    /// <summary>How large the store may be; 0 if the reserve is reached, null if it is not known or the store is all in memory.</summary>
    public long? CapacityBytes { get; private set; }

    /// <summary>Whether every node supports key-value separation. After a start, gossip may not know the older ones yet.</summary>
    /// <param name="versions">Those of the members that gossip knows, by name.</param>
    /// <param name="expected">The nodes that the learner knows by other means.</param>
    public static bool KnowsNoOlderNode(IReadOnlyDictionary<string, string> versions, IEnumerable<string> expected, TimeSpan ledFor) =>
        !versions.Values.Any(version => ProgramVersion.IsOlder(version, FeatureVersions.KeyValueSeparation))
        && (ledFor >= GossipTime || expected.All(name => versions.GetValueOrDefault(name, "").Length > 0));

    /// <summary>Called after each tick by the owner of the event loop.</summary>
    public void AfterTick(Learner learner, Membership membership, Instant now)
    {
        leaderKnownSince = learner.Leader.Length > 0 ? leaderKnownSince ?? now : null;
        var maySeparateValues = learner.WantsValuesApart && leaderKnownSince is { } since && KnowsNoOlderNode(
            membership.Members.ToDictionary(member => member.Name, member => member.Version),
            learner.Configuration!.Acceptors.Select(acceptor => acceptor.Name).Append(learner.Leader),
            TimeSpan.FromMilliseconds(now.Since(since)));
        learner.MayProposeValueSeparation = maySeparateValues;
    }

    /// <summary>Updates <see cref="CapacityBytes"/>. Called once a second on the event loop.</summary>
    public void MeasureDisk(Learner learner)
    {
        var left = learner.Headroom?.WritableBytes / DiskPerStoreByte;
        var storeBytes = learner.Headroom?.StoreBytes;

        // Gossip sends each change to every node, so the reported capacity is kept while it is roughly right.
        var isNear = CapacityBytes - storeBytes is var reported && reported > left / 2 && reported <= left;
        if (left <= 0)
        {
            CapacityBytes = 0;
        }
        else if (!isNear)
        {
            CapacityBytes = storeBytes + (left * 3 / 4);
        }
    }
}
