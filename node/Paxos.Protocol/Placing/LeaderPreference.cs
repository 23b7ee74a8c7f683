using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Placing;

/// <summary>
/// Finds the preferred leader that should take over from one that is not preferred (rule Q4 in protocol.md): the first in the list that has
/// reached a quorum of acceptors for a minute, without a restart. So one that keeps failing causes no further elections.
/// </summary>
/// <param name="isPinned">Whether a user has chosen this leader, which overrides the list.</param>
internal sealed class LeaderPreference(BaseNode node, FlapDamping damping, bool isPinned)
{
    private const long HealthyMilliseconds = 60_000;
    private const long RequestMilliseconds = 1_000;
    private const long SilenceMillisecondsMax = 5_000;

    private readonly IReadOnlyList<string> preferred = node.Options.PreferredLeaders;
    private readonly SortedDictionary<string, Streak> streaks = new(StringComparer.Ordinal);
    private Instant nextRequest;

    private bool IsPreferred => preferred.Contains(node.Id.Name);

    /// <summary>A preferred leader gives way only to another one, because any other proposer would hand the leadership back.</summary>
    public bool AllowsSuccessor(string proposer) => !IsPreferred || preferred.Contains(proposer);

    /// <summary>A proposer has reached a quorum.</summary>
    public void OnResponse(string proposer)
    {
        if (preferred.Contains(proposer) && node.Membership.Find(proposer) is { } member)
        {
            streaks[proposer] = new Streak(member.IncarnationId, FindHealthySince(proposer) ?? node.Now, node.Now);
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
        var living = preferred.Intersect(node.Membership.AliveWith(Role.Proposer)).Where(name => LeaderPlacement.IsKnownTo(node, name));
        foreach (var name in living)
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
        var isUnbroken = streaks.TryGetValue(proposer, out var streak)
            && streak.IncarnationId == node.Membership.Find(proposer)?.IncarnationId
            && node.Now.Since(streak.LastResponse) <= SilenceMillisecondsMax;
        return isUnbroken ? streak.FirstResponse : null;
    }

    private readonly record struct Streak(ulong IncarnationId, Instant FirstResponse, Instant LastResponse);
}
