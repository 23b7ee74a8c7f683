using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Proposing;

/// <summary>Tracks which learners a leader can reach. With none it should step down, because responses come from learners.</summary>
internal sealed class LearnerContacts(BaseNode node)
{
    private readonly SortedDictionary<NodeId, (Slot AppliedTo, Instant ReceivedAt)> reports = [];
    private Instant dueSince = node.Now;

    /// <summary>Learners that gossip believes alive, and those that reported lately whatever gossip believes.</summary>
    public IEnumerable<NodeId> Reachable()
    {
        var alive = node.Membership.AliveWith(Role.Learner).Select(name => new NodeId(name, Role.Learner));
        var reporting = reports
            .Where(report => node.Now.Since(report.Value.ReceivedAt) < node.Options.LearnerTimeoutMilliseconds)
            .Select(report => report.Key);
        return alive.Union(reporting);
    }

    public void OnProgress(NodeId from, ProgressReport progress)
    {
        reports[from] = (progress.AppliedTo, node.Now);
        dueSince = node.Now;
    }

    /// <summary>
    /// Whether all learners have been silent for too long. The timer runs while chosen slots are unapplied, or gossip shows a live learner.
    /// The second case matters because client nodes find the leader through learners: if none reaches it, no command arrives and no slot
    /// waits.
    /// </summary>
    public bool HaveTimedOut(Slot chosenTo)
    {
        var appliedTo = reports.Count == 0 ? Slot.None : reports.Values.Max(report => report.AppliedTo);
        if (appliedTo >= chosenTo && node.Membership.AliveWith(Role.Learner).Count == 0)
        {
            dueSince = node.Now;
        }

        var overdue = node.Now.Since(dueSince) - node.Options.LearnerTimeoutMilliseconds;
        return overdue >= 0 && Reachable().All(learner => overdue >= 2 * node.Membership.RoundTripTo(learner.Name));
    }
}
