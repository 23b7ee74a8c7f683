namespace Paxos.Protocol.FlowControl;

/// <summary>
/// One node's write flow control. From the nodes' capacity reports and the store's size it derives the write credit, this node's own
/// report, and whether writes are accepted.
/// </summary>
public sealed class WriteControl
{
    private CapacityReport own = new("", RoleSet.None);
    private IReadOnlyList<CapacityReport> others = [];
    private IReadOnlyList<string> acceptors = [];
    private int quorum;

    /// <summary>The bytes that may be written before the next check of the store's size. Only client nodes use it.</summary>
    public WriteCredit Credit { get; } = new();

    /// <summary>The prefix that is at its quota. Only client nodes use it.</summary>
    public FullPrefix Prefix { get; } = new();

    /// <summary>What this node reports to the others.</summary>
    public CapacityReport Report => own with { Reached = Credit.Reached.Kind == LimitKind.None ? Prefix.Reached : Credit.Reached };

    /// <summary>Whether writes are accepted. It includes the last size check, which may show the alarm before gossip does.</summary>
    public WriteVerdict Verdict => Evaluate(Report with { HasAlarm = own.HasAlarm || Credit.Size is { HasAlarm: true } });

    /// <summary>The verdict for a write that the store itself refused, which proves that the alarm is active.</summary>
    public WriteVerdict AlarmVerdict =>
        Evaluate(own with { HasAlarm = true, Reached = Credit.AlarmCause is { } cause ? new(cause.Kind, cause.Bytes) : default });

    /// <summary>Whether size checks must continue without writes, to notice when the limit is no longer reached.</summary>
    public bool FollowsLimit => Credit.Reached.Kind != LimitKind.None || Credit.Size is { HasAlarm: true } || Prefix.IsFollowed;

    /// <summary>Updates the capacity from this node's report and those of the other nodes.</summary>
    public void Observe(CapacityReport ownReport, IReadOnlyList<CapacityReport> otherReports, IReadOnlyList<string> voters, int votesNeeded)
    {
        own = ownReport;
        others = otherReports;
        acceptors = voters;
        quorum = votesNeeded;
        Credit.SetLimits(Credit.QuotaBytes, StoreCapacity.Of([.. others.Append(own).OrderBy(it => it.Node, StringComparer.Ordinal)]));
    }

    private WriteVerdict Evaluate(CapacityReport report) => WriteVerdict.Of(others.Append(report), acceptors, quorum);
}
