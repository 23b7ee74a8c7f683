using System.Globalization;
using Paxos.Consensus.Gossip;
using Paxos.Consensus.Reports;
using Paxos.Primitives.Modes;

namespace Paxos.Testing.Roles;

/// <summary>A member's health in a notation that fits into a theory's data, such as <c>NoSpace, DiskFullIn 30</c>.</summary>
internal static class SampleHealth
{
    public static MemberHints Reporting(this MemberHints hints, string text) => hints with { Health = Of(text) };

    public static HealthReport Of(string text) => text.Split(", ").Aggregate(HealthReport.None, Add);

    private static HealthReport Add(HealthReport report, string entry) => entry.Split(' ') switch
    {
        ["" or "Ready"] => report,
        ["StoreCorrupt"] => report with { IsStoreCorrupt = true },
        ["StoreFull"] => report with { IsStoreFull = true },
        ["TrimBlocked"] => report with { IsTrimBlocked = true },
        ["SlowLeader"] => report with { IsLeaderSlow = true },
        ["DiskFullIn", var seconds] => report with { DiskFullIn = new(long.Parse(seconds, CultureInfo.InvariantCulture)) },
        ["Unreached", var name] => report with { Unreached = UnreachedPeers.Of([name]) },
        ["Replica", var mode, var state] =>
            report with { Replication = (Enum.Parse<ClusterMode>(mode), Enum.Parse<ReplicaCondition>(state)) },
        ["Timings", var sync, var trip, var election, ..] => report with { Timings = new(Time(sync), Time(trip), Time(election)) },
        ["DiskStalled", var seconds] =>
            Add(report, new ReportedCondition(NodeCondition.DiskStalled) { Duration = new((long)Time(seconds)!) }),
        ["NotServing", "writes"] => Add(report, new ReportedCondition(NodeCondition.NotServing) { IsOfWrites = true }),
        ["Starting", "client"] => Add(report, new ReportedCondition(NodeCondition.Starting) { IsOfClient = true }),
        _ => Add(report, new ReportedCondition(Enum.Parse<NodeCondition>(entry))),
    };

    private static HealthReport Add(HealthReport report, ReportedCondition condition) =>
        report with { Conditions = new(report.Conditions.Append(condition)) };

    private static double? Time(string text) => text == "-" ? null : double.Parse(text, CultureInfo.InvariantCulture);
}
