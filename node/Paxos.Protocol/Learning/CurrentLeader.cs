using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Learning;

/// <summary>Tracks which proposer leads, from the messages that this learner receives, and sends it progress reports.</summary>
internal sealed class CurrentLeader(BaseNode node, AppliedState state)
{
    private Instant lastContactAt;
    private Instant nextReportAt;

    /// <summary>The leader; null while its messages do not arrive.</summary>
    public NodeId? Node { get; private set; }

    public string Name => Node?.Name ?? string.Empty;

    /// <summary>Records a message from the leader; returns whether the leader has changed.</summary>
    public bool Confirm(NodeId leader, Ballot ballot)
    {
        lastContactAt = node.Now;
        if (Node == leader)
        {
            return false;
        }

        Node = leader;
        node.Report(new LeaderChanged(leader.Name, ballot));
        return true;
    }

    public void OnLinkLost(LinkLost lost) => Node = string.Equals(lost.Name, Name, StringComparison.Ordinal) ? null : Node;

    /// <summary>Forgets the leader if it has sent nothing for the maximum election timeout.</summary>
    public void DropSilent()
    {
        if (Node is not null && node.Now.Since(lastContactAt) >= node.Options.ElectionMaximumMilliseconds)
        {
            Node = null;
        }
    }

    /// <summary>Reports at once, because the leader's next step in a change of the acceptors waits for it.</summary>
    public void ReportProgressNow(DiskId disk)
    {
        nextReportAt = node.Now;
        ReportProgress(disk);
    }

    /// <summary>
    /// Periodically reports this learner's progress to the leader. While no leader is known, the report goes to every proposer, so that a
    /// leader that does not know this learner yet discovers it.
    /// </summary>
    public void ReportProgress(DiskId disk)
    {
        if (!node.Now.HasReached(nextReportAt))
        {
            return;
        }

        nextReportAt = node.Now.Plus(node.Options.ProgressReportMilliseconds);
        if (Node is { } leader)
        {
            node.SendAtOnce(leader, state.CreateReport(disk));
            return;
        }

        foreach (var proposer in node.Membership.AliveWith(Role.Proposer))
        {
            node.SendAtOnce(new NodeId(proposer, Role.Proposer), state.CreateReport(disk));
        }
    }
}
