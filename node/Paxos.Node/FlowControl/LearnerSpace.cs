using Paxos.Serving.Roles;

namespace Paxos.Node.FlowControl;

/// <summary>
/// How large a store a learner's disk can hold. Writes are refused before the disk is full, because deletion, compaction and garbage
/// collection need free space too.
/// </summary>
internal sealed class LearnerSpace
{
    // A put is written to the acceptor's journal, the learner's log and a value file, which may share a disk.
    private const int DiskPerStoreByte = 3;

    /// <summary>
    /// The largest store that the disk can hold; 0 if only the disk's reserve is free, null if unknown or without value files.
    /// </summary>
    public long? CapacityBytes { get; private set; }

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
