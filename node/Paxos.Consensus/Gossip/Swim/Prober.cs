using Paxos.Primitives;

namespace Paxos.Consensus.Gossip.Swim;

/// <summary>
/// SWIM's failure detector. It probes one member each period, in the order of a random permutation, so that every member is probed within
/// 2n−1 periods (section 4.3): first directly, then indirectly through other members, the "helpers" (section 3.1). It also relays such
/// indirect probes for others.
/// </summary>
internal sealed class Prober(MemberTable table, Outbox outbox, LocalHealth health, GossipOptions options, Prng prng)
{
    private readonly List<string> probeOrder = [];
    private readonly SortedList<ulong, Relay> relays = [];
    private readonly RoundTripMeter roundTrips = new(table);
    private int nextIndex;
    private Probe? currentProbe;
    private Instant nextProbeAt;

    // It starts at random, so that a response to an earlier incarnation of this process matches no probe of this one.
    private ulong sequence = prng.NextBits();

    public DirectLinks Links => field ??= new(table, roundTrips, options);

    /// <summary>
    /// Sets the first probe's time, at random within one period, so that members started together do not probe
    /// together.
    /// </summary>
    public void Start(Instant now) => nextProbeAt = now.Plus(prng.Next(0, options.ProbeIntervalMilliseconds));

    /// <summary>A sequence number used for nothing else.</summary>
    public ulong NextSequence() => ++sequence;

    /// <summary>
    /// A living member to probe from now on; it takes a random place among those still to come in this round.
    /// </summary>
    public void Insert(string name)
    {
        roundTrips.Request(name);
        if (probeOrder.IndexOf(name, nextIndex) < 0)
        {
            probeOrder.Insert((int)prng.Next(nextIndex, probeOrder.Count), name);
        }
    }

    public void RequestPing(string name) => roundTrips.Request(name);

    /// <summary>Advances time.</summary>
    /// <returns>The member whose probe failed just now; null when none did.</returns>
    public string? Tick(Instant now)
    {
        TickRelays(now);
        foreach (var name in roundTrips.TakeDue())
        {
            Ping(name, NextSequence(), now);
        }

        var failed = currentProbe is null ? null : TickProbe(currentProbe, now);
        if (currentProbe is null && now.HasReached(nextProbeAt))
        {
            StartProbe(now);
        }

        return failed;
    }

    /// <summary>An acknowledgement: of this process's own probe, or of a ping sent for another.</summary>
    public void OnAck(string from, ulong ackSequence, Instant now)
    {
        roundTrips.OnAck(from, ackSequence, now);
        Links.OnDirectAck(from);
        if (currentProbe is not null && currentProbe.Sequence == ackSequence)
        {
            if (currentProbe.Target != from)
            {
                Links.OnIndirectAck(currentProbe.Target, now);
            }

            currentProbe = null;
            health.Improve();
        }
        else if (relays.Remove(ackSequence, out var relay))
        {
            outbox.Ack(relay.Requester, relay.RequesterSequence);
        }
    }

    /// <summary>A helper has no response from the target so far.</summary>
    public void OnProbeNack(string helper, ulong nackSequence)
    {
        if (currentProbe is not null && currentProbe.Sequence == nackSequence)
        {
            currentProbe.Nacks.Add(helper);
        }
    }

    /// <summary>Another member requests a ping.</summary>
    public void OnPingRequest(string requester, ulong requesterSequence, string target, Instant now)
    {
        if (relays.Count >= GossipLimits.RelaysMax)
        {
            return;
        }

        var relaySequence = NextSequence();

        // At four fifths of the timeout, the nack still reaches the other member before its own timeout (Lifeguard, LHA-Probe).
        var expectedAt = now.Plus(table.RoundTripTo(target));
        var nackAt = expectedAt.Plus(options.AckTimeoutMilliseconds * 4 / 5);
        relays.Add(relaySequence, new Relay(requester, requesterSequence, nackAt, expectedAt.Plus(options.ProbeIntervalMilliseconds)));
        outbox.Ping(target, relaySequence);
    }

    private void StartProbe(Instant now)
    {
        nextProbeAt = now.Plus(options.ProbeIntervalMilliseconds);
        if (NextTarget() is not { } target)
        {
            return;
        }

        // Allow three round trips: one for the direct ping, and two for the indirect ping through a helper.
        var roundTrip = table.RoundTripTo(target);
        var askHelpersAt = now.Plus(health.Scale(options.AckTimeoutMilliseconds) + roundTrip);
        var endsAt = now.Plus(health.Scale(options.ProbeIntervalMilliseconds) + (3 * roundTrip));
        currentProbe = new Probe(target, NextSequence(), askHelpersAt, endsAt);
        Ping(target, currentProbe.Sequence, now);
    }

    private void Ping(string target, ulong pingSequence, Instant now)
    {
        roundTrips.OnPing(target, pingSequence, now);
        outbox.Ping(target, pingSequence);
    }

    private string? TickProbe(Probe probe, Instant now)
    {
        if (!probe.HelpersAsked && now.HasReached(probe.AskHelpersAt))
        {
            StartIndirectProbes(probe);
        }

        if (!now.HasReached(probe.EndsAt))
        {
            return null;
        }

        // If all helpers sent a nack, the target is at fault. A silent helper suggests that this process is.
        health.Worsen(probe.HelperCount == 0 ? 1 : Math.Max(0, probe.HelperCount - probe.Nacks.Count));
        currentProbe = null;
        return probe.Target;
    }

    private void StartIndirectProbes(Probe probe)
    {
        probe.HelpersAsked = true;
        var helpers = table.Others
            .Where(peer => peer.State == MemberState.Alive && peer.Name != probe.Target)
            .Select(peer => peer.Name)
            .ToList();
        probe.HelperCount = Math.Min(options.IndirectProbes, helpers.Count);
        for (var helperIndex = 0; helperIndex < probe.HelperCount; helperIndex++)
        {
            var randomIndex = (int)prng.Next(helperIndex, helpers.Count - 1);
            (helpers[helperIndex], helpers[randomIndex]) = (helpers[randomIndex], helpers[helperIndex]);
            outbox.PingRequest(helpers[helperIndex], probe.Sequence, probe.Target);
        }

        // Ping directly again, so that one lost message does not cause a suspicion when helpers are few or lose messages too.
        outbox.Ping(probe.Target, probe.Sequence);
    }

    private string? NextTarget()
    {
        // Finish the current permutation, then try a new one. If that has no living member either, there is nobody to probe.
        for (var pass = 0; pass < 2; pass++)
        {
            while (nextIndex < probeOrder.Count)
            {
                var name = probeOrder[nextIndex++];
                if (table.Find(name) is { IsLiving: true })
                {
                    return name;
                }
            }

            Shuffle();
        }

        return null;
    }

    private void Shuffle()
    {
        probeOrder.Clear();
        probeOrder.AddRange(table.Others.Where(peer => peer.IsLiving).Select(peer => peer.Name));
        for (var last = probeOrder.Count - 1; last > 0; last--)
        {
            var randomIndex = (int)prng.Next(0, last);
            (probeOrder[last], probeOrder[randomIndex]) = (probeOrder[randomIndex], probeOrder[last]);
        }

        nextIndex = 0;
    }

    private void TickRelays(Instant now)
    {
        if (relays.Count == 0)
        {
            return;
        }

        foreach (var (relaySequence, relay) in relays.ToList())
        {
            if (!relay.Nacked && now.HasReached(relay.NackAt))
            {
                relays[relaySequence] = relay with { Nacked = true };
                outbox.ProbeNack(relay.Requester, relay.RequesterSequence);
            }

            if (now.HasReached(relay.EndsAt))
            {
                relays.Remove(relaySequence);
            }
        }
    }

    private sealed record Probe(string Target, ulong Sequence, Instant AskHelpersAt, Instant EndsAt)
    {
        public bool HelpersAsked { get; set; }

        public int HelperCount { get; set; }

        public SortedSet<string> Nacks { get; } = new(StringComparer.Ordinal);
    }

    private sealed record Relay(string Requester, ulong RequesterSequence, Instant NackAt, Instant EndsAt, bool Nacked = false);
}
