using Paxos.Consensus.Gossip;
using Paxos.Consensus.Reports;
using Paxos.Node.Settings.Memory;
using Paxos.Store.Capacity;

namespace Paxos.Node.Telemetry;

/// <summary>Converts between a <see cref="CapacityReport"/> and the health that a member gossips.</summary>
internal static class CapacityMapping
{
    /// <summary>The alarm and a full acceptor's disk are left to the roles' part of the report.</summary>
    public static HealthReport ToHealth(CapacityReport report) => new()
    {
        Memory = report.Memory is { } memory ? (memory.Bytes >> 20 << 20, SourceOf(memory)) : null,
        DiskBytes = report.DiskBytes,
        DiskForecastBytes = report.DiskForecastBytes,
        Reached = ((ReportedLimit)report.Reached.Kind, report.Reached.QuotaBytes),
    };

    public static CapacityReport FromMember(Member member) => new(member.Name, member.Roles)
    {
        AwayMilliseconds = member.IsRunning ? null : member.StateMilliseconds,
        Memory = member.Health.Memory is var (bytes, source) ? MemoryOf(member.Name, bytes, source) : null,
        DiskBytes = member.Health.DiskBytes,
        DiskForecastBytes = member.Health.DiskForecastBytes,
        Reached = new((LimitKind)member.Health.Reached.Kind, member.Health.Reached.QuotaBytes),
        HasAlarm = member.Health.IsStoreFull,
        IsBeyondMemory = member.Health.IsBeyondMemory,
        IsAcceptorFull = member.Health.Has(NodeCondition.NoSpace),
    };

    /// <summary>A learner's memory capacity as a store limit. The source says where the process's memory limit comes from.</summary>
    public static SizeLimit MemoryOf(string learner, long bytes, MemorySource source) =>
        new(LimitKind.Memory, learner, bytes, MemoryLimit.NameOf(source));

    public static MemorySource SourceOf(SizeLimit memory) =>
        Enum.GetValues<MemorySource>().First(source => MemoryLimit.NameOf(source) == memory.Setting);
}
