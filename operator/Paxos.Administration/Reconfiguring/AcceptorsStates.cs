using Paxos.Node.Protos;

namespace Paxos.Administration.Reconfiguring;

/// <summary>
/// Queries on the leader's report of the acceptors (the voting members). Each membership change creates the next epoch (configuration
/// number), and passes through the phases Proposed, Decided, Switched, Started and Complete, in this order.
/// </summary>
/// <remarks>
/// A disk is an acceptor's data folder, which has an ID of its own: during a replacement, one name has two. A disk's standing is its
/// membership status, such as member or joining.
/// </remarks>
public static class AcceptorsStates
{
    /// <summary>The named acceptor's disk in the newest epoch. While a replacement is only proposed, this is still the old disk.</summary>
    public static AcceptorDiskState? DiskOf(this AcceptorsState state, string name) => state.Names.Contains(name)
        ? state.Find(name, AcceptorStanding.Member) ?? state.Find(name, AcceptorStanding.Joining)
        : null;

    public static AcceptorDiskState? Find(this AcceptorsState state, string name, AcceptorStanding standing) =>
        state.Disks.FirstOrDefault(disk => disk.Name == name && disk.Standing == standing);

    /// <summary>
    /// Whether an epoch has reached a phase. The phase Proposed refers to the next change, and so implies that the current epoch is
    /// complete.
    /// </summary>
    public static bool HasReached(this AcceptorsState state, uint epoch, AcceptorsPhase phase) =>
        state.Epoch > epoch || (state.Epoch == epoch && (state.Phase >= phase || state.Phase == AcceptorsPhase.Proposed));

    public static bool HasNames(this AcceptorsState state, IEnumerable<string> names) => state.Names.ToHashSet().SetEquals(names);

    public static string Summarise(this AcceptorsState state) =>
        $"Epoch {state.Epoch} is {state.Phase.ToWord()}: the acceptors are {string.Join(", ", state.Names)}.";

    public static string ToWord(this AcceptorsPhase phase) => phase.ToString().ToLowerInvariant();

    public static string ToWord(this AcceptorStanding standing) => standing.ToString().ToLowerInvariant();
}
