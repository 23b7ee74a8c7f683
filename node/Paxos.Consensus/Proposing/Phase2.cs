using Paxos.Consensus.Electing;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;
using Paxos.Primitives.Timing;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// Phase 2 of one leadership: sends batches to acceptors and learners, each slot under this ballot only, counts votes, and moves the
/// watermark (commit index).
/// </summary>
/// <param name="plan">The result of phase 1: slots up to Base are chosen, and those up to RecoveredTo must be proposed again.</param>
/// <param name="reads">Numbers the messages to acceptors, whose responses also confirm linearizable reads.</param>
/// <param name="electionMilliseconds">
/// How long the election took. It is the first estimate of commit latency, since both need a round trip and a sync.
/// </param>
internal sealed class Phase2(
    BaseNode node,
    Ballot ballot,
    Configuration configuration,
    RecoveryPlan plan,
    ReadIndexes reads,
    LogTrimming trimming,
    LearnerContacts learners,
    long electionMilliseconds)
{
    /// <summary>The bytes that can be transmitted and synced within one resend interval, even on a busy machine.</summary>
    private const int BytesPerResendInterval = 1 << 20;

    /// <summary>
    /// Caps the extra resend delay for large batches: a new leader may re-propose any amount, and must resend it soon if it is lost.
    /// </summary>
    private const int TransferIntervalsMax = 8;

    private readonly SlotMap<InFlightSlot> inFlight = new();

    // The recent commit latency.
    private readonly LatencyEstimate commits = new(electionMilliseconds);
    private ChainHash chosenHash;
    private Slot reportedChosenTo = plan.Base;

    /// <summary>The watermark: slots up to it are chosen.</summary>
    public Slot ChosenTo { get; private set; } = plan.Base;

    public Slot NextSlot { get; private set; } = plan.RecoveredTo.Next;

    public QuorumLinks Links { get; } = new(node, configuration);

    /// <summary>How many slots are proposed and above the watermark.</summary>
    public int InFlightCount => inFlight.Count;

    public long InFlightBytes { get; private set; }

    /// <summary>Whether the oldest slot in flight has taken far longer than commits usually do here.</summary>
    public bool IsOverdue => inFlight.Find(ChosenTo.Next) is { } oldest
        && node.Now.Since(oldest.ProposedAt) > node.Options.OverdueMilliseconds + (3 * commits.Milliseconds);

    /// <summary>Whether learners have been sent the current watermark.</summary>
    public bool IsChosenToReported => reportedChosenTo == ChosenTo;

    /// <summary>When learners were last sent the watermark alone. Batches are no heartbeat, because they may wait for a link.</summary>
    public Instant ReportedAt { get; private set; }

    public void Propose(Slot first, IReadOnlyList<Batch> batches)
    {
        var slot = first;
        foreach (var batch in batches)
        {
            Invariant.Check(slot > ChosenTo && inFlight.Find(slot) is null, $"P1: {ballot} would propose twice in slot {slot}");
            InFlightBytes += batch.Bytes.Length;
            var transferIntervals = Math.Min(InFlightBytes / BytesPerResendInterval, TransferIntervalsMax);
            inFlight.Set(slot, new InFlightSlot(batch, node.Now, transferIntervals));
            node.Context.SlotObserver?.OnProposed(ballot, slot, batch);
            slot = slot.Next;
        }

        NextSlot = Slot.Max(NextSlot, slot);
        node.SendToAcceptors(configuration, new Accept(ballot, first, batches, ChosenTo, trimming.Tracker.TrimPoint, reads.NextCounter()));
        SendToLearners(first, batches);
    }

    /// <summary>
    /// Proposes again what has no quorum yet: only to acceptors that have not voted, and less often the longer it lasts. Large batches get
    /// more time, and the time on a full link does not count (rule Q8 in protocol.md).
    /// </summary>
    public void Resend()
    {
        foreach (var (slot, entry) in inFlight.From(ChosenTo.Next))
        {
            var intervals = (1L << Math.Min(entry.Resends, 3)) + entry.TransferIntervals;
            var timeout = (intervals * node.Options.ResendMilliseconds) + (2 * commits.Milliseconds);
            if (node.Now.Since(entry.SentAt) < timeout)
            {
                continue;
            }

            entry.SentAt = node.Now;
            entry.Resends++;
            var accept = new Accept(ballot, slot, [entry.Batch], ChosenTo, trimming.Tracker.TrimPoint, reads.Counter);
            for (var index = 0; index < configuration.Acceptors.Count; index++)
            {
                var acceptor = configuration.Acceptors[index];
                if (!entry.Votes.Contains(index) && node.Now.Since(entry.ProposedAt) >= timeout + node.Context.Links.DelayTo(acceptor.Name))
                {
                    node.SendToAcceptor(acceptor, accept);
                }
            }
        }
    }

    /// <summary>Counts the votes of the acceptor at <paramref name="index"/> of the configuration.</summary>
    public void CountVotes(int index, SlotRange slots)
    {
        foreach (var (_, entry) in inFlight.From(slots.First).TakeWhile(slot => slot.Slot <= slots.Last))
        {
            entry.Votes = entry.Votes.With(index);
        }
    }

    /// <summary>
    /// Moves the watermark over the next slot if that is chosen (rule L1 in protocol.md): a phase-2 quorum voted for its batch at this one
    /// ballot, or it was chosen before phase 1 and an acceptor has trimmed it since.
    /// </summary>
    /// <returns>The batch of that slot; null if the slot is not chosen yet.</returns>
    public Batch? AdvanceChosenTo()
    {
        var slot = ChosenTo.Next;
        if (inFlight.Find(slot) is not { } entry
            || (entry.Votes.Count < configuration.Phase2Quorum && slot > trimming.TrimmedTo))
        {
            return null;
        }

        ChosenTo = slot;
        MeasureCommit(entry.ProposedAt);
        chosenHash = chosenHash.With(slot, entry.Batch);
        inFlight.Remove(slot);
        InFlightBytes -= entry.Batch.Bytes.Length;
        node.Context.SlotObserver?.OnChosen(ballot, slot, configuration, entry.Votes);
        return entry.Batch;
    }

    /// <summary>
    /// The log's chain hash at each consecutive slot after <paramref name="after"/> in which the acceptor has voted; null if there is no
    /// such slot. The list stops before a reconfiguration command, because the leader must be the first to learn that such a command is
    /// chosen.
    /// </summary>
    public List<ChainHash>? FindVotedHashes(int acceptor, Slot after)
    {
        if (inFlight.Find(after.Next)?.Votes.Contains(acceptor) != true)
        {
            return null;
        }

        List<ChainHash>? hashes = null;
        var runningHash = chosenHash;
        foreach (var (slot, entry) in inFlight.From(ChosenTo.Next))
        {
            if (!entry.Votes.Contains(acceptor) || entry.Batch.Commands is [ReconfigurationCommand])
            {
                break;
            }

            runningHash = runningHash.With(slot, entry.Batch);
            if (slot > after)
            {
                (hashes ??= []).Add(runningHash);
            }
        }

        return hashes;
    }

    /// <summary>Sends learners the watermark alone.</summary>
    public void ReportChosenTo() => SendToLearners(NextSlot, []);

    // A wait for a full link does not become usual. The slot stays overdue, so cluster time pauses while renewals cannot pass it (rule C4).
    private void MeasureCommit(Instant proposedAt)
    {
        var latency = node.Now.Since(proposedAt);
        commits.Add(proposedAt.Plus(latency > node.Options.ResendMilliseconds ? Math.Min(latency, Links.FindDelay()) : 0), node.Now);
    }

    private void SendToLearners(Slot first, IReadOnlyList<Batch> batches)
    {
        reportedChosenTo = ChosenTo;
        ReportedAt = batches.Count == 0 ? node.Now : ReportedAt;
        var learn = new Learn(ballot, first, batches, plan.Base, ChosenTo, chosenHash);
        foreach (var learner in learners.Reachable())
        {
            node.SendAtOnce(learner, learn);
        }
    }

    private sealed class InFlightSlot(Batch batch, Instant sentAt, long transferIntervals)
    {
        public Batch Batch { get; } = batch;

        /// <summary>The resend intervals that this batch and those before it may take to arrive.</summary>
        public long TransferIntervals { get; } = transferIntervals;

        public AcceptorSet Votes { get; set; }

        public Instant ProposedAt { get; } = sentAt;

        public Instant SentAt { get; set; } = sentAt;

        public int Resends { get; set; }
    }
}
