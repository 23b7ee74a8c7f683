using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Gossip;

/// <summary>
/// The messages of SWIM gossip, by which members (here a, b and c) find each other and detect failures. 3 and 4 are incarnation
/// numbers: a member raises its own to refute a claim that it is down.
/// <code>
/// probe       a ── Ping ─────────────────▶ b      b ── Ack ──▶ a
/// indirect    a ── PingRequest(b) ──▶ c ── Ping ──▶ b ── Ack ──▶ c ── Ack ──▶ a      (or c ── ProbeNack ──▶ a)
/// exchange    a ── Exchange(all) ────────▶ b      b ── ExchangeResponse(all) ──▶ a    (on start, on a return, each 15 s)
/// false death a ── Ping(b is dead, 3) ───▶ b      b ── Ack(I am alive, 4) ──▶ a
/// </code>
/// Every message contains its sender as it sees itself. So one message makes an unknown process a member, and shows the new incarnation
/// of a restarted one.
/// </summary>
/// <param name="Sender">The sender, as it reports itself.</param>
public abstract record GossipMessage(Member Sender) : Message
{
    /// <summary>The cluster version, if the sender knows it.</summary>
    internal ClusterVersion? ClusterVersion { get; init; }
}

/// <summary>
/// A piggybacked membership update: what the sender believes of another member, sent with a probe (SWIM, section 4.1) or in a full
/// exchange.
/// </summary>
/// <param name="Member">The member as the sender sees it.</param>
/// <param name="Accuser">The member that suspects it or declared it dead; empty for other states.</param>
public sealed record Rumour(Member Member, string Accuser);

/// <summary>Probes a member, which responds with an <see cref="Ack"/> of the same sequence.</summary>
/// <param name="Sequence">A number that the sender chooses, unique for each probe.</param>
/// <param name="Rumours">At most 32.</param>
public sealed record Ping(ulong Sequence, Member Sender, IReadOnlyList<Rumour> Rumours) : GossipMessage(Sender);

/// <summary>Asks a member to ping another one that did not respond in time (SWIM's ping-req).</summary>
/// <param name="Sequence">The sequence of the sender's own <see cref="Ping"/>, which the response repeats.</param>
/// <param name="Target">The name of the member to ping.</param>
/// <param name="Rumours">At most 32.</param>
internal sealed record PingRequest(ulong Sequence, string Target, Member Sender, IReadOnlyList<Rumour> Rumours)
    : GossipMessage(Sender);

/// <summary>The response to a <see cref="Ping"/>, or to a <see cref="PingRequest"/> whose target responded.</summary>
/// <param name="Sequence">That of the <see cref="Ping"/> or <see cref="PingRequest"/>.</param>
/// <param name="Rumours">At most 32.</param>
public sealed record Ack(ulong Sequence, Member Sender, IReadOnlyList<Rumour> Rumours) : GossipMessage(Sender);

/// <summary>
/// The response to a <see cref="PingRequest"/> whose target has not responded so far. It shows that the connection to the helper works
/// (Lifeguard's nack).
/// </summary>
/// <param name="Sequence">That of the <see cref="PingRequest"/>.</param>
/// <param name="Rumours">At most 32.</param>
internal sealed record ProbeNack(ulong Sequence, Member Sender, IReadOnlyList<Rumour> Rumours) : GossipMessage(Sender);

/// <summary>All members that the sender knows. The response is an <see cref="ExchangeResponse"/>.</summary>
/// <param name="Rumours">The state of every other member that the sender knows, at most 1,024.</param>
internal sealed record Exchange(Member Sender, IReadOnlyList<Rumour> Rumours) : GossipMessage(Sender);

/// <summary>All members that the receiver of an <see cref="Exchange"/> knows.</summary>
/// <param name="Rumours">The state of every other member that the sender knows, at most 1,024.</param>
internal sealed record ExchangeResponse(Member Sender, IReadOnlyList<Rumour> Rumours) : GossipMessage(Sender);

/// <summary>A message and the process that it is for.</summary>
/// <param name="To">The name of the receiving process.</param>
internal sealed record GossipEnvelope(string To, GossipMessage Message);
