using Paxos.Primitives;

namespace Paxos.Consensus.Gossip.Swim;

/// <summary>
/// All members that SWIM gossip knows, by name, including this process. Bounded by <see cref="GossipLimits.MembersMax"/>. A member is
/// "living" while it is alive or only suspected to be down.
/// </summary>
/// <param name="seeds">The members that this process is configured to join through. They are never removed.</param>
internal sealed class MemberTable(Peer self, SortedSet<string> seeds)
{
    private readonly SortedList<string, Peer> peers = new(StringComparer.Ordinal) { [self.Name] = self };

    public Peer Self { get; } = self;

    /// <summary>The number of living members, including this process: the n in SWIM's formulas.</summary>
    public int LivingCount { get; private set; } = 1;

    /// <summary>All members, ordered by name.</summary>
    public IEnumerable<Peer> All => peers.Values;

    /// <summary>All other members, ordered by name.</summary>
    public IEnumerable<Peer> Others => peers.Values.Where(peer => peer != Self);

    /// <summary>The suspected members, ordered by name. Cached, because every tick reads them.</summary>
    public Peer[] Suspects { get; private set; } = [];

    /// <summary>The member with this name, or null.</summary>
    public Peer? Find(string name) => peers.TryGetValue(name, out var peer) ? peer : null;

    /// <summary>Milliseconds to a member and back; 0 for one that is unknown.</summary>
    public long RoundTripTo(string name) => Find(name)?.RoundTrip.Milliseconds ?? 0;

    /// <summary>Adds a new member. In a full table it replaces the one that was dead or gone for longest.</summary>
    /// <returns>False if the table is full.</returns>
    public bool TryAdd(Peer peer)
    {
        if (peers.Count >= GossipLimits.MembersMax)
        {
            var longestGone = Others.Where(CanForget).MinBy(peer => peer.ChangedAt.Milliseconds);
            if (longestGone is null)
            {
                return false;
            }

            peers.Remove(longestGone.Name);
        }

        peers.Add(peer.Name, peer);
        Recount();
        return true;
    }

    /// <summary>Counts the living members and lists the suspects; must be called after each change of a state.</summary>
    public void Recount()
    {
        LivingCount = peers.Values.Count(static peer => peer.IsLiving);
        Suspects = [.. Others.Where(static peer => peer.State == MemberState.Suspect)];
    }

    /// <summary>Removes members that were dead or gone for <paramref name="milliseconds"/>, except seeds.</summary>
    /// <returns>Their names.</returns>
    public IReadOnlyList<string> Forget(Instant now, long milliseconds)
    {
        var names = Others
            .Where(peer => CanForget(peer) && now.Since(peer.ChangedAt) >= milliseconds)
            .Select(peer => peer.Name)
            .ToList();
        foreach (var name in names)
        {
            peers.Remove(name);
        }

        return names;
    }

    private bool CanForget(Peer peer) => !peer.IsLiving && !seeds.Contains(peer.Name);
}
