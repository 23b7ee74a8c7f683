using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Serving.Routing;

/// <summary>
/// The way by which a client node's writes reach the leader: directly or, while that link is broken, through another proposer (rule Q6 in
/// protocol.md). Probes of a few bytes decide, because a write that takes long may only be large or wait for a disk.
/// </summary>
internal sealed class LeaderRoute(ServingNode node)
{
    private const long ProbeMilliseconds = 1_000;

    // A link that loses packets responds now and then, so it must do so several times in a row before it is used again.
    private const int DirectResponsesMin = 5;

    // The last leader that was known. The search for a route goes on while the client node looks for a learner that names it again.
    private string leader = string.Empty;
    private Instant nextProbe;
    private Instant? unansweredSince;
    private (string Name, Instant At)? offer;
    private (int Count, Instant LastAt) directResponses;

    /// <summary>The proposer that passes writes on; empty while they go directly.</summary>
    public string Relay { get; private set; } = string.Empty;

    /// <summary>The process to which writes are sent.</summary>
    public string FirstHop => Relay.Length > 0 ? Relay : leader;

    /// <summary>When the present leader last responded on this route; null if it has not.</summary>
    public Instant? ConfirmedAt { get; private set; }

    private long TimeoutMilliseconds => (3L * node.Options.ResendMilliseconds) + (2 * node.Membership.RoundTripTo(leader));

    private bool IsSilent => unansweredSince is { } since && node.Now.Since(since) >= TimeoutMilliseconds;

    /// <summary>Whether a process is the leader's, and does not respond directly.</summary>
    public bool IsCutOff(string name) => name == leader && (Relay.Length > 0 || IsSilent);

    public void Follow(string name)
    {
        if (name.Length > 0 && name != leader)
        {
            leader = name;
            Relay = string.Empty;
            ConfirmedAt = null;
            unansweredSince = null;
            offer = null;
            nextProbe = node.Now;
        }
    }

    /// <returns>Whether the route was replaced because it is broken, so that what was sent on it must be sent again.</returns>
    public bool Tick()
    {
        // After a pause of the leader all routes respond at about the same time, so the present one gets a moment longer.
        if (offer is { } found && node.Now.Since(found.At) >= node.Options.ResendMilliseconds)
        {
            Use(found.Name);
            return true;
        }

        if (node.Now.HasReached(nextProbe) && leader.Length > 0)
        {
            Probe();
        }

        return false;
    }

    public void OnResponse(string from, RouteProbeResponse response)
    {
        if (from == FirstHop)
        {
            Confirm();
        }
        else if (IsSilent)
        {
            offer ??= (from, node.Now);
        }
        else if (from == leader && node.Now.Milliseconds - response.SentAt < TimeoutMilliseconds)
        {
            var isInARow = node.Now.Since(directResponses.LastAt) < ProbeMilliseconds + (2 * TimeoutMilliseconds);
            directResponses = (isInARow ? directResponses.Count + 1 : 1, node.Now);
            if (directResponses.Count >= DirectResponsesMin)
            {
                Use(leader);
            }
        }
    }

    private void Use(string firstHop)
    {
        Relay = firstHop == leader ? string.Empty : firstHop;
        directResponses = default;
        Confirm();
        node.Report(new RouteChanged(leader, Relay));
    }

    private void Confirm()
    {
        ConfirmedAt = node.Now;
        unansweredSince = null;
        offer = null;
        nextProbe = node.Now.Plus(ProbeMilliseconds);
    }

    private void Probe()
    {
        var probe = new RouteProbe(node.Id.Name, node.Now.Milliseconds);
        node.SendAtOnce(new NodeId(leader, Role.Proposer), probe);
        foreach (var other in IsCutOff(leader) ? node.Context.OthersWith(Role.Proposer) : [])
        {
            if (other.Name != leader && (IsSilent || other.Name == Relay))
            {
                node.SendAtOnce(other, probe);
            }
        }

        unansweredSince ??= node.Now;
        nextProbe = node.Now.Plus(TimeoutMilliseconds);
    }
}
