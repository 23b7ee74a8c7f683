using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Placing;

/// <summary>
/// A standby proposer's comparison of itself with a leader whose heartbeats are late (rule Q5 in protocol.md). Such a leader cannot be
/// relied on to give way. So the proposer polls the acceptors with pre-votes, which show whether it hears a quorum on time itself, and
/// whether they find the leader late too.
/// </summary>
/// <param name="leader">The lateness of the leader's heartbeats.</param>
internal sealed class LeaderChallenge(BaseNode node, Lateness leader)
{
    // Fewer rounds could be on time by chance.
    private const int RoundsMin = 4;

    private readonly Configuration configuration = node.Configuration!;
    private readonly Lateness quorum = new(node);
    private AcceptorSet responded;
    private AcceptorSet granted;
    private int rounds;
    private Instant lastRoundAt;
    private Instant nextPoll;

    /// <summary>Even, so that no response counts in a pre-election, whose nonces are odd.</summary>
    public ulong Nonce { get; } = node.Random.NextBits() << 1;

    /// <summary>Since when the leader should be replaced; null if it should not.</summary>
    public Instant? JustifiedSince { get; private set; }

    /// <summary>Whether the leader is on time again, or the acceptors have changed.</summary>
    public bool IsOver => leader.Milliseconds == 0 || configuration.Epoch != node.Configuration!.Epoch;

    public void Tick()
    {
        if (node.Now.HasReached(nextPoll))
        {
            nextPoll = node.Now.Plus(node.Options.HeartbeatMilliseconds / 2);
            node.SendToAcceptors(configuration, new PreElectionRequest(Nonce, Owner: 0));
        }

        Judge();
    }

    public void OnResponse(PreElectionResponse response)
    {
        if (configuration.IndexOf(response.Acceptor) is not (>= 0 and var index))
        {
            return;
        }

        granted = response.Granted ? granted.With(index) : granted.Without(index);
        responded = responded.With(index);
        if (responded.Count >= configuration.Phase1Quorum)
        {
            responded = default;

            // Responses that were held up arrive in a burst, which counts once.
            var isApart = node.Now.Since(lastRoundAt) >= node.Options.HeartbeatMilliseconds / 4;
            rounds = Math.Min(isApart ? rounds + 1 : rounds, RoundsMin);
            lastRoundAt = node.Now;
            quorum.OnHeard();
        }

        Judge();
    }

    private void Judge()
    {
        var isJustified = rounds >= RoundsMin && granted.Count >= configuration.Phase1Quorum && leader.IsExcessive(quorum.Milliseconds);
        JustifiedSince = isJustified ? JustifiedSince ?? node.Now : null;
    }
}
