using System.Globalization;
using Paxos.Node.Memory;
using Paxos.Protocol;
using Paxos.Protocol.Gossip;

namespace Paxos.Node.Monitoring.Health;

/// <summary>The <see cref="StoreRoom"/> of learners in gossip.</summary>
internal static class ReportedRooms
{
    /// <summary>
    /// A learner counts while it restarts, because it will read what is written meanwhile. One that was taken out for being too small must
    /// not hold the others back for the day that gossip remembers it.
    /// </summary>
    public static readonly TimeSpan AwayMax = TimeSpan.FromMinutes(5);

    /// <summary>The least room that a learner reports; null if none does, as those before 0.5.0.</summary>
    public static StoreRoom? FindLeast(IEnumerable<Member> members) => members
        .Where(member => ClusterFacts.IsRunning(member) || member.StateMilliseconds < AwayMax.TotalMilliseconds)
        .Select(ReportedBy)
        .OfType<StoreRoom>()
        .MinBy(room => room.Bytes);

    /// <summary>The room that half of the running learners have on their disks. A single full disk must not stop the others.</summary>
    public static StoreRoom? FindOnDisks(IEnumerable<Member> members)
    {
        var learners = members.Where(member => ClusterFacts.IsRunning(member) && member.Roles.Has(Role.Learner));
        var rooms = learners.Select(ReportedOnDisk).OrderBy(room => room?.Bytes ?? long.MaxValue).ToList();
        return rooms.ElementAtOrDefault(rooms.Count / 2);
    }

    /// <summary>The room that a member reports, or null.</summary>
    public static StoreRoom? ReportedBy(Member member) =>
        ReportedCondition.Find(member, ReportedCondition.Room)?.Split(' ') is [var size, "MiB", var origin, ..]
        && int.TryParse(size, NumberStyles.None, CultureInfo.InvariantCulture, out var mebibytes) && mebibytes > 0
        && Enum.TryParse<MemorySource>(origin, out var source)
            ? new StoreRoom(member.Name, (long)mebibytes << 20, source)
            : null;

    public static ReportedCondition ToCondition(this StoreRoom room) =>
        new(ReportedCondition.Room, $"{room.Bytes >> 20} MiB {room.Source}");

    private static StoreRoom? ReportedOnDisk(Member member) =>
        ReportedCondition.Find(member, ReportedCondition.DiskRoom)?.Split(' ') is [var size, "MiB"]
        && int.TryParse(size, NumberStyles.None, CultureInfo.InvariantCulture, out var mebibytes)
            ? new StoreRoom(member.Name, (long)mebibytes << 20, default) { IsDisk = true }
            : null;
}
