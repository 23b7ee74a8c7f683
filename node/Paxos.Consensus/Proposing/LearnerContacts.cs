using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// Tracks which learners a leader can reach. A leader that reaches none should step down, because only learners respond to clients.
/// </summary>
internal sealed class LearnerContacts(BaseNode node)
{
    private readonly SortedList<NodeId, (Slot AppliedTo, Instant ReceivedAt)> reports = [];
    private readonly Instant start = node.Now;
    private Instant silentSince = node.Now;

    /// <summary>Learners that gossip believes alive, and those that reported lately whatever gossip believes.</summary>
    public List<NodeId> Reachable()
    {
        var learners = new List<NodeId>();
        foreach (var name in node.Membership.AliveWith(Role.Learner))
        {
            learners.Add(new NodeId(name, Role.Learner));
        }

        for (var index = 0; index < reports.Count; index++)
        {
            var learner = reports.GetKeyAtIndex(index);
            var silence = node.Now.Since(reports.GetValueAtIndex(index).ReceivedAt);
            if (silence < node.Options.LearnerTimeoutMilliseconds && !learners.Contains(learner))
            {
                learners.Add(learner);
            }
        }

        return learners;
    }

    public void OnProgress(NodeId from, ProgressReport progress)
    {
        reports[from] = (progress.AppliedTo, node.Now);
        silentSince = node.Now;
    }

    /// <summary>Tells the learners whose reports are missing, if others' arrive. The link may be broken in one direction only.</summary>
    public void NotifyUnheard()
    {
        var timeout = 3L * node.Options.ProgressReportMilliseconds;
        foreach (var name in node.Now.Since(silentSince) < timeout ? node.Membership.AliveWith(Role.Learner) : [])
        {
            var learner = new NodeId(name, Role.Learner);
            var heardAt = reports.TryGetValue(learner, out var report) ? report.ReceivedAt : start;
            if (node.Now.Since(heardAt) >= timeout + node.Membership.RoundTripTo(name))
            {
                node.SendAtOnce(learner, new ReportsMissing());
            }
        }
    }

    /// <summary>
    /// Whether all learners have been silent for too long. The timer runs while chosen slots are unapplied, or gossip shows a live learner.
    /// The second case matters because client nodes find the leader through learners: a leader that is cut off from all learners gets no
    /// commands, so it would never have unapplied slots.
    /// </summary>
    public bool HaveTimedOut(Slot chosenTo)
    {
        var appliedTo = reports.Count == 0 ? Slot.None : reports.Values.Max(report => report.AppliedTo);
        if (appliedTo >= chosenTo && node.Membership.AliveWith(Role.Learner).Count == 0)
        {
            silentSince = node.Now;
        }

        var pastTimeout = node.Now.Since(silentSince) - node.Options.LearnerTimeoutMilliseconds;
        return pastTimeout >= 0 && Reachable().All(learner => pastTimeout >= 2 * node.Membership.RoundTripTo(learner.Name));
    }
}
