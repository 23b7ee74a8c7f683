using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Primitives.Timing;

namespace Paxos.Consensus.Gossip.Swim;

/// <summary>
/// This process's view of one member in SWIM gossip, itself included. Only <see cref="MemberTable"/> and its users change it. A claim is a
/// gossiped statement of the member's state; hints are the status that the member reports about itself. The incarnation id is random for
/// each run of the member's process. The incarnation number is SWIM's counter, which the member raises to refute a claim that it is down.
/// </summary>
internal sealed class Peer
{
    private Instant startedAt;
    private ulong lastContactIncarnationId;

    /// <summary>Creates the peer from the first claim about it.</summary>
    public Peer(Member claim, string accuser, Instant now)
    {
        Name = claim.Name;
        Details = claim.Details;
        Hints = claim.Hints;
        HintsVersion = claim.HintsVersion;
        Locate(claim.Details);
        Accuser = accuser;
        SetState(claim, now);
    }

    public string Name { get; }

    /// <summary>What it reported of itself when it started.</summary>
    public MemberDetails Details { get; private set; }

    public ulong IncarnationNumber { get; private set; }

    /// <summary>What is believed of it.</summary>
    public MemberState State { get; private set; }

    /// <summary>When the state became what it is.</summary>
    public Instant ChangedAt { get; private set; }

    /// <summary>The member that suspects it or declared it dead; empty otherwise.</summary>
    public string Accuser { get; set; }

    public ulong HintsVersion { get; private set; }

    public MemberHints Hints { get; private set; }

    /// <summary>The latest address of its peer port, from itself or from a rumour of a new incarnation.</summary>
    public string Address { get; private set; } = string.Empty;

    /// <summary>The newest cluster version that its program knows, from the same source; null if its version is no number.</summary>
    public ClusterVersion? Program { get; private set; }

    /// <summary>The suspicion against it; null unless it is suspect.</summary>
    public Suspicion? Suspicion { get; set; }

    /// <summary>Detects whether two running processes use this member's name.</summary>
    public DuplicateNameDetector DuplicateNames { get; } = new();

    /// <summary>How long it takes to acknowledge a ping.</summary>
    public LatencyEstimate RoundTrip { get; } = new();

    /// <summary>Whether it counts as a living member: alive, or suspect and not yet dead.</summary>
    public bool IsLiving => State is MemberState.Alive or MemberState.Suspect;

    /// <summary>
    /// Whether messages to the member must include this process's view of it, so that it can correct that view: it is not believed alive,
    /// or it has restarted since.
    /// </summary>
    public bool NeedsCorrection =>
        State != MemberState.Alive || (lastContactIncarnationId != 0 && lastContactIncarnationId != Details.IncarnationId);

    /// <summary>Adopts a claim that overrides the current state.</summary>
    public void Adopt(Member claim, string accuser, Instant now)
    {
        if (claim.IncarnationId != Details.IncarnationId)
        {
            Details = claim.Details;
            Hints = claim.Hints;
            HintsVersion = claim.HintsVersion;
            Locate(claim.Details);
        }

        Accuser = accuser;
        SetState(claim, now);
    }

    /// <summary>Adopts newer hints of the same incarnation. They change often, so they need no new incarnation number.</summary>
    /// <returns>Whether they were newer.</returns>
    public bool AdoptHints(Member claim)
    {
        if (claim.IncarnationId != Details.IncarnationId || claim.HintsVersion <= HintsVersion)
        {
            return false;
        }

        Hints = claim.Hints;
        HintsVersion = claim.HintsVersion;
        return true;
    }

    /// <summary>
    /// Records a message of the member itself. Frames to it go to the address in that message, even if its state is still that of an
    /// earlier incarnation.
    /// </summary>
    public void RecordContact(MemberDetails details)
    {
        lastContactIncarnationId = details.IncarnationId;
        Locate(details);
    }

    /// <summary>The member as messages contain it.</summary>
    public Member ToMember(Instant now) => new(
        Name,
        Details,
        IncarnationNumber,
        State,
        Math.Clamp(now.Since(startedAt), 0, GossipLimits.MillisecondsMax),
        Math.Clamp(now.Since(ChangedAt), 0, GossipLimits.MillisecondsMax),
        HintsVersion,
        Hints);

    private void Locate(MemberDetails details)
    {
        Address = details.PeerAddress;
        Program = ClusterVersion.OfProgram(details.Version);
    }

    private void SetState(Member claim, Instant now)
    {
        IncarnationNumber = claim.IncarnationNumber;
        State = claim.State;
        startedAt = now.Plus(-claim.AgeMilliseconds);
        ChangedAt = now.Plus(-claim.StateMilliseconds);
    }
}
