using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Proposing;

/// <summary>
/// Polls learners for their snapshots, and instructs acceptors to delete the votes that those cover (rules T1 and T2 in protocol.md).
/// </summary>
internal sealed class LogTrimming(BaseNode node, Ballot ballot, Configuration own, LearnerContacts learners)
{
    private readonly Slot[] trimmedTo = new Slot[own.Acceptors.Count];
    private Instant? requestedAt;

    /// <summary>How far acceptors may trim their votes.</summary>
    public TrimTracker Tracker { get; } = new(node.Options.LimitsTrimCopiesToAcceptors
        ? node.Options with { TrimCopies = Math.Min(node.Options.TrimCopies, own.Acceptors.Count) }
        : node.Options);

    /// <summary>Up to here an acceptor has trimmed its votes.</summary>
    public Slot TrimmedTo => trimmedTo.Max();

    /// <summary>Whether a phase-2 quorum has trimmed its votes up to a slot, so that every phase-1 quorum says so (rule E5).</summary>
    public bool HasQuorumTrimmed(Slot slot) => slot == Slot.None || trimmedTo.Count(trimmed => trimmed >= slot) >= own.Phase2Quorum;

    /// <summary>Periodically sends the snapshot status request to learners and the trim request to acceptors.</summary>
    /// <param name="awaited">
    /// A slot whose trimming completes a change of the acceptors, or none. Until then the requests are more frequent, and ask acceptors
    /// for what they trimmed under earlier leaders.
    /// </param>
    public void Tick(Slot chosenTo, Slot awaited)
    {
        CountCopies(chosenTo);
        var interval = awaited == Slot.None ? node.Options.SnapshotStatusMilliseconds : node.Options.ResendMilliseconds;
        if (requestedAt is { } last && node.Now.Since(last) < interval)
        {
            return;
        }

        requestedAt = node.Now;
        var request = new SnapshotStatusRequest(ballot, Tracker.BeginRequest(node.Now));
        foreach (var learner in learners.Reachable().Where(IsCounted))
        {
            node.SendAtOnce(learner, request);
        }

        // An Accept carries the same, but none is sent while too many disks are full, which is when trimming matters most.
        var trim = new Trim(ballot, chosenTo, Tracker.OrderedTo);
        for (var index = 0; index < trimmedTo.Length; index++)
        {
            if (trimmedTo[index] < Slot.Max(Tracker.TrimTo, awaited))
            {
                node.SendToAcceptor(own.Acceptors[index], trim);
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
        var index = own.IndexOf(trimmed.Acceptor);
        if (index >= 0)
        {
            Invariant.Check(
                trimmed.TrimmedTo <= knownTo,
                $"T2: {ballot} knows slots up to {knownTo}, and an acceptor that promises it has trimmed up to {trimmed.TrimmedTo}");
            trimmedTo[index] = Slot.Max(trimmedTo[index], trimmed.TrimmedTo);
        }
    }

    private void CountCopies(Slot chosenTo)
    {
        var before = Tracker.TrimTo;
        var mayUseFewerCopies = node.Options.TrimsWithFewerCopiesWhenFull && Tracker.WaitsFor.Length > 0
            && DiskShortage.EndangersQuorum(node.Membership, own);
        if (Tracker.Advance(node.Now, chosenTo, KnownLearners(), mayUseFewerCopies))
        {
            node.Report(new TrimBlocked(Tracker.WaitsFor, Tracker.TrimTo));
        }

        if (Tracker.TrimTo > before && Tracker.CopiesCounted < Tracker.CopiesNeeded)
        {
            node.Report(new TrimmedWithFewerCopies(Tracker.TrimTo, Tracker.CopiesCounted, Tracker.CopiesNeeded));
        }
    }

    // Where each process has all roles, a removed acceptor's learner is deleted with it, so its snapshot must not count as a copy.
    private bool IsCounted(NodeId learner) =>
        !node.Options.LimitsTrimCopiesToAcceptors || own.Acceptors.Any(acceptor => acceptor.Name == learner.Name);

    // An iterator, because the members are listed only while trimming is blocked.
    private IEnumerable<string> KnownLearners()
    {
        foreach (var member in node.Membership.Members.Where(member => member.Roles.Has(Role.Learner)))
        {
            yield return member.Name;
        }
    }
}
