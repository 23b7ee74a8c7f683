using Paxos.Primitives;

namespace Paxos.Consensus.Gossip.Swim;

/// <summary>
/// Schedules the gossip traffic other than SWIM probes: joining through a seed at startup, reconnecting to missing members, and periodic
/// exchanges of the full member list with a random living member.
/// </summary>
internal sealed class ExchangeSchedule(MemberTable table, SortedSet<string> seeds, GossipOptions options, Prng prng)
{
    private readonly IReadOnlyList<string> seedList = [.. seeds];
    private bool hasJoined = seeds.Count == 0;
    private int seedIndex;
    private Instant nextJoinAt;
    private long joinDelay = options.JoinRetryMilliseconds;
    private Instant nextReconnectAt;
    private Instant nextExchangeAt;
    private Instant nextNewMemberExchangeAt;

    /// <summary>Schedules joining at once, and the repeated exchanges at random times.</summary>
    public void Start(Instant now)
    {
        nextJoinAt = now;
        seedIndex = seedList.Count == 0 ? 0 : (int)prng.Next(0, seedList.Count - 1);
        nextReconnectAt = now.Plus(prng.Next(1, options.ReconnectIntervalMilliseconds));
        nextExchangeAt = now.Plus(prng.Next(1, options.ExchangeIntervalMilliseconds));
    }

    /// <summary>A full list of members arrived, so this process has joined.</summary>
    public void OnExchanged() => hasJoined = true;

    /// <summary>
    /// The seed to exchange with now; null if it is not time. Seeds are tried in turn until one responds.
    /// </summary>
    public string? NextSeed(Instant now)
    {
        if (hasJoined || !now.HasReached(nextJoinAt))
        {
            return null;
        }

        nextJoinAt = now.Plus(joinDelay);
        var delayMax = Math.Max(options.JoinRetryMilliseconds, options.ReconnectIntervalMilliseconds);
        joinDelay = Math.Min(joinDelay * 2, delayMax);
        seedIndex = (seedIndex + 1) % seedList.Count;
        return seedList[seedIndex];
    }

    /// <summary>Whether it is time to probe missing members, and to remove those that were gone for long.</summary>
    public bool IsReconnectDue(Instant now)
    {
        if (!now.HasReached(nextReconnectAt))
        {
            return false;
        }

        nextReconnectAt = now.Plus(options.ReconnectIntervalMilliseconds);
        return true;
    }

    /// <summary>
    /// A random member that is dead, or a seed that is unknown or has left; null if there is none. Pinging it is the only way for the
    /// halves of a healed partition to find each other, because each believes the other dead. Seeds that left are included because, after a
    /// restart, they may know no member to contact.
    /// </summary>
    public string? NextMissing()
    {
        var missing = table.Others.Where(peer => peer.State == MemberState.Dead).Select(peer => peer.Name).ToList();
        missing.AddRange(seedList.Where(seed => table.Find(seed) is null or { State: MemberState.Left }));
        return PickRandom(missing);
    }

    /// <summary>The member to exchange with now; null if it is not time, or there is none.</summary>
    public string? NextPartner(Instant now)
    {
        if (!now.HasReached(nextExchangeAt))
        {
            return null;
        }

        nextExchangeAt = now.Plus(options.ExchangeIntervalMilliseconds);
        return PickRandom(table.Others.Where(peer => peer.State == MemberState.Alive).Select(peer => peer.Name).ToList());
    }

    /// <summary>
    /// Whether to exchange with a member that has just joined or returned by a message to this process. At most one in each reconnect
    /// interval, so that the start of a whole cluster does not cause a full exchange between every two members.
    /// </summary>
    public bool MayExchangeWithNewMember(Instant now)
    {
        if (!now.HasReached(nextNewMemberExchangeAt))
        {
            return false;
        }

        nextNewMemberExchangeAt = now.Plus(options.ReconnectIntervalMilliseconds);
        return true;
    }

    private string? PickRandom(List<string> names) => names.Count == 0 ? null : names[(int)prng.Next(0, names.Count - 1)];
}
