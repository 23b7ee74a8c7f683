using Paxos.Node.Protos;

namespace Paxos.Cli.Reconfiguring;

/// <summary>Queries on the state of the acceptors that the leader reports.</summary>
internal static class AcceptorsStates
{
    /// <summary>The disk that a name has in the newest epoch. While a replacement is only proposed, that is still the member's.</summary>
    public static AcceptorDiskState? DiskOf(this AcceptorsState state, string name) => state.Names.Contains(name)
        ? state.Find(name, AcceptorStanding.Member) ?? state.Find(name, AcceptorStanding.Joining)
        : null;

    public static AcceptorDiskState? Find(this AcceptorsState state, string name, AcceptorStanding standing) =>
        state.Disks.FirstOrDefault(disk => disk.Name == name && disk.Standing == standing);

    /// <summary>Whether an epoch has reached a phase. A further change is proposed only from an epoch that is complete.</summary>
    public static bool HasReached(this AcceptorsState state, uint epoch, AcceptorsPhase phase) =>
        state.Epoch > epoch || (state.Epoch == epoch && (state.Phase >= phase || state.Phase == AcceptorsPhase.Proposed));

    public static bool HasNames(this AcceptorsState state, IEnumerable<string> names) => state.Names.ToHashSet().SetEquals(names);

    public static string ToWord(this AcceptorsPhase phase) => phase.ToString().ToLowerInvariant();

    public static string ToWord(this AcceptorStanding standing) => standing.ToString().ToLowerInvariant();
}
