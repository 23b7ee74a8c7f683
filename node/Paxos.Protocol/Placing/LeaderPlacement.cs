using Paxos.Protocol.Gossip;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;

namespace Paxos.Protocol.Placing;

/// <summary>
/// Finds the proposer that should take over from a leader that is far from the acceptors (rule Q3 in protocol.md). The leader times its
/// heartbeats. If all heartbeats of a period are slow, it asks the other proposers for their round trips during the next period, and
/// compares its own shortest round trip with each proposer's longest. So a leader on a local network sends no requests, and a single
/// outlier never moves the leadership.
/// </summary>
/// <param name="damping">The backoff between automatic transfers.</param>
/// <param name="isPinned">Whether a user has chosen this leader. Then it stays, unless it gets much farther away than it has been.</param>
internal sealed class LeaderPlacement(BaseNode node, FlapDamping damping, bool isPinned)
{
    private const long PeriodMilliseconds = 5_000;
    private const long RequestMilliseconds = 1_000;
    private const int ResponsesMin = 3;

    // The minimum improvement that justifies a transfer. It exceeds both the latency between the zones of a region and the delay that a
    // busy CPU adds to every heartbeat of a period.
    private const long GainMillisecondsMin = 10;

    private readonly SortedDictionary<string, (int Count, long Longest)> responses = new(StringComparer.Ordinal);
    private (ulong Counter, Instant SentAt)? timedHeartbeat;

    // A heartbeat is slow if it takes much longer than this: 0, or for a user-chosen leader its shortest round trip so far.
    private long baselineRoundTrip = isPinned ? long.MaxValue : 0;
    private long? shortestInPeriod;
    private Instant periodStart = node.Now;
    private Instant nextRequest;
    private bool isFar;

    /// <summary>Whether a member's version supports the leader placement messages. An older one would close the connection.</summary>
    public static bool IsSupportedBy(BaseNode node, string name) =>
        node.Membership.Find(name)?.IsOlderThan(FeatureVersions.LeaderPlacement) == false;

    public void OnHeartbeatSent(ulong counter) => timedHeartbeat ??= (counter, node.Now);

    /// <summary>Times the last heartbeat. Called at the end of an event loop iteration, because only then is the clock exact.</summary>
    /// <param name="confirmed">The highest heartbeat counter that a quorum has acknowledged.</param>
    public void OnConfirmed(ulong confirmed)
    {
        if (timedHeartbeat is not { } sent || confirmed < sent.Counter)
        {
            return;
        }

        var roundTrip = node.Now.Since(sent.SentAt);
        timedHeartbeat = null;
        baselineRoundTrip = Math.Min(baselineRoundTrip, roundTrip);
        shortestInPeriod = Math.Min(shortestInPeriod ?? roundTrip, roundTrip);
        if (!IsMuchShorter(baselineRoundTrip, roundTrip))
        {
            isFar = false;
            BeginPeriod();
        }
    }

    public void OnResponse(string proposer, RoundTripResponse response)
    {
        var (count, longest) = responses.GetValueOrDefault(proposer);
        responses[proposer] = (count + 1, Math.Max(longest, response.Milliseconds));
    }

    /// <returns>The proposer that should take over now; null if this leader stays.</returns>
    public NearerProposerFound? Tick()
    {
        if (isFar && damping.MayTransfer && node.Now.HasReached(nextRequest))
        {
            RequestRoundTrips();
        }

        if (shortestInPeriod is not { } own || node.Now.Since(periodStart) < PeriodMilliseconds)
        {
            return null;
        }

        var nearer = isFar && damping.MayTransfer ? FindNearer(own) : null;
        isFar = true;
        BeginPeriod();
        return nearer;
    }

    private static bool IsMuchShorter(long one, long other) => one <= other / 2 && one <= other - GainMillisecondsMin;

    private NearerProposerFound? FindNearer(long own) => responses
        .Where(each => each.Value.Count >= ResponsesMin && IsMuchShorter(each.Value.Longest, own))
        .IntersectBy(node.Membership.AliveWith(Role.Proposer), each => each.Key)
        .Select(each => new NearerProposerFound(each.Key, each.Value.Longest, own))
        .MinBy(found => found.Milliseconds);

    private void RequestRoundTrips()
    {
        nextRequest = node.Now.Plus(RequestMilliseconds);
        foreach (var other in node.Context.OthersWith(Role.Proposer).Where(other => IsSupportedBy(node, other.Name)))
        {
            node.SendAtOnce(other, new RoundTripRequest());
        }
    }

    private void BeginPeriod()
    {
        periodStart = node.Now;
        shortestInPeriod = null;
        responses.Clear();
    }
}
