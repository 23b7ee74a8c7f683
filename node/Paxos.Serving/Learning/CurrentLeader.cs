using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Serving.Learning;

/// <summary>Tracks which proposer leads, from the messages that this learner receives, and sends it progress reports.</summary>
internal sealed class CurrentLeader(ServingNode node, AppliedState state)
{
    private Instant lastContactAt;
    private Instant nextReportAt;
    private Instant? nextCallAt;

    // The first and the last of the leader's consecutive notices that it gets no reports.
    private (Instant First, Instant Last)? notices;

    /// <summary>The leader; null while its messages do not arrive.</summary>
    public NodeId? Node { get; private set; }

    /// <summary>Empty too while the leader does not hear this learner, so that its client nodes move (rule Q6 in protocol.md).</summary>
    public string Name => Node is { } known && !IsUnheardBy(known.Name) ? known.Name : string.Empty;

    /// <summary>What the learner says while it has no leader.</summary>
    public string AbsenceReason =>
        Member.DescribeStartWait(node.Membership.Members) is { } wait ? $"no leader is known: {wait}" : "no leader is known";

    /// <summary>Whether the leader has sent a message since the last call of <see cref="ReportProgress"/>.</summary>
    public bool HasNewMessage { get; private set; }

    /// <summary>Records a message from the leader; returns whether the leader has changed.</summary>
    public bool Confirm(NodeId leader, Ballot ballot)
    {
        lastContactAt = node.Now;
        HasNewMessage = true;
        if (Node == leader)
        {
            return false;
        }

        Node = leader;
        notices = null;
        node.Report(new LeaderChanged(leader.Name, ballot));
        return true;
    }

    public void OnLinkLost(LinkLost lost) => Node = string.Equals(lost.Name, Name, StringComparison.Ordinal) ? null : Node;

    public void OnReportsMissing(NodeId from)
    {
        if (from == Node)
        {
            notices = (notices?.First ?? node.Now, node.Now);
            nextReportAt = default;
        }
    }

    /// <summary>Forgets the leader if it has sent nothing for the maximum election timeout.</summary>
    public void DropSilent()
    {
        if (Node is not null && node.Now.Since(lastContactAt) >= node.Options.ElectionMaximumMilliseconds)
        {
            Node = null;
        }

        if (notices is { } recent && node.Now.Since(recent.Last) >= node.Options.ElectionMinimumMilliseconds)
        {
            notices = null;
        }
    }

    /// <summary>Acceptors that have come back with blank disks learn only from this request that a learner has data (rule F4).</summary>
    public void CallAcceptorsWhileLeaderless()
    {
        var due = Node is null ? nextCallAt : null;
        if (due is { } time && !node.Now.HasReached(time))
        {
            return;
        }

        nextCallAt = node.Now.Plus(node.Options.LearnerWaitMilliseconds / 4);

        // The setting may be older than the last change of the acceptors.
        var members = node.Configuration!.Acceptors.Select(acceptor => acceptor.Name);
        foreach (var name in due is null ? [] : node.Context.InitialAcceptors.Union(members))
        {
            node.RequestIdentity(new NodeId(name, Role.Acceptor), node.Context.IncarnationId);
        }
    }

    /// <summary>Reports at once, because the leader's next step in a change of the acceptors waits for it.</summary>
    public void ReportProgressNow(DiskId disk)
    {
        nextReportAt = default;
        ReportProgress(disk);
    }

    /// <summary>
    /// Periodically reports this learner's progress to the leader. While no leader is known, the report goes to every proposer, so that a
    /// leader that does not know this learner yet discovers it.
    /// </summary>
    public void ReportProgress(DiskId disk)
    {
        // A report that waits for the leader's next message shares a frame with the acceptor's response, which saves an idle node work.
        var wait = Node is null || HasNewMessage ? 0 : node.Options.ResendMilliseconds;
        HasNewMessage = false;
        if (!node.Now.HasReached(nextReportAt.Plus(wait)))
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

    // Notices that crossed a report, or piled up during a pause of this process, end within a round trip.
    private bool IsUnheardBy(string leader) => notices is { } recent
        && recent.Last.Since(recent.First) >= (3L * node.Options.ResendMilliseconds) + (2 * node.Membership.RoundTripTo(leader));
}
