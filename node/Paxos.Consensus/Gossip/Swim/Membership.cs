using Paxos.Consensus.Reports;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Gossip.Swim;

/// <summary>
/// The members as one process sees them: SWIM (Das, Gupta, Motivala, "SWIM: Scalable Weakly-consistent
/// Infection-style Process Group Membership Protocol", DSN 2002) with Lifeguard's local health (Dadgar, Phillips,
/// Currey, 2018). Inputs are messages and <see cref="Tick"/>, outputs are messages and events; same inputs and seed,
/// same outputs.
/// </summary>
/// <remarks>
/// <para>
/// No quorum is ever computed from it (rule G1 in protocol.md). It only decides which node to ask first, which proposer campaigns first,
/// and what users see. It may be wrong or old at any moment, so no safety may rest on it.
/// </para>
/// <para>
/// A member that was declared dead and responds again becomes alive everywhere without a restart: some member probes a random missing one
/// in every reconnect interval, every message to a member that is not believed alive contains that claim, and the member refutes it by
/// raising its incarnation. In this way the two halves of a healed partition find each other.
/// </para>
/// <para>
/// A restarted process begins at incarnation number 1 with a new incarnation id. Members that know the earlier process say so in their
/// first response, and the new process raises its number above the old one. Two processes with the same name do this to each other for
/// ever, which is detected and reported as <see cref="NameConflict"/>.
/// </para>
/// </remarks>
public sealed class Membership
{
    private readonly GossipOptions options;
    private readonly Prng prng;
    private readonly MemberTable table;
    private readonly LocalHealth health;
    private readonly Outbox outbox;
    private readonly Prober prober;
    private readonly ExchangeSchedule schedule;
    private readonly MemberUpdates updates;
    private MemberHints givenHints = MemberHints.None;
    private Instant? lastTick;

    // A clock that stops while this process is paused: see Tick. It starts at zero, so that messages before the first tick count.
    private Instant now;

    /// <summary>A process that knows no other member yet.</summary>
    /// <param name="name">Its name, from 1 to 63 characters, unique in the cluster.</param>
    /// <param name="self">What it reports of itself.</param>
    /// <param name="seeds">
    /// The names of the members to join through, which the host (the I/O layer) resolves to addresses. This process's own name is ignored.
    /// </param>
    /// <param name="prng">A source of randomness of its own.</param>
    /// <exception cref="ArgumentException">A name, a text or a setting is outside its range.</exception>
    public Membership(string name, MemberDetails self, IReadOnlyList<string> seeds, GossipOptions options, Prng prng)
    {
        options.Check();
        self.Check();
        ArgumentException.ThrowIfNullOrEmpty(name);
        TextLimit.Check(name, GossipLimits.NameMax, nameof(name));
        this.options = options;
        this.prng = prng;
        var otherSeeds = new SortedSet<string>(seeds, StringComparer.Ordinal);
        otherSeeds.Remove(name);
        Seeds = [.. otherSeeds];
        var selfMember = new Member(name, self, 1, MemberState.Alive, 0, 0, 0, MemberHints.None);
        table = new MemberTable(new Peer(selfMember, "", now), otherSeeds);
        health = new LocalHealth(options.HealthMultiplierMax);
        var rumours = new RumourQueue();
        outbox = new Outbox(table, rumours, options);
        prober = new Prober(table, outbox, health, options, prng);
        schedule = new ExchangeSchedule(table, otherSeeds, options, prng);
        updates = new MemberUpdates(table, rumours, prober, health, options);
    }

    /// <summary>All known members, including this process, ordered by name (ordinal).</summary>
    public IReadOnlyList<Member> Members => table.All.Select(peer => peer.ToMember(now)).ToList();

    /// <summary>This process, as others should see it.</summary>
    public Member Self => table.Self.ToMember(now);

    /// <summary>How much this process doubts its own health: from 1, healthy, to the maximum in the settings.</summary>
    public int HealthMultiplier => health.Multiplier;

    /// <summary>The other nodes that this process's settings name.</summary>
    internal IReadOnlyList<string> Seeds { get; }

    /// <inheritdoc cref="DirectLinks.Unreached"/>
    public IReadOnlyList<string> Unreached => prober.Links.Unreached;

    /// <summary>The highest cluster version that a disk, a learner or a member has shown this process; null if none has.</summary>
    public ClusterVersion? ClusterVersion => outbox.ClusterVersion;

    /// <summary>The oldest program that may take part: that of the cluster version, if it works beside this one.</summary>
    internal ClusterVersion OldestProgram =>
        ClusterVersion is { } known && known > Primitives.Encoding.ClusterVersion.Previous
            ? known
            : Primitives.Encoding.ClusterVersion.Previous;

    private bool HasLeft => table.Self.State == MemberState.Left;

    /// <summary>The member with this name, or null.</summary>
    public Member? Find(string name) => table.Find(name)?.ToMember(now);

    /// <summary>
    /// The address that the member reported last, even if its state is still that of an earlier incarnation, which may have had another
    /// address. Null if the member is unknown, and empty if it reported none; then the settings may have one.
    /// </summary>
    public string? AddressOf(string name) => table.Find(name)?.Address;

    /// <summary>
    /// The round-trip time to a member in milliseconds, rounded down to whole ticks and at most 3,000; 0 if unknown. Adaptive timeouts are
    /// based on it.
    /// </summary>
    public long RoundTripTo(string name) => table.RoundTripTo(name);

    /// <summary>
    /// The names of the living and unsuspected members that hold <paramref name="role"/>, this process included,
    /// ordered by name (ordinal). A candidate's rank is its position in this list.
    /// </summary>
    public IReadOnlyList<string> AliveWith(Role role)
    {
        var names = new List<string>();
        foreach (var peer in table.All)
        {
            if (peer.State == MemberState.Alive && peer.Details.Roles.Has(role))
            {
                names.Add(peer.Name);
            }
        }

        return names;
    }

    /// <summary>
    /// Sets the status ("hints") that this process gossips about itself. Each change is sent to all members, so call it only about once a
    /// second.
    /// </summary>
    /// <exception cref="ArgumentException">A text in it is too long.</exception>
    public void SetHints(MemberHints hints)
    {
        hints.Check();
        givenHints = hints;
        hints = Unreached.Count == 0 ? hints : hints with { Health = hints.Health with { Unreached = UnreachedPeers.Of(Unreached) } };
        if (hints != table.Self.Hints)
        {
            table.Self.AdoptHints(Self with { HintsVersion = table.Self.HintsVersion + 1, Hints = hints });
        }
    }

    /// <summary>
    /// Handles a message from the process <paramref name="from"/>. It may be late, repeated, or from an unknown process.
    /// </summary>
    public void Receive(string from, GossipMessage message)
    {
        // A process that has left must not respond, or it would seem to return. A message that names another sender is invalid.
        if (HasLeft || !string.Equals(from, message.Sender.Name, StringComparison.Ordinal))
        {
            return;
        }

        if (string.Equals(from, table.Self.Name, StringComparison.Ordinal))
        {
            updates.OnDuplicateName(message.Sender);
            return;
        }

        var incarnation = table.Self.IncarnationNumber;
        var isNewOrReturned = updates.OnSender(message.Sender);
        if (isNewOrReturned && message is not (Exchange or ExchangeResponse) && schedule.MayExchangeWithNewMember(now))
        {
            outbox.Exchange(from);
        }

        var hasResponded = Handle(from, message);

        // A member that believed this process to be dead or an earlier incarnation gets the refutation at once, not with the next probe.
        if (table.Self.IncarnationNumber != incarnation && !hasResponded)
        {
            outbox.Ping(from, prober.NextSequence());
        }
    }

    /// <summary>
    /// Moves time forward. It must be called at least every 100 ms, after all messages that have arrived. A gap longer than a probe
    /// interval counts as one interval, because this process itself was paused, and the silence of others during that time has no
    /// meaning.
    /// </summary>
    public void Tick(Instant instant)
    {
        if (lastTick is null)
        {
            prober.Start(now);
            schedule.Start(now);
        }

        var elapsed = lastTick is { } last ? instant.Since(last) : 0;
        now = now.Plus(Math.Clamp(elapsed, 0, options.ProbeIntervalMilliseconds));
        lastTick = instant;
        if (HasLeft)
        {
            return;
        }

        outbox.SetNow(now);
        updates.SetNow(now);
        if (prober.Links.Tick(now))
        {
            SetHints(givenHints);
        }

        if (prober.Tick(now) is { } unresponsiveMember)
        {
            updates.OnProbeFailed(unresponsiveMember);
        }

        updates.ExpireSuspicions();
        TickExchanges();
    }

    /// <summary>
    /// Announces to up to 32 living members, which pass it on, that this process leaves. Afterwards it sends and handles no more messages.
    /// </summary>
    public void Leave()
    {
        if (HasLeft)
        {
            return;
        }

        table.Self.Adopt(Self with { State = MemberState.Left, StateMilliseconds = 0 }, "", now);
        var living = table.Others.Where(peer => peer.IsLiving).Select(peer => peer.Name).ToList();
        for (var sent = 0; sent < GossipLimits.LeaveMessagesMax && living.Count > 0; sent++)
        {
            var randomIndex = (int)prng.Next(0, living.Count - 1);
            outbox.Ping(living[randomIndex], prober.NextSequence());
            living.RemoveAt(randomIndex);
        }
    }

    /// <summary>The messages since the last call, in order.</summary>
    internal IReadOnlyList<GossipEnvelope> TakeMessages() => outbox.Take();

    /// <summary>The events since the last call, in order.</summary>
    public IReadOnlyList<Event> TakeEvents() => updates.TakeEvents();

    /// <exception cref="UnsupportedFormatException">This program is too old for the cluster, and must stop.</exception>
    internal void LearnClusterVersion(ClusterVersion version) =>
        outbox.ClusterVersion = ClusterVersion > version ? ClusterVersion : version.RequireKnown();

    /// <summary>Whether a member's program is older than <see cref="OldestProgram"/>.</summary>
    public bool IsOutdated(string name) => table.Find(name)?.Program < OldestProgram;

    /// <summary>Whether a member is known, and its program is not that version or an older one.</summary>
    public bool RunsProgramAfter(string name, ClusterVersion version) => table.Find(name) is { } peer && !(peer.Program <= version);

    /// <summary>Sends a member an extra ping at the next tick, to measure the round trip.</summary>
    public void RequestPing(string name) => prober.RequestPing(name);

    /// <returns>Whether there was a response, which contains this process's incarnation.</returns>
    private bool Handle(string from, GossipMessage message)
    {
        switch (message)
        {
            case Ping ping:
                updates.ApplyRumours(ping.Rumours);
                return OnPing(from, ping);
            case PingRequest request:
                updates.ApplyRumours(request.Rumours);
                prober.OnPingRequest(from, request.Sequence, request.Target, now);
                return false;
            case Ack ack:
                updates.ApplyRumours(ack.Rumours);
                prober.OnAck(from, ack.Sequence, now);
                return false;
            case ProbeNack nack:
                updates.ApplyRumours(nack.Rumours);
                prober.OnProbeNack(from, nack.Sequence);
                return false;
            case Exchange exchange:
                schedule.OnExchanged();
                updates.ApplyExchange(exchange.Rumours);
                outbox.ExchangeResponse(from);
                return true;
            case ExchangeResponse reply:
                schedule.OnExchanged();
                updates.ApplyExchange(reply.Rumours);
                return false;
            default:
                throw new System.Diagnostics.UnreachableException();
        }
    }

    private bool OnPing(string from, Ping ping)
    {
        // A member that leaves needs no response.
        if (ping.Sender.State != MemberState.Left)
        {
            outbox.Ack(from, ping.Sequence);
        }

        return true;
    }

    private void TickExchanges()
    {
        if (schedule.NextSeed(now) is { } seed)
        {
            outbox.Exchange(seed);
        }

        if (schedule.NextPartner(now) is { } partner)
        {
            outbox.Exchange(partner);
        }

        if (!schedule.IsReconnectDue(now))
        {
            return;
        }

        updates.Forget();
        if (schedule.NextMissing() is { } missing)
        {
            outbox.Ping(missing, prober.NextSequence());
        }
    }
}
