using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Consensus.Messages;

// Who sends what to whom. Time runs down; [disk] marks a response that leaves only after its records are durable.
//
// Forming, and finding the cluster                         Electing a leader
//   acceptor  -IdentityRequest->         acceptor            proposer  -PreElectionRequest->    acceptors
//   acceptor <-IdentityResponse-         [disk]              proposer <-PreElectionResponse-
//   others    -IdentityRequest->         acceptor            proposer  -ProgressRequest->       learners
//   others   <-IdentityResponse-         [disk]              proposer <-ProgressReport-
//                                                            proposer  -Prepare->               acceptors
// A write                                                    proposer <-Promise-                [disk]
//   client    -Submit->                  leader
//   leader    -Accept->                  acceptors         Keeping and transferring the leadership
//   leader    -Learn->                   learners            leader    -Confirm->               acceptors
//   leader   <-Accepted-                 acceptors [disk]    leader    -Heartbeat->             proposers
//   leader    -Learn-> (watermark)       learners            leader    -NominateSuccessor->     acceptors, the successor
//   client   <-CommandResponses-         its learner
//                                                          Catching up
// A read                                                     learner   -FetchRequest->          learner
//   client    -Query->                   learner             learner  <-FetchResponse-
//   learner   -ReadIndexRequest->        leader              learner   -VotesRequest->          acceptors
//   leader    -Confirm->                 acceptors           learner  <-VotesResponse-          [disk]
//   leader   <-Confirmed-                acceptors
//   learner  <-ReadIndexResponse-        leader            A snapshot instead of slots that were trimmed
//   client   <-QueryResponse-            learner             learner   -OfferRequest->          learners
//                                                            learner  <-OfferResponse-
// Trimming                                                   learner   -ChunkRequest->          one of them
//   leader    -SnapshotStatusRequest->   learners            learner  <-ChunkResponse-
//   leader   <-SnapshotStatusResponse-   learners
//   leader    -Trim->                    acceptors         Comparing states
//   leader   <-Trimmed-                  acceptors [disk]    learner   -StateReport->           learners
//
// A write among three nodes with all roles, in addition
//   leader    -ForwardedVotes->          learners            the durable votes of the leader's local acceptor
//   learner  <-Accepted-                 acceptor [disk]     within one process
//
// Rollback detection: until enough others have responded, a started acceptor neither promises nor votes
//   acceptor  -JournalPositionReport->   acceptors           how far its journal is durable
//   acceptor <-JournalPositionResponse-  acceptors           the position that they remember
//
// Changing the acceptors: ChangeAcceptors and EpochStarted are chosen as any write is
//   leader   <-ProgressReport-           learners            the next epoch is decided
//   leader    -IdentityRequest->         old and new set     with both configurations
//   leader   <-IdentityResponse-         [disk]
//   leader    -Prepare->                 old and new set     at a ballot of the next epoch; writes wait
//   leader    -Accept->                  new set             what phase 1 found, EpochStarted, new batches
//   leader   <-ProgressReport-           learners            the epoch has started
//   leader    -Trim->                    new set             the change is complete

/// <summary>Requests an acceptor's identity. It also carries the newest configurations to any role.</summary>
/// <param name="Nonce">Returned in the response, so that a response to an earlier request is ignored.</param>
/// <param name="Configurations">The acceptor sets that the sender knows; null until the first reconfiguration.</param>
public sealed record IdentityRequest(ulong Nonce, Configurations? Configurations = null) : Message;

/// <summary>An acceptor's identity. It is sent once it is durable.</summary>
/// <param name="Nonce">Copied from the request.</param>
/// <param name="State">The disk's state in cluster formation.</param>
/// <param name="Disk">The identity of its disk.</param>
/// <param name="Configuration">The newest recorded configuration; null while the disk is blank.</param>
/// <param name="Previous">The preceding configuration; null until the first reconfiguration.</param>
/// <param name="MayVote">Whether it would vote in the newest epoch (version of the acceptor set); false until the first change.</param>
public sealed record IdentityResponse(
    ulong Nonce, DiskState State, DiskId Disk, Configuration? Configuration, Configuration? Previous = null, bool MayVote = false)
    : Message;

/// <summary>
/// Reports how far an acceptor's journal is durable, and asks for the position that the receiver remembers (rule K1 in protocol.md).
/// Repeated until there is a response.
/// </summary>
/// <param name="Position">The journal position of the sender's disk.</param>
internal sealed record JournalPositionReport(JournalPosition Position) : Message;

/// <summary>
/// The journal positions that an acceptor remembers. If the receiver's own journal ends before its remembered position, its disk was rolled
/// back.
/// </summary>
/// <param name="Acceptor">The disk of the responding acceptor.</param>
/// <param name="IncarnationId">The receiver's process run, so that a response to an earlier run is ignored.</param>
/// <param name="Positions">The remembered positions, the receiver's among them.</param>
internal sealed record JournalPositionResponse(DiskId Acceptor, ulong IncarnationId, IReadOnlyList<JournalPosition> Positions) : Message;

/// <summary>Asks whether an acceptor would promise a ballot, without changing anything (pre-vote; Ongaro's thesis, section 9.6).</summary>
/// <param name="Nonce">Distinguishes the attempts of a candidate.</param>
/// <param name="Owner">The candidate, as in <see cref="Ballot.Owner"/>.</param>
internal sealed record PreElectionRequest(ulong Nonce, ulong Owner) : Message
{
    /// <summary>The nonce of a candidate that is in phase 1 already, and waits for this acceptor's promise.</summary>
    public const ulong WhilePreparing = 0;
}

/// <summary>The response to a <see cref="PreElectionRequest"/>. A rejection also names the ballot to exceed.</summary>
/// <param name="Nonce">Copied from the request.</param>
/// <param name="Granted">False while the acceptor is in contact with a leader.</param>
/// <param name="Promised">The highest ballot that it promised.</param>
internal sealed record PreElectionResponse(ulong Nonce, DiskId Acceptor, bool Granted, Ballot Promised) : Message;

/// <summary>Asks a learner how far it has applied.</summary>
public sealed record ProgressRequest : Message;

/// <summary>How far a learner has applied. All slots up to there are chosen.</summary>
/// <param name="Learner">Its disk.</param>
/// <param name="AppliedTo">The last slot applied.</param>
/// <param name="Hash">The <see cref="ChainHash"/> up to there.</param>
/// <param name="ClusterTime">Cluster time (the replicated clock) at that slot, in milliseconds.</param>
public sealed record ProgressReport(DiskId Learner, Slot AppliedTo, ChainHash Hash, long ClusterTime) : Message
{
    /// <summary>The acceptor membership as of that slot.</summary>
    public ReconfigurationState Reconfiguration { get; init; } = ReconfigurationState.Initial;
}

/// <summary>Phase 1a, once per leadership, for all slots from <paramref name="From"/> on.</summary>
/// <param name="Ballot">The ballot to promise.</param>
/// <param name="From">All slots below are known to be chosen.</param>
internal sealed record Prepare(Ballot Ballot, Slot From) : Message;

/// <summary>
/// Phase 1b, in chunks. It is complete when the chunks of one acceptor at one ballot cover every slot from <see cref="Prepare.From"/> on.
/// </summary>
/// <param name="Ballot">The promised ballot.</param>
/// <param name="TrimmedTo">Slots up to here are chosen, and their votes trimmed.</param>
/// <param name="ChosenTo">Slots up to here are chosen; only votes above are listed.</param>
/// <param name="Covers">The slots that this chunk covers completely; the last chunk ends at <see cref="ulong.MaxValue"/>.</param>
/// <param name="Votes">Every vote in those slots, durable or not, ordered by slot.</param>
/// <param name="Faulty">Slots whose vote is damaged: the promise does not count for them.</param>
public sealed record Promise(
    Ballot Ballot,
    DiskId Acceptor,
    Slot TrimmedTo,
    Slot ChosenTo,
    SlotRange Covers,
    IReadOnlyList<Vote> Votes,
    IReadOnlyList<SlotRange> Faulty) : Message;

/// <summary>Rejects a message whose ballot is below the promise.</summary>
/// <param name="Rejected">The message's ballot.</param>
internal sealed record Nack(Ballot Rejected, Ballot Promised, DiskId Acceptor) : Message;

/// <summary>Phase 2a for consecutive slots.</summary>
/// <param name="Ballot">The leader's ballot.</param>
/// <param name="Batches">One batch for each slot, at least one.</param>
/// <param name="ChosenTo">The leader's watermark (commit index).</param>
/// <param name="TrimTo">Votes up to here may be trimmed; see <see cref="Trim"/>.</param>
/// <param name="Counter">Counts the leader's frames to acceptors; see <see cref="Confirm"/>.</param>
public sealed record Accept(
    Ballot Ballot, Slot First, IReadOnlyList<Batch> Batches, Slot ChosenTo, Slot TrimTo, ulong Counter) : Message;

/// <summary>Phase 2b.</summary>
/// <param name="Ballot">The ballot of the votes.</param>
/// <param name="Slots">The slots of the votes.</param>
/// <param name="Counter">The highest counter at this ballot that the acceptor had processed before this response.</param>
public sealed record Accepted(Ballot Ballot, DiskId Acceptor, SlotRange Slots, ulong Counter) : Message;

/// <summary>
/// The response to <see cref="Accept"/> and <see cref="Confirm"/> of an acceptor whose disk is full. It cannot vote, but still promises,
/// and this message confirms the leader as <see cref="Confirmed"/> does.
/// </summary>
/// <param name="Ballot">The leader's ballot.</param>
/// <param name="Counter">The highest counter at this ballot that the acceptor had processed.</param>
internal sealed record NoSpace(Ballot Ballot, DiskId Acceptor, ulong Counter) : Message;

/// <summary>
/// Asks an acceptor to confirm that it has promised no higher ballot; also the heartbeat. It changes no promise and waits for no disk.
/// </summary>
/// <param name="Ballot">The leader's ballot.</param>
/// <param name="Counter">Grows with every frame to acceptors, to show whether a response was requested after a read arrived.</param>
/// <param name="ChosenTo">The leader's watermark.</param>
internal sealed record Confirm(Ballot Ballot, ulong Counter, Slot ChosenTo) : Message;

/// <summary>The acceptor has promised no higher ballot.</summary>
/// <param name="Ballot">The leader's ballot.</param>
/// <param name="Counter">Copied from the request.</param>
internal sealed record Confirmed(Ballot Ballot, DiskId Acceptor, ulong Counter) : Message;

/// <summary>The leader's heartbeat to the other proposers.</summary>
/// <param name="Ballot">The leader's ballot.</param>
/// <param name="ChosenTo">The leader's watermark.</param>
internal sealed record Heartbeat(Ballot Ballot, Slot ChosenTo) : Message;

/// <summary>
/// Starts a transfer of the leadership: acceptors grant <paramref name="Successor"/> a pre-election for one second although there is a
/// leader.
/// </summary>
/// <param name="Ballot">The leader's ballot.</param>
/// <param name="Successor">The next leader, as in <see cref="Ballot.Owner"/>.</param>
internal sealed record NominateSuccessor(Ballot Ballot, ulong Successor) : Message
{
    /// <summary>
    /// Whether a user chose the successor, which then keeps the leadership even if another proposer is nearer. Sent only to the successor.
    /// </summary>
    public bool IsPinned { get; init; }
}

/// <summary>Tells learners what the leader proposes, and which slots are chosen.</summary>
/// <param name="Ballot">The leader's ballot.</param>
/// <param name="First">The slot of the first batch.</param>
/// <param name="Batches">Proposed batches of consecutive slots, chosen or not; may be empty.</param>
/// <param name="Base">The leader's watermark at the start of its leadership.</param>
/// <param name="ChosenTo">The leader's watermark.</param>
/// <param name="Hash">The hash of the batches chosen in (Base, ChosenTo], to be compared with the learner's own.</param>
public sealed record Learn(
    Ballot Ballot, Slot First, IReadOnlyList<Batch> Batches, Slot Base, Slot ChosenTo, ChainHash Hash) : Message;

/// <summary>The durable votes of the acceptor in the leader's process, in consecutive slots (rule L6).</summary>
/// <param name="Ballot">The leader's ballot, and that of the votes.</param>
/// <param name="Hashes">For each slot, the <see cref="Learn.Hash"/> of the log up to and including that slot.</param>
public sealed record ForwardedVotes(Ballot Ballot, DiskId Acceptor, Slot First, IReadOnlyList<ChainHash> Hashes) : Message;

/// <summary>Asks another learner for batches of its log.</summary>
/// <param name="ResponsesMax">The maximum number of responses, at least 1. What does not fit into them is requested again.</param>
public sealed record FetchRequest(SlotRange Slots, byte ResponsesMax) : Message;

/// <summary>Chosen batches of consecutive slots.</summary>
/// <param name="First">The slot of the first batch.</param>
/// <param name="Batches">Fewer than requested if the response would grow too long, and none if the log does not hold them.</param>
/// <param name="IsLast">Whether no other response to this request follows.</param>
public sealed record FetchResponse(Slot First, IReadOnlyList<Batch> Batches, bool IsLast) : Message;

/// <summary>Asks an acceptor for its votes in slots that are known to be chosen.</summary>
/// <param name="Nonce">Distinguishes the attempts of a learner.</param>
/// <param name="ResponsesMax">The maximum number of responses, at least 1.</param>
public sealed record VotesRequest(ulong Nonce, SlotRange Slots, byte ResponsesMax) : Message;

/// <summary>The response to a <see cref="VotesRequest"/>. It is sent once every vote in it is durable.</summary>
/// <param name="Nonce">Copied from the request.</param>
/// <param name="TrimmedTo">The votes up to here are trimmed.</param>
/// <param name="Covers">The slots that it covers completely; fewer than requested if it would grow too long.</param>
/// <param name="Votes">The votes in those slots, ordered by slot.</param>
/// <param name="Faulty">Slots whose vote is damaged.</param>
/// <param name="IsLast">Whether no other response to this request follows.</param>
public sealed record VotesResponse(
    ulong Nonce, DiskId Acceptor, Slot TrimmedTo, SlotRange Covers, IReadOnlyList<Vote> Votes, IReadOnlyList<SlotRange> Faulty, bool IsLast)
    : Message
{
    /// <summary>The epoch of the acceptor's promise, by which the learner knows whose votes count (rule L5).</summary>
    public uint PromisedEpoch { get; init; }
}

/// <summary>Commands for the leader, in the order in which the client node wants them executed.</summary>
/// <param name="Commands">At least one.</param>
public sealed record Submit(IReadOnlyList<Command> Commands) : Message;

/// <summary>Why a proposer rejects commands.</summary>
public enum RejectionReason
{
    /// <summary>It does not lead.</summary>
    NotLeader = 1,

    /// <summary>Its queue is full.</summary>
    Overloaded = 2,

    /// <summary>Too few acceptors have space on their disks.</summary>
    NoSpace = 3,
}

/// <summary>A proposer rejected commands; it proposed none of them.</summary>
/// <param name="Leader">The name of the proposer that it believes to lead; empty if it knows none.</param>
/// <param name="Commands">Session and sequence of each rejected <see cref="Execute"/>.</param>
public sealed record Rejected(RejectionReason Reason, string Leader, IReadOnlyList<CommandKey> Commands) : Message;

/// <summary>
/// Asks the leader for the slot that a learner must have applied before it answers a read (Ongaro's thesis, section 6.4).
/// </summary>
/// <param name="Nonce">New for every attempt.</param>
public sealed record ReadIndexRequest(ulong Nonce) : Message
{
    /// <summary>A confirmation from the acceptor in the learner's process, taken after the reads arrived.</summary>
    public Confirmation? Confirmation { get; init; }
}

/// <summary>States that <paramref name="Acceptor"/> had promised no ballot above <paramref name="Promised"/> when this was taken.</summary>
public readonly record struct Confirmation(Ballot Promised, DiskId Acceptor);

/// <summary>The slots up to <paramref name="Slot"/> contain every write that was acknowledged before the request.</summary>
/// <param name="Nonce">Copied from the request.</param>
/// <param name="Slot">The read index when the request arrived (rule R3), confirmed by a phase-2 quorum (rules R1, R2).</param>
public sealed record ReadIndexResponse(ulong Nonce, Slot Slot) : Message
{
    /// <summary>The leader's clock, which runs on between batches. Null from and for version 0.8.</summary>
    public long? ClusterTime { get; init; }
}
