using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Serving.Snapshots;

namespace Paxos.Serving.Messages;

// Events that learners and client nodes report for log messages and metrics.

/// <summary>A learner requests slots that it misses.</summary>
public sealed record CatchUpStarted(SlotRange Slots, string Source) : Event;

/// <summary>A learner has every slot that it knows to be chosen.</summary>
public sealed record CaughtUp(Slot AppliedTo) : Event;

/// <summary>A learner's batches do not match the leader's hash. It discards them and fetches them again, once.</summary>
public sealed record LearnerHashMismatch(Ballot Ballot, Slot ChosenTo) : Event;

/// <summary>A session was opened for this client node.</summary>
public sealed record SessionReady(SessionId Session) : Event;

/// <summary>A session of this client node expired.</summary>
public sealed record SessionLost(SessionId Session) : Event;

/// <summary>A client node sends its commands to another leader than before.</summary>
public sealed record LeaderFound(string Leader) : Event;

/// <summary>A client node subscribes to another learner than before.</summary>
public sealed record LearnerChosen(string Learner) : Event;

/// <summary>A client node sends its writes another way (rule Q6 in protocol.md).</summary>
/// <param name="Relay">The proposer that passes them on; empty if they go to the leader directly again.</param>
public sealed record RouteChanged(string Leader, string Relay) : Event;

/// <summary>A learner has a new durable snapshot.</summary>
public sealed record SnapshotReady(SnapshotId Snapshot, int Chunks, bool IsFetched) : Event;

/// <summary>A learner could not write a snapshot. It keeps the last one and tries again.</summary>
public sealed record SnapshotFailed(Slot Slot, string Reason) : Event;

/// <summary>A learner fetches a snapshot, because the slots that it misses were trimmed.</summary>
public sealed record SnapshotFetchStarted(SnapshotId Snapshot, int Chunks, string Source) : Event;

/// <summary>A snapshot, or a chunk of one, was invalid. The learner asks another source.</summary>
public sealed record SnapshotRefused(string Source, string Reason) : Event;

/// <summary>A learner continues from a fetched snapshot.</summary>
public sealed record SnapshotInstalled(SnapshotId Snapshot) : Event;

/// <summary>This learner stops, because another one has a different state at the same slot.</summary>
public sealed record Diverged(string Reason) : Event;

/// <summary>The learner whose state differed has an empty disk now, so this one continues.</summary>
/// <param name="Learner">The other learner's name.</param>
public sealed record DivergenceOver(string Learner) : Event;
