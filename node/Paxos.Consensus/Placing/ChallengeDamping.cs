using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Placing;

/// <summary>
/// Backs off a proposer that replaced a late leader and was soon replaced itself. Then the leader's work causes the lateness, and the
/// leadership would go round for ever.
/// </summary>
internal sealed class ChallengeDamping(BaseNode node)
{
    private const long ProbationTimeouts = 20;

    private readonly FlapDamping backoff = new(node);
    private Instant? challengedAt;

    public bool MayChallenge => backoff.MayTransfer;

    public void OnChallenge() => challengedAt = node.Now;

    public void OnLeadershipEnded(bool isVoluntary)
    {
        if (!isVoluntary && challengedAt is { } at && node.Now.Since(at) < ProbationTimeouts * node.Options.ElectionMinimumMilliseconds)
        {
            backoff.OnTransfer(roundTrip: 0);
        }

        challengedAt = null;
    }
}
