using Paxos.Node.Monitoring.Health;
using Paxos.Node.Settings;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Roles;

namespace Paxos.Node.Reporting;

/// <summary>
/// Tells a learner what only its process knows, and finds how large a store its disk holds. Writes are refused before the disk is full,
/// because deleting, compacting and packing need room too.
/// </summary>
internal sealed class LearnerSpace(string folder)
{
    /// <summary>What stays free beside two snapshots: for packing a file, and for the journals of learner and acceptor.</summary>
    public const long ReserveBytes = 256 << 20;

    // A put is written to the acceptor's journal, the learner's log and a value file, which may share a disk.
    private const int DiskPerStoreByte = 3;

    private static readonly Version ApartSince = new(0, 5, 0);

    private readonly FreeSpace space = new(folder);
    private long storeBytesBefore;

    /// <summary>How large the store may be; 0 if the reserve is reached, null if it is not known or the store is all in memory.</summary>
    public long? RoomBytes { get; private set; }

    /// <summary>Called once a second by the owner of the event loop.</summary>
    public void Update(Learner learner, IEnumerable<Member> members)
    {
        var reserve = ReserveBytes + (2 * learner.SnapshotBytes);
        var free = learner.Store.KeepsValuesApart ? space.Poll() : null;

        // The free space was asked for at the call before.
        var left = (free - reserve) / DiskPerStoreByte;

        // Gossip sends each change to every node, so the figure stays while it tells about what is left.
        var isNear = RoomBytes - storeBytesBefore is var told && told > left / 2 && told <= left;
        RoomBytes = left <= 0 ? 0 : isNear ? RoomBytes : storeBytesBefore + (left * 3 / 4);
        storeBytesBefore = learner.Store.Bytes;
        learner.SetSurroundings(
            mayKeepValuesApart: !members.Any(member => ProgramVersion.IsOlder(member.Version, ApartSince)),
            isDiskShort: free < 2 * reserve);
    }
}
