using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Placing;

/// <summary>
/// Moves the leadership to a proposer in the configured list of preferred leaders, if the current leader is not in it (rule Q4 in
/// protocol.md). It picks the first one that has reached a quorum of acceptors for a minute without restarting, so a flapping proposer
/// causes no further elections.
/// </summary>
/// <param name="damping">The backoff between automatic transfers.</param>
/// <param name="isPinned">Whether a user has chosen this leader, which overrides the list.</param>
internal sealed class LeaderPreference(BaseNode node, FlapDamping damping, bool isPinned)
{
    private const long HealthyMilliseconds = 60_000;
    private const long RequestMilliseconds = 1_000;
    private const long SilenceMillisecondsMax = 5_000;

    private readonly IReadOnlyList<string> preferred = node.Options.PreferredLeaders;
    private readonly SortedDictionary<string, Streak> healthyStreaks = new(StringComparer.Ordinal);
    private Instant nextRequest;

    private bool IsPreferred => preferred.Contains(node.Id.Name);

    /// <summary>
    /// A preferred leader transfers only to another preferred proposer, because any other would hand the leadership back.
    /// </summary>
    public bool AllowsSuccessor(string proposer) => !IsPreferred || preferred.Contains(proposer);

    /// <summary>Records a round-trip response, which proves that the proposer can reach a quorum.</summary>
    public void OnResponse(string proposer)
    {
        if (preferred.Contains(proposer) && node.Membership.Find(proposer) is { } member)
        {
            healthyStreaks[proposer] = new Streak(member.IncarnationId, FindHealthySince(proposer) ?? node.Now, node.Now);
        }
    }

    /// <returns>The proposer that should take over now; null if this leader stays.</returns>
    public PreferredLeaderFound? Tick()
    {
        if (preferred.Count == 0 || isPinned || IsPreferred || !node.Now.HasReached(nextRequest))
        {
            return null;
        }

        nextRequest = node.Now.Plus(RequestMilliseconds);
        var alive = preferred.Intersect(node.Membership.AliveWith(Role.Proposer)).Where(name => LeaderPlacement.IsSupportedBy(node, name));
        foreach (var name in alive)
        {
            if (damping.MayTransfer && FindHealthySince(name) is { } since && node.Now.Since(since) >= HealthyMilliseconds)
            {
                return new PreferredLeaderFound(name);
            }

            node.SendAtOnce(new NodeId(name, Role.Proposer), new RoundTripRequest());
        }

        return null;
    }

    private Instant? FindHealthySince(string proposer)
    {
        var isUnbroken = healthyStreaks.TryGetValue(proposer, out var streak)
            && streak.IncarnationId == node.Membership.Find(proposer)?.IncarnationId
            && node.Now.Since(streak.LastResponse) <= SilenceMillisecondsMax;
        return isUnbroken ? streak.FirstResponse : null;
    }

    private readonly record struct Streak(ulong IncarnationId, Instant FirstResponse, Instant LastResponse);
}
