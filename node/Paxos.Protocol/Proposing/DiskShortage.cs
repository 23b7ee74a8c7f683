using Paxos.Protocol.Gossip;
using Paxos.Protocol.Gossip.Swim;
using Paxos.Protocol.Log;

namespace Paxos.Protocol.Proposing;

/// <summary>
/// Detects that writes are about to stop because acceptors' disks are full. It relies on gossip and may be wrong, so it only decides when
/// <see cref="ProtocolOptions.TrimsWithFewerCopiesWhenFull"/> takes effect, never which copies count (rule T1 in protocol.md).
/// </summary>
public static class DiskShortage
{
    /// <summary>Whether a member's conditions say that its acceptor's disk is full, or will be in less than two minutes.</summary>
    public static bool IsNearlyFull(string conditions) => conditions.Split(", ").Any(condition =>
        condition.Split(' ') is ["NoSpace"] or ["DiskFullIn", _, "s"] or ["DiskFullIn", "1", "min"]);

    /// <summary>Whether some disks are nearly full, and the living acceptors without them are not a phase-2 quorum.</summary>
    internal static bool EndangersQuorum(Membership membership, Configuration own)
    {
        var living = own.Acceptors
            .Select(acceptor => membership.Find(acceptor.Name))
            .OfType<Member>()
            .Where(member => member.State is MemberState.Alive or MemberState.Suspect)
            .ToList();
        var nearlyFull = living.Count(member => IsNearlyFull(member.Hints.Condition));
        return nearlyFull > 0 && living.Count - nearlyFull < own.Phase2Quorum;
    }
}
