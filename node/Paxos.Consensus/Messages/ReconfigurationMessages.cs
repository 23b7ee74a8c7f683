using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Consensus.Messages;

// Between a proposer and its host (the I/O layer), about the acceptors. Every request gets one AcceptorsResponse at once.

/// <summary>Requests the status of the acceptors from the leader.</summary>
/// <param name="RequestId">Chosen by the host, and unique within this run of the process.</param>
public record AcceptorsRequest(ulong RequestId) : Message;

/// <summary>Asks the leader to propose a new set of acceptors.</summary>
/// <param name="FromEpoch">
/// The epoch (version of the acceptor set) that the caller has seen. The request is refused if that is not the newest.
/// </param>
/// <param name="Names">All acceptors afterwards. A member keeps its disk; every other name needs a blank one.</param>
/// <param name="Replaced">The members whose disk is replaced by the blank disk under the same name.</param>
/// <param name="IsDryRun">Whether the change is only validated.</param>
public sealed record AcceptorChangeRequest(
    ulong RequestId, uint FromEpoch, IReadOnlyList<string> Names, IReadOnlyList<string> Replaced, bool IsDryRun = false)
    : AcceptorsRequest(RequestId);

/// <summary>Asks the leader to propose a new list of expected members: those added by peer URL through etcd's member API.</summary>
public sealed record ExpectationRequest(ulong RequestId, ExpectMembers Expected) : AcceptorsRequest(RequestId);

/// <summary>The response to an <see cref="AcceptorsRequest"/>.</summary>
/// <param name="Report">The status of the acceptors afterwards; null if this proposer does not lead.</param>
/// <param name="Refusal">Why nothing was proposed; null if the request was accepted.</param>
public sealed record AcceptorsResponse(ulong RequestId, AcceptorsReport? Report, ChangeRefusal? Refusal) : Message;

/// <summary>Why the leader proposes no change.</summary>
/// <param name="Sentence">The error message, which names the node and the remedy.</param>
public sealed record ChangeRefusal(ChangeRule Rule, string Sentence);

/// <summary>The preconditions of a change of the acceptors.</summary>
public enum ChangeRule
{
    /// <summary>It names 1 to 64 acceptors, each once, and replaces only members.</summary>
    ValidNames = 1,

    /// <summary>It starts from the newest epoch (version of the acceptor set).</summary>
    NewestEpoch = 2,

    /// <summary>The change before it is complete (rule E5 in protocol.md).</summary>
    OneAtATime = 3,

    /// <summary>It changes something.</summary>
    ChangesSomething = 4,

    /// <summary>Every running node has a version that supports reconfiguration.</summary>
    AllUpgraded = 5,

    /// <summary>Every joining acceptor reports a blank disk.</summary>
    BlankDisk = 6,

    /// <summary>A quorum of the acceptors afterwards can vote.</summary>
    KeepsQuorum = 7,

    /// <summary>Where the set grows, every member that stays can vote.</summary>
    HealthyToGrow = 8,
}

/// <summary>How far the newest change has come, as the leader knows it.</summary>
public enum ChangePhase
{
    /// <summary>No learner has applied the slots of earlier leaders yet, and those may contain a change.</summary>
    Recovering = 1,

    /// <summary>A change is proposed, and no learner has applied it yet.</summary>
    Proposed = 2,

    /// <summary>The next acceptors are in the log; the current ones still vote.</summary>
    Decided = 3,

    /// <summary>The new acceptors vote; elections need the former ones too.</summary>
    Switched = 4,

    /// <summary>Elections need only the new acceptors; learners may still fetch votes from the former ones.</summary>
    Started = 5,

    /// <summary>No former disk is needed, and the next change may come.</summary>
    Complete = 6,
}

/// <summary>A disk's membership status in the newest configuration.</summary>
public enum DiskStanding
{
    /// <summary>The disk is a member of the configuration.</summary>
    Member = 1,

    /// <summary>It belongs to a configuration that does not vote yet.</summary>
    Joining = 2,

    /// <summary>It was removed, and is needed until the change is complete.</summary>
    Leaving = 3,

    /// <summary>It was removed, and may be deleted.</summary>
    Removed = 4,

    /// <summary>It is empty, and may join.</summary>
    Blank = 5,
}

/// <summary>A disk that is needed, or that responds to the leader.</summary>
/// <param name="Answers">Whether it currently responds. A member counts as responding only if it can vote.</param>
public sealed record ReportedDisk(string Name, DiskId Disk, DiskStanding Standing, bool Answers)
{
    /// <summary>Whether it must not be deleted (rule E5).</summary>
    public bool IsNeeded => Standing is DiskStanding.Member or DiskStanding.Joining or DiskStanding.Leaving;
}

/// <summary>The status of the acceptors and of their newest change.</summary>
/// <param name="Newest">The newest configuration that is decided.</param>
/// <param name="WaitsFor">For users: what the next step waits for; empty if no step is pending.</param>
/// <param name="Disks">By name. A disk that is not among them is not needed.</param>
public sealed record AcceptorsReport(
    Configuration Newest, ChangePhase Phase, string WaitsFor, IReadOnlyList<ReportedDisk> Disks, ExpectMembers Expected);

/// <summary>The leader proposed a new set of acceptors.</summary>
public sealed record AcceptorChangeProposed(Configuration Next, string Reason) : Event;

/// <summary>A change of the acceptors is complete.</summary>
public sealed record AcceptorChangeCompleted(Configuration Configuration) : Event;

/// <summary>A role learned that a newer configuration is decided.</summary>
public sealed record ConfigurationLearned(Configuration Configuration) : Event;
