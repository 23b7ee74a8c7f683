namespace Paxos.Protocol.FlowControl;

/// <summary>The loop of write capacity at one node: reports and checks come in; credit, a report and the verdict go out.</summary>
public sealed class WriteControl
{
    private CapacityReport own = new("", RoleSet.None);
    private IReadOnlyList<CapacityReport> others = [];
    private IReadOnlyList<string> acceptors = [];
    private int quorum;

    /// <summary>Used by client nodes only.</summary>
    public WriteCredit Credit { get; } = new();

    /// <summary>Likewise.</summary>
    public FullPrefix Prefix { get; } = new();

    /// <summary>What this node tells the others.</summary>
    public CapacityReport Report => own with { Reached = Credit.Reached.Kind == LimitKind.None ? Prefix.Reached : Credit.Reached };

    /// <summary>A check may tell this node of the alarm before gossip does.</summary>
    public WriteVerdict Verdict => Judge(Report with { HasAlarm = own.HasAlarm || Credit.Size is { HasAlarm: true } });

    /// <summary>The verdict for a write that the store itself has refused, which shows that the alarm stands.</summary>
    public WriteVerdict AlarmVerdict =>
        Judge(own with { HasAlarm = true, Reached = Credit.AlarmCause is { } cause ? new(cause.Kind, cause.Bytes) : default });

    /// <summary>Whether the store must be checked although nobody writes, so that the verdict ends with its cause.</summary>
    public bool FollowsLimit => Credit.Reached.Kind != LimitKind.None || Credit.Size is { HasAlarm: true } || Prefix.IsFollowed;

    /// <summary>Takes what this node's roles and the other nodes report.</summary>
    public void Observe(CapacityReport ownReport, IReadOnlyList<CapacityReport> otherReports, IReadOnlyList<string> voters, int votesNeeded)
    {
        (own, others) = (ownReport, otherReports);
        (acceptors, quorum) = (voters, votesNeeded);
        Credit.SetLimits(Credit.QuotaBytes, StoreCapacity.Of([.. others.Append(own).OrderBy(it => it.Node, StringComparer.Ordinal)]));
    }

    private WriteVerdict Judge(CapacityReport report) => WriteVerdict.Of(others.Append(report), acceptors, quorum);
}
