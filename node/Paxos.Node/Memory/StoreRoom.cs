using System.Globalization;
using Paxos.Node.Monitoring.Health;
using Paxos.Protocol.Gossip;

namespace Paxos.Node.Memory;

/// <summary>How large a store the memory of a learner holds. Learners report it by gossip, and client nodes keep to the least.</summary>
/// <param name="Bytes">Whole mebibytes, as the quota counts them.</param>
/// <param name="Source">Where that learner's limit comes from.</param>
internal sealed record StoreRoom(string Learner, long Bytes, MemorySource Source)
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

    public ReportedCondition ToCondition() => new(ReportedCondition.Room, $"{Bytes >> 20} MiB {Source}");

    /// <summary>The limit and what raises it, as a part of a sentence.</summary>
    public string Describe() => $"the memory of {Learner} holds a store of {Bytes >> 20} MiB; for more, raise {MemoryLimit.NameOf(Source)}";
}

/// <summary>The size beyond which writes are refused: the quota, or less where a learner has no room for it.</summary>
/// <param name="QuotaBytes">0: none.</param>
internal sealed record StoreLimit(long QuotaBytes, StoreRoom? Room)
{
    /// <summary>0: no limit.</summary>
    public long Bytes => IsMemory ? Room!.Bytes : QuotaBytes;

    /// <summary>Whether memory ends before the quota does.</summary>
    public bool IsMemory => Room is not null && (QuotaBytes == 0 || Room.Bytes < QuotaBytes);

    /// <summary>A sentence for a quota that cannot be reached; null if it can.</summary>
    public string? Warning => IsMemory && QuotaBytes > 0
        ? $"Writes are refused before the quota of {QuotaBytes >> 20} MiB is reached: {Room!.Describe()}. Or lower quota-mebibytes."
        : null;

    /// <summary>The limit and what raises it, as a part of a sentence.</summary>
    public string Describe() => IsMemory ? Room!.Describe() : $"the quota is {QuotaBytes >> 10} KiB; for more, raise quota-mebibytes";
}
