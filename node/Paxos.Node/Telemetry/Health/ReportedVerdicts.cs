using Paxos.Protocol.Health;

namespace Paxos.Node.Telemetry.Health;

/// <summary>Turns a node's verdicts on replication, archive and clock into gossip, from which every node's assessment has them.</summary>
internal static class ReportedVerdicts
{
    /// <summary>The maximum tolerated offset of a node's clock from the median of all nodes' clocks.</summary>
    public const long ClockOffsetMillisecondsMax = 1_000;

    public static IEnumerable<ReportedCondition> Of(NodeStatus status)
    {
        if (status is { Mode: { } mode, Replica: { } replica } && (replica.ReadOnly || !replica.Healthy))
        {
            yield return new ReportedCondition(ReportedCondition.Replica, $"{mode} {replica.State}");
        }

        if (status.Archive is { NeedsAttention: true })
        {
            yield return new ReportedCondition(ReportedCondition.NoArchive);
        }

        if (status.Archive is { OtherClusters: not "" })
        {
            yield return new ReportedCondition(ReportedCondition.NotRestored);
        }

        if (Math.Abs(status.ClockOffsetMilliseconds) > ClockOffsetMillisecondsMax)
        {
            yield return new ReportedCondition(ReportedCondition.WrongClock);
        }
    }
}
