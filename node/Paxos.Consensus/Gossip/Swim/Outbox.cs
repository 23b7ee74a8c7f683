using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Gossip.Swim;

/// <summary>Builds outgoing SWIM messages, piggybacks rumours (membership updates) on them, and queues them for sending.</summary>
/// <param name="table">The known members.</param>
/// <param name="rumours">The members whose changes are still being spread.</param>
/// <param name="options">The retransmit multiplier.</param>
internal sealed class Outbox(MemberTable table, RumourQueue rumours, GossipOptions options)
{
    private List<GossipEnvelope> messages = [];
    private Instant now;

    /// <inheritdoc cref="Membership.ClusterVersion"/>
    public ClusterVersion? ClusterVersion { get; set; }

    /// <summary>Sets the current time, from which the uptimes in later messages are computed.</summary>
    public void SetNow(Instant instant) => now = instant;

    public void Ping(string to, ulong sequence) => Add(to, new Ping(sequence, Self(), RumoursFor(to)));

    /// <summary>Asks <paramref name="helper"/> to ping <paramref name="target"/>.</summary>
    public void PingRequest(string helper, ulong sequence, string target) =>
        Add(helper, new PingRequest(sequence, target, Self(), RumoursFor(helper)));

    public void Ack(string to, ulong sequence) => Add(to, new Ack(sequence, Self(), RumoursFor(to)));

    public void ProbeNack(string to, ulong sequence) => Add(to, new ProbeNack(sequence, Self(), RumoursFor(to)));

    /// <summary>Sends the full member list, and requests the receiver's list.</summary>
    public void Exchange(string to) => Add(to, new Exchange(Self(), Others()));

    public void ExchangeResponse(string to) => Add(to, new ExchangeResponse(Self(), Others()));

    /// <summary>The messages since the last call, in order.</summary>
    public IReadOnlyList<GossipEnvelope> Take()
    {
        if (messages.Count == 0)
        {
            return [];
        }

        var taken = messages;
        messages = [];
        return taken;
    }

    private void Add(string to, GossipMessage message) => messages.Add(new(to, message with { ClusterVersion = ClusterVersion }));

    private Member Self() => table.Self.ToMember(now);

    private Rumour ToRumour(Peer peer) => new(peer.ToMember(now), peer.Accuser);

    private List<Rumour> Others() => table.Others.Select(ToRumour).ToList();

    private List<Rumour> RumoursFor(string to)
    {
        var list = new List<Rumour>();

        // If the receiver is not believed alive, or has restarted, every message tells it so first, because only the receiver can refute
        // that (Lifeguard's buddy system).
        if (table.Find(to) is { NeedsCorrection: true } receiver)
        {
            list.Add(ToRumour(receiver));
        }

        var transmitsMax = RumourQueue.TransmitsMax(options.RetransmitMultiplier, table.LivingCount);
        foreach (var name in rumours.Take(GossipLimits.RumoursMax - list.Count, to, transmitsMax))
        {
            if (table.Find(name) is { } peer)
            {
                list.Add(ToRumour(peer));
            }
        }

        return list;
    }
}
