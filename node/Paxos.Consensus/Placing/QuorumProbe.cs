using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Placing;

/// <summary>
/// Measures a standby proposer's round trip to a quorum of acceptors, at the leader's request. Gossip's round trips are too coarse, and
/// include acceptors that cannot vote. So this class times a pre-vote request, which changes no state and needs no disk write.
/// </summary>
internal sealed class QuorumProbe(BaseNode node, NodeId leader, FlapDamping damping)
{
    private readonly Configuration configuration = node.Configuration!;
    private AcceptorSet responded;
    private Instant? sentAt;

    /// <summary>Even, so that no response counts in a pre-election (pre-vote), whose nonces are odd.</summary>
    public ulong Nonce { get; } = node.Random.NextBits() << 1;

    public void OnResponse(PreElectionResponse response)
    {
        if (configuration.IndexOf(response.Acceptor) is >= 0 and var index)
        {
            responded = responded.With(index);
        }
    }

    /// <summary>
    /// Sends the requests, or the result. Called at the end of an event loop iteration, because only then is the clock exact.
    /// </summary>
    /// <returns>Whether the measurement is over.</returns>
    public bool Flush()
    {
        if (sentAt is null)
        {
            sentAt = node.Now;
            node.SendToAcceptors(configuration, new PreElectionRequest(Nonce, Owner: 0));
        }

        if (responded.Count < configuration.Phase2Quorum)
        {
            return false;
        }

        // After a recent transfer, report at least the round trip measured as leader, so that the leadership does not bounce back.
        node.SendAtOnce(leader, new RoundTripResponse(Math.Max(node.Now.Since(sentAt.Value), damping.RoundTripMin)));
        return true;
    }
}
