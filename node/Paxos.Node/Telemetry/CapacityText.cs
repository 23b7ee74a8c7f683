using System.Globalization;
using Paxos.Node.Settings.Memory;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Health;

namespace Paxos.Node.Telemetry;

/// <summary>
/// Encodes a <see cref="CapacityReport"/> as entries of the comma-separated status text ("conditions") that each member gossips, such as
/// <c>DiskRoom 512 MiB</c>. Every version ignores unknown entries; 0.5.0 knows all but <c>Limit</c>.
/// </summary>
internal static class CapacityText
{
    private const string AcceptorFull = "NoSpace";

    // "Room" is capacity: the largest store that fits into a learner's memory, or on its disk.
    private const string MemoryEntry = "Room";
    private const string DiskEntry = "DiskRoom";
    private const string LimitEntry = "Limit";

    /// <summary>
    /// The entries for memory, disk and the reached limit. The alarm and a full acceptor disk are reported by their roles instead.
    /// </summary>
    public static IEnumerable<(string Name, string Detail)> Format(CapacityReport report)
    {
        if (report.Memory is { } memory)
        {
            yield return (MemoryEntry, $"{memory.Bytes >> 20} MiB {SourceOf(memory)}");
        }

        if (report.DiskBytes is { } disk)
        {
            yield return (DiskEntry, $"{disk >> 20} MiB");
        }

        if (report.Reached.Kind != LimitKind.None)
        {
            yield return (LimitEntry, $"{report.Reached.Kind} {report.Reached.QuotaBytes}");
        }
    }

    public static CapacityReport Parse(Member member)
    {
        var report = new CapacityReport(member.Name, member.Roles)
        {
            AwayMilliseconds = member.State is MemberState.Alive or MemberState.Suspect ? null : member.StateMilliseconds,
        };
        return member.Hints.Condition.Split(", ").Aggregate(report, ApplyEntry);
    }

    /// <summary>A learner's memory capacity as a store limit. The source says where the process's memory limit comes from.</summary>
    public static SizeLimit MemoryOf(string learner, long bytes, MemorySource source) =>
        new(LimitKind.Memory, learner, bytes, MemoryLimit.NameOf(source));

    public static MemorySource SourceOf(SizeLimit memory) =>
        Enum.GetValues<MemorySource>().First(source => MemoryLimit.NameOf(source) == memory.Setting);

    private static CapacityReport ApplyEntry(CapacityReport report, string entry) => entry.Split(' ') switch
    {
        [MemoryEntry, var size, "MiB", var sourceName, ..] when Number(size) is > 0 and <= int.MaxValue and long mebibytes
            && Enum.TryParse<MemorySource>(sourceName, out var source) =>
            report with { Memory = MemoryOf(report.Node, mebibytes << 20, source) },
        [DiskEntry, var size, "MiB"] when Number(size) is <= int.MaxValue and long mebibytes => report with { DiskBytes = mebibytes << 20 },
        [LimitEntry, var name, var size, ..] when Enum.TryParse<LimitKind>(name, out var kind) && Number(size) is { } bytes =>
            report with { Reached = new(kind, bytes) },
        [ReportedCondition.StoreFull, .. var detail] =>
            report with { HasAlarm = true, IsBeyondMemory = detail is [ReportedCondition.BeyondMemory] },
        [AcceptorFull, ..] => report with { IsAcceptorFull = true },
        _ => report,
    };

    private static long? Number(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
