using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Consensus.Messages;

// Events that the Paxos roles report for log messages and metrics. In Raft's terms, a slot is a log index, a ballot is a term, phase 1 is
// the election, "chosen" means committed, a vote is a log entry that an acceptor has stored, and to trim is to truncate the log after a
// snapshot. Formation is the bootstrap of a new cluster, and a blank acceptor is one whose disk belongs to no cluster yet.

/// <summary>Cluster formation waits for these acceptors.</summary>
public sealed record FormingWaits(string Names) : Event;

/// <summary>
/// Cluster formation cannot continue, because a name has two disks, a disk changed its id, or the lists of acceptors differ.
/// </summary>
public sealed record FormingContradicted(string Reason) : Event;

/// <summary>Learners with the data of another cluster ask this acceptor, so it forms none, and no blank store is served.</summary>
public sealed record FormerLearnersHeard(string Obstacle) : Event;

/// <summary>The disk's identity was created, or its configuration recorded or activated.</summary>
public sealed record DiskStateChanged(DiskState State, DiskId Disk, Configuration? Configuration) : Event;

/// <summary>This blank acceptor has found a formed cluster. It does not vote until a change of the acceptors admits it.</summary>
public sealed record BlankInFormedCluster(DiskId Disk, Configuration Configuration) : Event;

/// <summary>The acceptor's disk is damaged or was restored to an older state. It never votes again.</summary>
public sealed record Quarantined(string Reason) : Event;

/// <summary>A role that knew no set of acceptors yet has adopted the one that a majority of the acceptors report as active.</summary>
public sealed record ConfigurationAdopted(Configuration Configuration) : Event;

/// <summary>The cluster found is not the one that this node belongs to.</summary>
public sealed record WrongCluster(ulong Expected, ulong Found, string From) : Event;

/// <summary>A frame of another cluster was dropped.</summary>
public sealed record ForeignFrameDropped(NodeId From, ulong ClusterId, uint Epoch) : Event;

/// <summary>A message was dropped because its sender's role never sends that kind (rule N3 in protocol.md).</summary>
public sealed record ForbiddenMessageDropped(NodeId From, string Kind) : Event;

/// <summary>A node gossips whose program is too old for the cluster, and so is ignored (rule U3 in protocol.md).</summary>
/// <param name="Needed">The oldest version that may take part.</param>
public sealed record OutdatedNodeIgnored(string Name, string Program, string Needed) : Event;

/// <summary>A proposer asks whether acceptors would promise it a ballot.</summary>
public sealed record PreElectionStarted(string Reason) : Event;

/// <summary>A proposer started phase 1.</summary>
public sealed record PrepareStarted(Ballot Ballot, Slot From) : Event;

/// <summary>Phase 1 cannot end, because too few undamaged promises cover a slot.</summary>
public sealed record PrepareWaits(Ballot Ballot, Slot Slot) : Event;

/// <summary>
/// A proposer became the leader. Slots up to <c>Base</c> were already chosen; it proposes those up to <c>RecoveredTo</c> again.
/// </summary>
public sealed record LeadershipWon(Ballot Ballot, Slot Base, Slot RecoveredTo, long ElectionMilliseconds) : Event;

/// <summary>A proposer no longer leads.</summary>
public sealed record LeadershipLost(Ballot Ballot, string Reason) : Event;

/// <summary>A node follows another leader than before.</summary>
public sealed record LeaderChanged(string Leader, Ballot Ballot) : Event;

/// <summary>A leader started to transfer its leadership.</summary>
public sealed record HandOverStarted(string Target) : Event;

/// <summary>A transfer of leadership failed; the leader remains the leader.</summary>
public sealed record HandOverFailed(string Target, string Reason) : Event;

/// <summary>Whether a phase-2 quorum of acceptors has disk space.</summary>
public sealed record QuorumSpaceChanged(bool HasSpace) : Event;

/// <summary>A journal read found damaged votes in <paramref name="Count"/> of the <paramref name="Slots"/>.</summary>
public sealed record VotesDamaged(SlotRange Slots, int Count) : Event;

/// <summary>An acceptor could not read its journal just now, and tries again.</summary>
public sealed record VotesNotRead(string Reason) : Event;

/// <summary>A damaged vote was repaired.</summary>
public sealed record FaultySlotRepaired(Slot Slot) : Event;

/// <summary>An acceptor deletes its votes up to a slot, because durable snapshots hold these slots.</summary>
public sealed record VotesTrimmed(Slot TrimmedTo) : Event;

/// <summary>An acceptor ignored a request to trim votes above the watermark (commit index) in the same message.</summary>
public sealed record TrimRefused(string From, Slot TrimTo, Slot ChosenTo) : Event;

/// <summary>
/// Acceptors cannot trim votes, and their disks fill up. <paramref name="WaitsFor"/> names the learners whose durable snapshots the leader
/// waits for; it is empty when trimming continues.
/// </summary>
public sealed record TrimBlocked(string WaitsFor, Slot TrimTo) : Event;

/// <summary>The leader trims slots that too few learners hold, as the settings allow when disks are nearly full.</summary>
public sealed record TrimmedWithFewerCopies(Slot TrimTo, int Copies, int Wanted) : Event;
