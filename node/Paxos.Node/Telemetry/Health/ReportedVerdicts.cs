using Paxos.Consensus.Reports;
using Paxos.Primitives.Modes;

namespace Paxos.Node.Telemetry.Health;

/// <summary>Turns a node's verdicts on replication, archive and clock into gossip, from which every node's assessment has them.</summary>
internal static class ReportedVerdicts
{
    /// <summary>The maximum tolerated offset of a node's clock from the median of all nodes' clocks.</summary>
    public const long ClockOffsetMillisecondsMax = 1_000;

    public static HealthReport AddTo(HealthReport report, NodeStatus status) => report with
    {
        Replication = status is { KnownMode: { } mode, Replica: { } replica } && (replica.ReadOnly || !replica.Healthy)
            ? (mode, Enum.Parse<ReplicaCondition>(replica.State))
            : null,
        AdmitsAnybody = status.AdmitsAnybody == true,
        HasAskedPartner = status.HasAskedPartner,
        HearsPartner = status.HearsPartner,
        IsArchiveUnhealthy = status.ArchiveNeedsAttention,
        HasUnrestoredBackups = status.Archive is { OtherClusters: not "" },
        HasWrongClock = Math.Abs(status.ClockOffsetMilliseconds) > ClockOffsetMillisecondsMax,
    };
}
