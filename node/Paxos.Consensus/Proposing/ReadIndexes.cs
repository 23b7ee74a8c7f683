using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// The leader's side of ReadIndex: linearizable reads wait here until a quorum has confirmed that it still leads (Ongaro's thesis, section
/// 6.4, with an acceptor quorum in place of followers). A read captures (records) the commit index when it arrives. It is released when a
/// phase-2 quorum of acceptors has acknowledged a frame (a numbered Accept or Confirm message) that was sent after the capture, because
/// then no newer leader had been elected before the read arrived (rule R1 in protocol.md).
/// </summary>
/// <param name="quorum">How many must confirm.</param>
/// <param name="countMax">The maximum number of waiting reads. Further ones are dropped, and their learners retry.</param>
/// <param name="recoveredTo">The last slot that this leader inherited from earlier leaders in its election (phase 1).</param>
internal sealed class ReadIndexes(int acceptors, int quorum, int countMax, Slot recoveredTo)
{
    private readonly Queue<WaitingRead> waiting = new();
    private readonly List<(NodeId Learner, ulong Nonce)> awaitingRecovery = [];

    // For each acceptor, the highest frame counter that it has acknowledged.
    private readonly ulong[] processed = new ulong[acceptors];
    private ulong lastConfirmCounter;
    private ulong newestNeededCounter;

    /// <summary>The sequence number of the newest frame (message) sent to the acceptors.</summary>
    public ulong Counter { get; private set; }

    /// <summary>
    /// Whether a read waits for a frame that was not sent yet. Only one confirmation is in flight at a time; later reads share the next.
    /// </summary>
    public bool NeedsConfirm => waiting.Count > 0 && newestNeededCounter > lastConfirmCounter && lastConfirmCounter <= Confirmed;

    /// <summary>The reads that are not released yet.</summary>
    public IEnumerable<(NodeId Learner, ulong Nonce)> Unreleased =>
        awaitingRecovery.Concat(waiting.Select(read => (read.Learner, read.Nonce)));

    /// <summary>The highest counter that a quorum has acknowledged.</summary>
    public ulong Confirmed { get; private set; }

    /// <summary>The first quorum that acknowledged that counter; empty before any has.</summary>
    public AcceptorSet Fastest { get; private set; }

    /// <summary>The counter for a frame that is about to be sent to every acceptor.</summary>
    public ulong NextCounter() => ++Counter;

    /// <summary>The counter for a Confirm message that is about to be sent for the waiting reads.</summary>
    public ulong NextConfirm() => lastConfirmCounter = NextCounter();

    /// <summary>
    /// A read arrives. It captures <paramref name="chosenTo"/>, but not before the slots that phase 1 found are chosen: an earlier leader
    /// may have acknowledged writes in them.
    /// </summary>
    public void Add(NodeId learner, ulong nonce, Slot chosenTo)
    {
        if (chosenTo >= recoveredTo)
        {
            Capture(learner, nonce, chosenTo);
        }
        else if (awaitingRecovery.Count < countMax)
        {
            awaitingRecovery.Add((learner, nonce));
        }
    }

    public void OnChosen(Slot chosenTo)
    {
        if (chosenTo >= recoveredTo && awaitingRecovery.Count > 0)
        {
            awaitingRecovery.ForEach(read => Capture(read.Learner, read.Nonce, chosenTo));
            awaitingRecovery.Clear();
        }
    }

    /// <summary>Records that an acceptor has processed the frames up to <paramref name="counter"/>.</summary>
    /// <returns>The reads that this releases.</returns>
    public IReadOnlyList<(NodeId Learner, ReadIndexResponse Response)> OnAcceptorResponse(int acceptor, ulong counter)
    {
        processed[acceptor] = Math.Max(processed[acceptor], counter);
        AdvanceConfirmed();
        if (waiting.Count == 0)
        {
            return [];
        }

        var released = new List<(NodeId, ReadIndexResponse)>();
        while (waiting.TryPeek(out var read) && read.NeededCounter <= Confirmed)
        {
            waiting.Dequeue();
            released.Add((read.Learner, new ReadIndexResponse(read.Nonce, read.Slot)));
        }

        return released;
    }

    private void AdvanceConfirmed()
    {
        // Find the acceptors that have acknowledged more than Confirmed. Each response adds at most one, so they never exceed a quorum, and
        // their lowest counter is the quorum's.
        var ahead = default(AcceptorSet);
        var lowestCounter = ulong.MaxValue;
        for (var index = 0; index < processed.Length; index++)
        {
            if (processed[index] > Confirmed)
            {
                ahead = ahead.With(index);
                lowestCounter = Math.Min(lowestCounter, processed[index]);
            }
        }

        if (ahead.Count >= quorum)
        {
            Fastest = ahead;
            Confirmed = lowestCounter;
        }
    }

    private void Capture(NodeId learner, ulong nonce, Slot chosenTo)
    {
        if (waiting.Count < countMax)
        {
            newestNeededCounter = Counter + 1;
            waiting.Enqueue(new WaitingRead(learner, nonce, chosenTo, newestNeededCounter));
        }
    }

    private readonly record struct WaitingRead(NodeId Learner, ulong Nonce, Slot Slot, ulong NeededCounter);
}
