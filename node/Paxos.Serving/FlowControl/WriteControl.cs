using Paxos.Primitives;
using Paxos.Store.Capacity;

namespace Paxos.Serving.FlowControl;

/// <summary>
/// Stops writes before the store outgrows its quota, or the memory or disks of its replicas. From the capacity that all nodes gossip and
/// from periodic checks of the store's size, it derives how much this node may still write, what it gossips itself, and whether writes are
/// accepted. Every node has one, but only client nodes (those that serve the API) admit writes.
/// </summary>
public sealed class WriteControl
{
    private CapacityReport localReport = new("", RoleSet.None);
    private IReadOnlyList<CapacityReport> peerReports = [];
    private IReadOnlyList<string> acceptors = [];
    private int quorum;

    /// <summary>The bytes that may be written before the next check of the store's size. Only client nodes use it.</summary>
    public WriteCredit Credit { get; } = new();

    /// <summary>Tracks a key prefix that has reached its quota. Only client nodes use it.</summary>
    public FullPrefix Prefix { get; } = new();

    /// <summary>The capacity report that this node gossips, including the limit, if any, because of which it refuses writes.</summary>
    public CapacityReport Report => localReport with { Reached = Credit.Reached.Kind == LimitKind.None ? Prefix.Reached : Credit.Reached };

    /// <summary>
    /// Whether writes are accepted. It uses the last size check too, which may show the alarm NOSPACE before gossip does.
    /// </summary>
    public WriteVerdict Verdict => Evaluate(Report with { HasAlarm = localReport.HasAlarm || Credit.Size is { HasAlarm: true } });

    /// <summary>The verdict for a write that the store itself refused, which proves that the alarm is active.</summary>
    public WriteVerdict AlarmVerdict =>
        Evaluate(localReport with { HasAlarm = true, Reached = Credit.AlarmCause is { } cause ? new(cause.Kind, cause.Bytes) : default });

    /// <summary>Whether size checks must continue without writes, to notice when the limit is no longer reached.</summary>
    public bool FollowsLimit => Credit.Reached.Kind != LimitKind.None || Credit.Size is { HasAlarm: true } || Prefix.IsTracked;

    /// <summary>Updates the capacity from this node's report and those of the other nodes.</summary>
    public void Observe(CapacityReport ownReport, IReadOnlyList<CapacityReport> otherReports, IReadOnlyList<string> voters, int votesNeeded)
    {
        localReport = ownReport;
        peerReports = otherReports;
        acceptors = voters;
        quorum = votesNeeded;
        Credit.SetLimits(
            Credit.QuotaBytes, StoreCapacity.Of([.. peerReports.Append(localReport).OrderBy(it => it.Node, StringComparer.Ordinal)]));
    }

    private WriteVerdict Evaluate(CapacityReport report) => WriteVerdict.Of(peerReports.Append(report), acceptors, quorum);
}
