using System.Globalization;
using Paxos.Node.Memory;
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

    /// <summary>The room that a member reports, or null.</summary>
    public static StoreRoom? ReportedBy(Member member) =>
        ReportedCondition.Find(member, ReportedCondition.Room)?.Split(' ') is [var size, "MiB", var origin, ..]
        && int.TryParse(size, NumberStyles.None, CultureInfo.InvariantCulture, out var mebibytes) && mebibytes > 0
        && Enum.TryParse<MemorySource>(origin, out var source)
            ? new StoreRoom(member.Name, (long)mebibytes << 20, source)
            : null;

    public static ReportedCondition ToCondition(this StoreRoom room) =>
        new(ReportedCondition.Room, $"{room.Bytes >> 20} MiB {room.Source}");
}
