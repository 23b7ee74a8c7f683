using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Consensus.Messages;

/// <summary>The leader asks a learner for its newest durable snapshot.</summary>
/// <param name="Ballot">The leader's ballot.</param>
/// <param name="Sequence">Grows with every request, so that the leader can tell how old a response is.</param>
public sealed record SnapshotStatusRequest(Ballot Ballot, ulong Sequence) : Message;

/// <summary>A learner's newest durable snapshot. Trimming depends on it (rule T1 in protocol.md).</summary>
/// <param name="Ballot">Copied from the request.</param>
/// <param name="Sequence">Copied from the request.</param>
/// <param name="Learner">The learner's disk.</param>
/// <param name="Slot">The last slot in the snapshot; <see cref="Slot.None"/> if the learner has no snapshot.</param>
/// <param name="Hash">The hash of all batches up to there.</param>
/// <param name="IsBehind">Whether the learner cannot make its next snapshot in time, because it lacks space or misses slots itself.</param>
public sealed record SnapshotStatusResponse(
    Ballot Ballot, ulong Sequence, DiskId Learner, Slot Slot, ChainHash Hash, bool IsBehind) : Message;

/// <summary>Allows acceptors to delete votes, because enough learners hold these slots in durable snapshots.</summary>
/// <param name="Ballot">The leader's ballot.</param>
/// <param name="ChosenTo">The leader's watermark.</param>
/// <param name="TrimTo">The last slot to trim; never above the watermark.</param>
internal sealed record Trim(Ballot Ballot, Slot ChosenTo, Slot TrimTo) : Message;

/// <summary>
/// The acceptor has no votes up to a slot. This is the response to <see cref="Trim"/>, and to an <see cref="Accept"/> for trimmed slots,
/// where it never counts as a vote.
/// </summary>
/// <param name="Ballot">The ballot of the request.</param>
/// <param name="TrimmedTo">Slots up to here are chosen, and their votes trimmed.</param>
internal sealed record Trimmed(Ballot Ballot, DiskId Acceptor, Slot TrimmedTo) : Message;
