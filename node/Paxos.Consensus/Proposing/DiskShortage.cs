using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Log;

namespace Paxos.Consensus.Proposing;

/// <summary>
/// Detects that writes are about to stop because acceptors' disks are full. The leader may then trim the log although fewer learners than
/// usual hold a snapshot (<see cref="ConsensusOptions.TrimsWithFewerCopiesWhenFull"/>). Disk states come from gossip, which may be wrong.
/// So gossip only triggers that mode, and is never used as evidence that a snapshot exists (rule T1 in protocol.md).
/// </summary>
internal static class DiskShortage
{
    /// <summary>Whether some disks are nearly full, and the other live acceptors are too few for a phase-2 quorum.</summary>
    internal static bool EndangersQuorum(Membership membership, Configuration configuration)
    {
        var liveAcceptors = configuration.Acceptors
            .Select(acceptor => membership.Find(acceptor.Name))
            .OfType<Member>()
            .Where(member => member.IsRunning)
            .ToList();
        var nearlyFull = liveAcceptors.Count(member => member.Health.IsDiskNearlyFull);
        return nearlyFull > 0 && liveAcceptors.Count - nearlyFull < configuration.Phase2Quorum;
    }
}
