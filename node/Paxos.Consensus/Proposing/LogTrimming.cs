using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// The leader's side of log truncation ("trimming"). Acceptors store the log, as votes, but only learners have snapshots. So the leader
/// polls the learners, and instructs the acceptors to delete the slots that enough durable snapshots ("copies") cover (rules T1 and T2 in
/// protocol.md).
/// </summary>
/// <param name="own">The acceptor set of the leader's ballot.</param>
internal sealed class LogTrimming(BaseNode node, Ballot ballot, Configuration own, LearnerContacts learners)
{
    private readonly Slot[] trimmedTo = new Slot[own.Acceptors.Count];
    private Instant? requestedAt;

    /// <summary>How far acceptors may trim their votes.</summary>
    public TrimTracker Tracker { get; } = new(node.Options) { CopiesNeeded = TrimCopyRule.CountAtMost(node.Options, own) };

    /// <summary>On how many learners the trimmed slots are certain to be; null while the learners are not known yet.</summary>
    public int? CopiesKept => IsSettled ? Tracker.CopiesKept : null;

    /// <summary>The highest slot that any acceptor has trimmed to.</summary>
    public Slot TrimmedTo => trimmedTo.Max();

    private bool IsSettled => node.UptimeMilliseconds >= TrimCopyRule.SettleMilliseconds;

    /// <summary>Whether a phase-2 quorum has trimmed its votes up to a slot, so that every phase-1 quorum says so (rule E5).</summary>
    public bool HasQuorumTrimmed(Slot slot) => slot == Slot.None || trimmedTo.Count(trimmed => trimmed >= slot) >= own.Phase2Quorum;

    /// <summary>Periodically sends the snapshot status request to learners and the trim request to acceptors.</summary>
    /// <param name="awaitedSlot">
    /// The slot that must be trimmed to complete a reconfiguration, or <see cref="Slot.None"/>. While it is set, requests are more
    /// frequent, and also go to acceptors that may already have trimmed it under an earlier leader.
    /// </param>
    public void Tick(Slot chosenTo, Slot awaitedSlot)
    {
        UpdateTrimPoint(chosenTo);
        var interval = awaitedSlot == Slot.None ? node.Options.SnapshotStatusMilliseconds : node.Options.ResendMilliseconds;
        if (requestedAt is { } last && node.Now.Since(last) < interval)
        {
            return;
        }

        requestedAt = node.Now;
        Tracker.CopiesNeeded = IsSettled ? TrimCopyRule.Count(node, own) : Tracker.CopiesNeeded;
        var request = new SnapshotStatusRequest(ballot, Tracker.BeginRequest(node.Now));
        foreach (var learner in learners.Reachable().Where(CountsAsSnapshotCopy))
        {
            node.SendAtOnce(learner, request);
        }

        // Accept messages also carry the trim point. But they stop while too many disks are full, which is when trimming
        // matters most.
        var trim = new Trim(ballot, chosenTo, Tracker.TrimPoint);
        for (var index = 0; index < trimmedTo.Length; index++)
        {
            if (trimmedTo[index] < Slot.Max(Tracker.TrimTo, awaitedSlot))
            {
                node.SendToAcceptor(own.Acceptors[index], trim);
            }
        }
    }

    /// <summary>An acceptor has trimmed.</summary>
    /// <param name="knownTo">
    /// The last slot whose chosen batch this leader knows. An acceptor that still honors this ballot cannot have trimmed beyond it: slots
    /// trimmed under earlier leaders were chosen at lower ballots, so phase 1 has found them (rule T2).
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

    private void UpdateTrimPoint(Slot chosenTo)
    {
        var previousTrimTo = Tracker.TrimTo;

        // Copies beyond the configured number are never worth refusing writes: the third learner may be a remote one, and away for days.
        Tracker.CopiesMin = node.Options.TrimsWithFewerCopiesWhenFull ? 1 : Math.Min(node.Options.TrimCopies, Tracker.CopiesNeeded);
        var mayUseFewerCopies = Tracker.CopiesMin < Tracker.CopiesNeeded && Tracker.WaitsFor.Length > 0
            && DiskShortage.EndangersQuorum(node.Membership, own);
        if (Tracker.Advance(node.Now, chosenTo, KnownLearners(), mayUseFewerCopies))
        {
            node.Report(new TrimBlocked(Tracker.WaitsFor, Tracker.TrimTo));
        }

        if (Tracker.TrimTo > previousTrimTo && Tracker.CopiesCounted < Tracker.CopiesNeeded)
        {
            node.Report(new TrimmedWithFewerCopies(Tracker.TrimTo, Tracker.CopiesCounted, Tracker.CopiesNeeded));
        }
    }

    // Where each process has all roles, a removed acceptor's learner is deleted with it, so its snapshot must not count as a copy.
    private bool CountsAsSnapshotCopy(NodeId learner) =>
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
