using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Proposing;

/// <summary>Asks learners for their snapshots, and acceptors to forget the votes that those make unnecessary (rules T1 and T2).</summary>
internal sealed class LogTrimming(BaseNode node, Ballot ballot, LearnerContacts learners)
{
    private readonly Slot[] trimmedTo = new Slot[node.Configuration!.Acceptors.Count];
    private Instant nextRequest;

    /// <summary>How far acceptors may forget their votes.</summary>
    public TrimTracker Tracker { get; } = new(node.Options);

    /// <summary>Up to here an acceptor has forgotten its votes.</summary>
    public Slot TrimmedTo => trimmedTo.Max();

    /// <summary>Repeats both requests.</summary>
    public void Tick(Slot chosenTo)
    {
        var known = node.Membership.Members.Where(member => member.Roles.Has(Role.Learner)).Select(member => member.Name);
        if (Tracker.Advance(node.Now, chosenTo, known))
        {
            node.Report(new TrimBlocked(Tracker.WaitsFor, Tracker.TrimTo));
        }

        if (!node.Now.HasReached(nextRequest))
        {
            return;
        }

        nextRequest = node.Now.Plus(node.Options.SnapshotStatusMilliseconds);
        var request = new SnapshotStatusRequest(ballot, Tracker.BeginRequest(node.Now));
        foreach (var learner in learners.Reachable())
        {
            node.SendAtOnce(learner, request);
        }

        // An Accept carries the same, but none is sent while too many disks are full, which is when trimming matters most.
        var trim = new Trim(ballot, chosenTo, Tracker.TrimTo);
        for (var index = 0; index < trimmedTo.Length; index++)
        {
            if (trimmedTo[index] < Tracker.TrimTo)
            {
                node.SendToAcceptor(index, trim);
            }
        }
    }

    /// <summary>An acceptor has trimmed.</summary>
    /// <param name="knownTo">
    /// The last slot whose chosen batch this leader knows. What an acceptor trimmed at a ballot that is not above this one was chosen below
    /// it, so phase 1 has found it (rule T2).
    /// </param>
    public void OnTrimmed(Trimmed trimmed, Slot knownTo)
    {
        var index = node.Configuration!.IndexOf(trimmed.Acceptor);
        if (index >= 0)
        {
            Invariant.Check(
                trimmed.TrimmedTo <= knownTo,
                $"T2: {ballot} knows slots up to {knownTo}, and an acceptor that promises it has trimmed up to {trimmed.TrimmedTo}");
            trimmedTo[index] = Slot.Max(trimmedTo[index], trimmed.TrimmedTo);
        }
    }
}
