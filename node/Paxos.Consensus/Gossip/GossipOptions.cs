using Paxos.Consensus.Gossip.Swim;

namespace Paxos.Consensus.Gossip;

/// <summary>
/// How fast gossip detects failures and removes members. The defaults suit one data centre with up to a hundred members. All
/// members should use the same values: a member with a longer acknowledgement timeout is slower to accuse, never
/// wrong.
/// </summary>
public sealed record GossipOptions
{
    /// <summary>
    /// Milliseconds from one probe to the next (SWIM's protocol period T'). Default 500, at least 50. Lower finds the
    /// dead sooner and spreads rumours faster, for proportionally more messages: each member sends about two pings
    /// and two acks a period.
    /// </summary>
    public long ProbeIntervalMilliseconds { get; init; } = 500;

    /// <summary>
    /// Milliseconds that a probed member has to acknowledge before other members probe it as well. Default 200, at least 10
    /// and below <see cref="ProbeIntervalMilliseconds"/>. Set it above the round trip's 99th percentile; higher means
    /// fewer indirect probes, and less of the period left for those that are sent.
    /// </summary>
    public long AckTimeoutMilliseconds { get; init; } = 200;

    /// <summary>
    /// The number of helpers that ping a member that did not acknowledge (SWIM's k). Default 2, from 0 to 16.
    /// Higher tolerates more loss between two members, for that many more messages per failed ping.
    /// </summary>
    public int IndirectProbes { get; init; } = 2;

    /// <summary>
    /// Scales how long a suspect has to refute, see <see cref="Suspicion.ShortestMilliseconds"/>. Default 4, at least
    /// 1. Higher forgives longer pauses and finds the dead later; two less than this is also how many independent
    /// confirmations shorten a suspicion to its minimum.
    /// </summary>
    public int SuspicionMultiplier { get; init; } = 4;

    /// <summary>
    /// A suspicion without confirmations lasts this many times the shortest one (Lifeguard's β). Default 6, at
    /// least 1. Higher protects more against one member with a bad connection that suspects all others.
    /// </summary>
    public int SuspicionFactorMax { get; init; } = 6;

    /// <summary>
    /// Scales how often a rumour is passed on, see <see cref="RumourQueue.TransmitsMax"/>. Default 4, at least 1. Higher
    /// reaches all members more reliably over a lossy network, for proportionally more bytes.
    /// </summary>
    public int RetransmitMultiplier { get; init; } = 4;

    /// <summary>
    /// The maximum factor by which a member lengthens its probe timeouts when it seems to be slow itself (Lifeguard's S). Default 8, at
    /// least 1, which turns it off. With a higher value, an overloaded process raises fewer false suspicions.
    /// </summary>
    public int HealthMultiplierMax { get; init; } = 8;

    /// <summary>
    /// Milliseconds between exchanges of the full member list with a random living member. Default 15,000, at least 100. A lower value
    /// repairs missed updates sooner, but sends the full list more often.
    /// </summary>
    public long ExchangeIntervalMilliseconds { get; init; } = 15_000;

    /// <summary>
    /// Milliseconds between attempts to reach one random member that is dead, or a seed that is unknown or has left.
    /// Default 1,000, at least 100. Lower finds the other half of a healed partition sooner, for one message each time
    /// while a member is missing.
    /// </summary>
    public long ReconnectIntervalMilliseconds { get; init; } = 1_000;

    /// <summary>
    /// Milliseconds before a starting member that no seed answered asks again; doubled each time up to
    /// <see cref="ReconnectIntervalMilliseconds"/>. Default 250, at least 10.
    /// </summary>
    public long JoinRetryMilliseconds { get; init; } = 250;

    /// <summary>
    /// Milliseconds after which a dead or departed member that is not a seed is forgotten. Default 24 hours, at least 1,000. Shorter keeps
    /// listings clean where members come and go; until then a dead member's return is noticed from either side.
    /// </summary>
    public long ForgetMilliseconds { get; init; } = 24 * 60 * 60 * 1_000;

    /// <summary>Checks every range that the properties state.</summary>
    /// <exception cref="ArgumentOutOfRangeException">
    /// A value is outside its range; the message names the rule and the value.
    /// </exception>
    public void Check()
    {
        RequireAtLeast(ProbeIntervalMilliseconds, 50, nameof(ProbeIntervalMilliseconds));
        RequireAtLeast(AckTimeoutMilliseconds, 10, nameof(AckTimeoutMilliseconds));
        RequireAtLeast(IndirectProbes, 0, nameof(IndirectProbes));
        RequireAtLeast(SuspicionMultiplier, 1, nameof(SuspicionMultiplier));
        RequireAtLeast(SuspicionFactorMax, 1, nameof(SuspicionFactorMax));
        RequireAtLeast(RetransmitMultiplier, 1, nameof(RetransmitMultiplier));
        RequireAtLeast(HealthMultiplierMax, 1, nameof(HealthMultiplierMax));
        RequireAtLeast(ExchangeIntervalMilliseconds, 100, nameof(ExchangeIntervalMilliseconds));
        RequireAtLeast(ReconnectIntervalMilliseconds, 100, nameof(ReconnectIntervalMilliseconds));
        RequireAtLeast(JoinRetryMilliseconds, 10, nameof(JoinRetryMilliseconds));
        RequireAtLeast(ForgetMilliseconds, 1_000, nameof(ForgetMilliseconds));
        if (IndirectProbes > 16)
        {
            throw new ArgumentOutOfRangeException(
                nameof(IndirectProbes), $"IndirectProbes must be at most 16. It is {IndirectProbes}.");
        }

        if (AckTimeoutMilliseconds >= ProbeIntervalMilliseconds)
        {
            throw new ArgumentOutOfRangeException(
                nameof(AckTimeoutMilliseconds),
                "AckTimeoutMilliseconds must be below ProbeIntervalMilliseconds. They are "
                + $"{AckTimeoutMilliseconds} and {ProbeIntervalMilliseconds}.");
        }
    }

    private static void RequireAtLeast(long value, long minimum, string name)
    {
        if (value < minimum)
        {
            throw new ArgumentOutOfRangeException(name, $"{name} must be at least {minimum}. It is {value}.");
        }
    }
}
