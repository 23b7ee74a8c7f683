namespace Paxos.Operator.Planning.Observing;

/// <summary>The leader's report on acceptor membership: <c>AcceptorsState</c> of acceptors.proto, as far as planning needs it.</summary>
/// <param name="Epoch">The newest epoch that is decided.</param>
/// <param name="Names">Its acceptors.</param>
/// <param name="WaitsFor">A human-readable description of what the change is waiting for; empty if no step is left.</param>
/// <param name="Disks">Every disk that is needed, and every other one that responds. A name may have two.</param>
public sealed record AcceptorsReport(
    string ClusterId, long Epoch, IReadOnlyList<string> Names, ChangePhase Phase, string WaitsFor, IReadOnlyList<ReportedDisk> Disks)
{
    /// <summary>Whether no former disk is needed, and the next change may come.</summary>
    public bool IsComplete => Phase == ChangePhase.Complete;

    /// <summary>Whether a quorum of the acceptors of <see cref="Epoch"/> is enough, without the previous set.</summary>
    public bool HasStarted => Phase is not (ChangePhase.Unknown or ChangePhase.Decided or ChangePhase.Switched);

    public bool HasQuorum => Names.Count(Votes) > Names.Count / 2;

    /// <summary>Returns the needed disk of a name; null if there is none.</summary>
    public string? NeededDiskOf(string name) => Disks.FirstOrDefault(disk => disk.Name == name && disk.IsNeeded)?.Id;

    public bool Votes(string name) => Disks.Any(disk => disk.Name == name && disk is { IsNeeded: true, Answers: true });

    public bool IsBlank(string name) => Disks.Any(disk => disk.Name == name && disk is { IsBlank: true, Answers: true });
}

/// <param name="Answers">Whether the disk's node responds to the leader. A member counts only if it can vote.</param>
public sealed record ReportedDisk(string Name, string Id, bool Answers, bool IsNeeded, bool IsBlank);

/// <summary>The phases of a change; acceptors.proto explains them.</summary>
public enum ChangePhase
{
    Unknown,
    Recovering,
    Proposed,
    Decided,
    Switched,
    Started,
    Complete,
}
