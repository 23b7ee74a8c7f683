namespace Paxos.Protocol.Gossip.Swim;

/// <summary>
/// Probes one member each period, in the order of a random permutation, so that every member is probed within 2n−1
/// periods (SWIM, section 4.3), first directly and then through helpers (section 3.1); and is a helper to others.
/// </summary>
internal sealed class Prober(MemberTable table, Outbox outbox, LocalHealth health, GossipOptions options, Prng prng)
{
    private readonly List<string> order = [];
    private readonly SortedList<ulong, Relay> relays = [];
    private readonly RoundTripMeter roundTrips = new(table);
    private int next;
    private Probe? current;
    private Instant nextProbeAt;

    // It starts at random, so that a response to an earlier incarnation of this process matches no probe of this one.
    private ulong sequence = prng.NextBits();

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
        if (order.IndexOf(name, next) < 0)
        {
            order.Insert((int)prng.Next(next, order.Count), name);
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

        var failed = current is null ? null : TickProbe(current, now);
        if (current is null && now.HasReached(nextProbeAt))
        {
            StartProbe(now);
        }

        return failed;
    }

    /// <summary>An acknowledgement: of this process's own probe, or of a ping sent for another.</summary>
    public void OnAck(string from, ulong acknowledged, Instant now)
    {
        roundTrips.OnAck(from, acknowledged, now);
        if (current is not null && current.Sequence == acknowledged)
        {
            current = null;
            health.Improve();
        }
        else if (relays.Remove(acknowledged, out var relay))
        {
            outbox.Ack(relay.Requester, relay.RequesterSequence);
        }
    }

    /// <summary>A helper has no response from the target so far.</summary>
    public void OnProbeNack(string helper, ulong rejected)
    {
        if (current is not null && current.Sequence == rejected)
        {
            current.Nacks.Add(helper);
        }
    }

    /// <summary>Another member requests a ping.</summary>
    public void OnPingRequest(string requester, ulong requesterSequence, string target, Instant now)
    {
        if (relays.Count >= GossipLimits.RelaysMax)
        {
            return;
        }

        var relayed = NextSequence();

        // At four fifths of the timeout, the nack still reaches the other member before its own timeout (Lifeguard, LHA-Probe).
        var expectedAt = now.Plus(table.RoundTripTo(target));
        var nackAt = expectedAt.Plus(options.AckTimeoutMilliseconds * 4 / 5);
        relays.Add(relayed, new Relay(requester, requesterSequence, nackAt, expectedAt.Plus(options.ProbeIntervalMilliseconds)));
        outbox.Ping(target, relayed);
    }

    private void StartProbe(Instant now)
    {
        nextProbeAt = now.Plus(options.ProbeIntervalMilliseconds);
        if (NextTarget() is not { } target)
        {
            return;
        }

        // Through a helper, the way there and back is twice as long as the direct one, which is tried first.
        var roundTrip = table.RoundTripTo(target);
        var helpersAt = now.Plus(health.Scale(options.AckTimeoutMilliseconds) + roundTrip);
        var endsAt = now.Plus(health.Scale(options.ProbeIntervalMilliseconds) + (3 * roundTrip));
        current = new Probe(target, NextSequence(), helpersAt, endsAt);
        Ping(target, current.Sequence, now);
    }

    private void Ping(string target, ulong number, Instant now)
    {
        roundTrips.OnPing(target, number, now);
        outbox.Ping(target, number);
    }

    private string? TickProbe(Probe probe, Instant now)
    {
        if (!probe.HelpersAsked && now.HasReached(probe.HelpersAt))
        {
            RequestHelp(probe);
        }

        if (!now.HasReached(probe.EndsAt))
        {
            return null;
        }

        // If all helpers sent a nack, the target is at fault. A silent helper suggests that this process is.
        health.Worsen(probe.Helpers == 0 ? 1 : Math.Max(0, probe.Helpers - probe.Nacks.Count));
        current = null;
        return probe.Target;
    }

    private void RequestHelp(Probe probe)
    {
        probe.HelpersAsked = true;
        var helpers = table.Others
            .Where(peer => peer.State == MemberState.Alive && peer.Name != probe.Target)
            .Select(peer => peer.Name)
            .ToList();
        probe.Helpers = Math.Min(options.IndirectProbes, helpers.Count);
        for (var chosen = 0; chosen < probe.Helpers; chosen++)
        {
            var pick = (int)prng.Next(chosen, helpers.Count - 1);
            (helpers[chosen], helpers[pick]) = (helpers[pick], helpers[chosen]);
            outbox.PingRequest(helpers[chosen], probe.Sequence, probe.Target);
        }

        // One lost message must not be enough when helpers are few or lose messages themselves.
        outbox.Ping(probe.Target, probe.Sequence);
    }

    private string? NextTarget()
    {
        // A second pass reaches the end of a new permutation only if there is no member to probe.
        for (var pass = 0; pass < 2; pass++)
        {
            while (next < order.Count)
            {
                var name = order[next++];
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
        order.Clear();
        order.AddRange(table.Others.Where(peer => peer.IsLiving).Select(peer => peer.Name));
        for (var last = order.Count - 1; last > 0; last--)
        {
            var pick = (int)prng.Next(0, last);
            (order[last], order[pick]) = (order[pick], order[last]);
        }

        next = 0;
    }

    private void TickRelays(Instant now)
    {
        if (relays.Count == 0)
        {
            return;
        }

        foreach (var (relayed, relay) in relays.ToList())
        {
            if (!relay.Nacked && now.HasReached(relay.NackAt))
            {
                relays[relayed] = relay with { Nacked = true };
                outbox.ProbeNack(relay.Requester, relay.RequesterSequence);
            }

            if (now.HasReached(relay.EndsAt))
            {
                relays.Remove(relayed);
            }
        }
    }

    private sealed record Probe(string Target, ulong Sequence, Instant HelpersAt, Instant EndsAt)
    {
        public bool HelpersAsked { get; set; }

        public int Helpers { get; set; }

        public SortedSet<string> Nacks { get; } = new(StringComparer.Ordinal);
    }

    private sealed record Relay(string Requester, ulong RequesterSequence, Instant NackAt, Instant EndsAt, bool Nacked = false);
}
