using Paxos.Primitives;

namespace Paxos.Consensus.Gossip.Swim;

/// <summary>
/// Applies received claims (SWIM's statements that a member is alive, suspect, dead or gone) to the member table. It queues each change as
/// a rumour to gossip and as an event, and refutes false claims about this process.
/// </summary>
internal sealed class MemberUpdates
{
    private readonly MemberTable table;
    private readonly RumourQueue rumours;
    private readonly Prober prober;
    private readonly LocalHealth health;
    private readonly GossipOptions options;
    private List<Event> events = [];
    private Instant now;

    /// <summary>Starts with this process as the only member.</summary>
    public MemberUpdates(MemberTable table, RumourQueue rumours, Prober prober, LocalHealth health, GossipOptions options)
    {
        this.table = table;
        this.rumours = rumours;
        this.prober = prober;
        this.health = health;
        this.options = options;
        CheckForDuplicateName(table.Self, table.Self.ToMember(now));
    }

    /// <summary>Sets the current time, which later calls use.</summary>
    public void SetNow(Instant instant) => now = instant;

    /// <summary>The events since the last call, in order.</summary>
    public IReadOnlyList<Event> TakeEvents()
    {
        if (events.Count == 0)
        {
            return [];
        }

        var taken = events;
        events = [];
        return taken;
    }

    /// <summary>Applies the state that a message's sender reports about itself.</summary>
    /// <returns>Whether the sender was unknown, dead or gone before, and is living now.</returns>
    public bool OnSender(Member sender)
    {
        var wasLiving = table.Find(sender.Name) is { IsLiving: true };
        Apply(sender, "");
        if (table.Find(sender.Name) is not { } peer)
        {
            return false;
        }

        peer.RecordContact(sender.Details);
        CheckForDuplicateName(peer, sender);
        return !wasLiving && peer.IsLiving;
    }

    /// <summary>This process's own probe of a member failed.</summary>
    public void OnProbeFailed(string name)
    {
        if (table.Find(name) is { } accused)
        {
            var claim = accused.ToMember(now) with { State = MemberState.Suspect, StateMilliseconds = 0 };
            Apply(claim, table.Self.Name);
        }
    }

    /// <summary>Declares suspected members dead that did not refute in time.</summary>
    public void ExpireSuspicions()
    {
        foreach (var peer in table.Suspects)
        {
            if (peer.Suspicion is { } suspicion && now.HasReached(suspicion.Deadline.Plus(2 * peer.RoundTrip.Milliseconds)))
            {
                Apply(peer.ToMember(now) with { State = MemberState.Dead, StateMilliseconds = 0 }, table.Self.Name);
            }
        }
    }

    /// <summary>Removes members that were dead or gone for long.</summary>
    public void Forget()
    {
        foreach (var name in table.Forget(now, options.ForgetMilliseconds))
        {
            rumours.Remove(name);
            events.Add(new MemberForgotten(name));
        }
    }

    /// <summary>Applies the rumours of a message.</summary>
    public void ApplyRumours(IReadOnlyList<Rumour> claims)
    {
        foreach (var rumour in claims)
        {
            Apply(rumour.Member, rumour.Accuser);
        }
    }

    /// <summary>Applies the list of a full exchange.</summary>
    public void ApplyExchange(IReadOnlyList<Rumour> claims)
    {
        foreach (var (member, accuser) in claims)
        {
            // After a partition heals, each half's list says that the other half is dead. A living member becomes suspect instead, so
            // that it can refute.
            var isLiving = table.Find(member.Name) is { IsLiving: true };
            var claim = isLiving && member.State == MemberState.Dead
                ? member with { State = MemberState.Suspect, StateMilliseconds = 0 }
                : member;
            Apply(claim, accuser);
        }
    }

    /// <summary>
    /// Handles a claim with this process's name. Later messages show whether it is from an earlier run or from a running duplicate.
    /// </summary>
    public void OnDuplicateName(Member claim)
    {
        if (claim.IncarnationId != table.Self.Details.IncarnationId)
        {
            CheckForDuplicateName(table.Self, claim);
            CheckForDuplicateName(table.Self, table.Self.ToMember(now));
        }
    }

    private void Apply(Member claim, string accuser)
    {
        if (string.Equals(claim.Name, table.Self.Name, StringComparison.Ordinal))
        {
            OnClaimAboutSelf(claim, accuser);
        }
        else if (table.Find(claim.Name) is { } peer)
        {
            Update(peer, claim, accuser);
        }
        else
        {
            AddMember(claim, accuser);
        }
    }

    private void AddMember(Member claim, string accuser)
    {
        // A member that all others are about to remove must not be added again, or it would circulate forever.
        var isGone = claim.State is MemberState.Dead or MemberState.Left;
        var peer = new Peer(claim, accuser, now);
        if ((isGone && claim.StateMilliseconds >= options.ForgetMilliseconds) || !table.TryAdd(peer))
        {
            return;
        }

        CheckForDuplicateName(peer, claim);
        rumours.Add(claim.Name);
        if (isGone)
        {
            return;
        }

        events.Add(new MemberJoined(claim.Name, claim.Roles, claim.PeerAddress));
        prober.Insert(claim.Name);
        BeginSuspicion(peer, accuser);
    }

    private void Update(Peer peer, Member claim, string accuser)
    {
        if (Precedence.Overrides(claim.IncarnationNumber, claim.State, peer.IncarnationNumber, peer.State))
        {
            ReplaceState(peer, claim, accuser);
        }
        else if (claim.State == MemberState.Suspect
            && claim.IncarnationNumber == peer.IncarnationNumber
            && peer.Suspicion is { } suspicion
            && suspicion.TryAddAccuser(accuser))
        {
            peer.Accuser = accuser;
            rumours.Add(peer.Name);
        }

        // Hints are the status that a member reports about itself. They have their own version.
        if (peer.AdoptHints(claim))
        {
            rumours.Add(peer.Name);
        }
    }

    private void ReplaceState(Peer peer, Member claim, string accuser)
    {
        var previousState = peer.State;
        var wasLiving = peer.IsLiving;
        var isRestarted = claim.IncarnationId != peer.Details.IncarnationId;
        peer.Adopt(claim, accuser, now);
        peer.Suspicion = null;
        table.Recount();
        rumours.Add(peer.Name);
        CheckForDuplicateName(peer, claim);
        if (peer.IsLiving && !wasLiving)
        {
            prober.Insert(peer.Name);
        }

        switch (peer.State)
        {
            case MemberState.Suspect:
                BeginSuspicion(peer, accuser);
                break;
            case MemberState.Dead when wasLiving:
                events.Add(new MemberDied(peer.Name, accuser));
                break;
            case MemberState.Left when previousState != MemberState.Left:
                events.Add(new MemberLeft(peer.Name));
                break;
            case MemberState.Alive when !wasLiving:
                events.Add(new MemberReturned(peer.Name, peer.IncarnationNumber));
                break;
            case MemberState.Alive when isRestarted:
                events.Add(new MemberRestarted(peer.Name, peer.Details.IncarnationId));
                break;
            case MemberState.Alive when previousState == MemberState.Suspect:
                events.Add(new MemberCleared(peer.Name, peer.IncarnationNumber));
                break;
            default:
                break;
        }
    }

    private void BeginSuspicion(Peer peer, string accuser)
    {
        if (peer.State == MemberState.Suspect)
        {
            peer.Suspicion = new Suspicion(accuser, now, table.LivingCount, options);
            events.Add(new MemberSuspected(peer.Name, accuser));
        }
    }

    private void OnClaimAboutSelf(Member claim, string accuser)
    {
        var self = table.Self;
        var isAboutThisRun = claim.IncarnationId == self.Details.IncarnationId;
        var isUpToDate = isAboutThisRun && claim.State == MemberState.Alive && claim.IncarnationNumber == self.IncarnationNumber;
        if (claim.IncarnationNumber < self.IncarnationNumber || isUpToDate)
        {
            return;
        }

        // Refute the claim with a higher incarnation number.
        self.Adopt(self.ToMember(now) with { IncarnationNumber = claim.IncarnationNumber + 1, StateMilliseconds = 0 }, "", now);
        if (!isAboutThisRun)
        {
            OnDuplicateName(claim);
        }
        else if (claim.State != MemberState.Alive)
        {
            health.Worsen(1);
            events.Add(new SelfRefuted(accuser, claim.State, self.IncarnationNumber));
        }
    }

    private void CheckForDuplicateName(Peer peer, Member claim)
    {
        var claimant = new NameHolder(claim.IncarnationId, claim.PeerAddress, claim.AgeMilliseconds);
        if (peer.DuplicateNames.Record(peer.Name, claimant, now) is { } conflict)
        {
            events.Add(conflict);
        }
    }
}
