using Paxos.Node.Protos;

namespace Paxos.Deployment.Changing;

/// <summary>The leader's report on acceptor membership: <c>AcceptorsState</c> of acceptors.proto, as far as planning needs it.</summary>
/// <remarks>
/// An epoch is a membership version. Members are identified by disk: a disk is needed while the cluster depends on its votes, and blank
/// while it is empty and has not joined.
/// </remarks>
/// <param name="Epoch">The newest epoch that is decided.</param>
/// <param name="Names">The acceptors of that epoch.</param>
/// <param name="WaitsFor">A human-readable description of what the change is waiting for; empty if no step is left.</param>
/// <param name="Disks">All needed disks, and all others that respond. An acceptor has two while its disk is being replaced.</param>
public sealed record AcceptorsReport(
    string ClusterId, long Epoch, IReadOnlyList<string> Names, ChangePhase Phase, string WaitsFor, IReadOnlyList<ReportedDisk> Disks)
{
    /// <summary>Whether the membership change has finished: no former disk is needed, and the next change can start.</summary>
    public bool IsComplete => Phase == ChangePhase.Complete;

    /// <summary>Whether a quorum of the acceptors of <see cref="Epoch"/> is enough, without the previous set.</summary>
    public bool HasStarted => Phase is not (ChangePhase.Unknown or ChangePhase.Decided or ChangePhase.Switched);

    public bool HasQuorum => Names.Count(Votes) >= Quorums.Majority(Names.Count);

    public static AcceptorsReport From(AcceptorsState state) =>
        new(state.ClusterId, state.Epoch, state.Names, PhaseOf(state.Phase), state.WaitsFor, [.. state.Disks.Select(ReportedDisk.From)]);

    /// <summary>Returns the ID of the acceptor's needed disk; null if there is none.</summary>
    public string? NeededDiskOf(string name) => Disks.FirstOrDefault(disk => disk.Name == name && disk.IsNeeded)?.Id;

    /// <summary>Whether the acceptor can vote: it responds to the leader with a needed disk.</summary>
    public bool Votes(string name) => Disks.Any(disk => disk.Name == name && disk is { IsNeeded: true, Answers: true });

    public bool IsBlank(string name) => Disks.Any(disk => disk.Name == name && disk is { IsBlank: true, Answers: true });

    /// <summary>Whether the acceptor offers an empty disk, and its former one has stopped voting.</summary>
    public bool CanJoin(string name) => IsBlank(name) && !Votes(name);

    /// <summary>Whether all that the acceptor offers is a disk that was removed, and can never join again.</summary>
    public bool HasRemovedDisk(string name) => !Votes(name) && !IsBlank(name) && Disks.Any(disk => disk.Name == name && disk.IsRemoved);

    private static ChangePhase PhaseOf(AcceptorsPhase phase) => phase switch
    {
        AcceptorsPhase.Recovering => ChangePhase.Recovering,
        AcceptorsPhase.Proposed => ChangePhase.Proposed,
        AcceptorsPhase.Decided => ChangePhase.Decided,
        AcceptorsPhase.Switched => ChangePhase.Switched,
        AcceptorsPhase.Started => ChangePhase.Started,
        AcceptorsPhase.Complete => ChangePhase.Complete,
        _ => ChangePhase.Unknown,
    };
}

/// <param name="Answers">Whether the disk's node responds to the leader. A member counts only if it can vote.</param>
public sealed record ReportedDisk(string Name, string Id, bool Answers, bool IsNeeded, bool IsBlank, bool IsRemoved = false)
{
    internal static ReportedDisk From(AcceptorDiskState disk) => new(
        disk.Name,
        disk.DiskId,
        disk.Answers,
        disk.Needed,
        IsBlank: disk.Standing == AcceptorStanding.Blank,
        IsRemoved: disk.Standing == AcceptorStanding.Removed);
}

/// <summary>The phases of a membership change, in order. From Decided until Started, the previous acceptors are still required.</summary>
public enum ChangePhase
{
    Unknown,

    /// <summary>The leader is new, and does not know yet whether its predecessor left a change unfinished.</summary>
    Recovering,

    /// <summary>A new membership is proposed, and not committed yet.</summary>
    Proposed,

    /// <summary>The new membership is committed, but the previous acceptors still vote on writes.</summary>
    Decided,

    /// <summary>The new acceptors vote on writes, but elections also need the previous ones, as in Raft's joint consensus.</summary>
    Switched,

    /// <summary>The new acceptors elect a leader on their own, but the previous disks must still be kept.</summary>
    Started,

    /// <summary>No previous disk is needed, and the next change can start.</summary>
    Complete,
}
