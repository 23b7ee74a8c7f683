using Paxos.Consensus.Reports;
using Paxos.Primitives;

namespace Paxos.Consensus.Gossip.Swim;

/// <summary>
/// Finds broken links, which SWIM's indirect probes hide. A member that has responded only through a helper is pinged in every period,
/// until it responds directly or dies.
/// </summary>
internal sealed class DirectLinks(MemberTable table, RoundTripMeter pings, GossipOptions options)
{
    private const int LostPingsMin = 3;

    private readonly SortedList<string, Instant> indirectSince = new(StringComparer.Ordinal);
    private Instant nextCheck;

    /// <summary>The living members that do not respond to direct pings, by name.</summary>
    public IReadOnlyList<string> Unreached { get; private set; } = [];

    public void OnIndirectAck(string target, Instant now)
    {
        if (indirectSince.Count < UnreachedPeers.CountMax)
        {
            indirectSince.TryAdd(target, now);
        }
    }

    public void OnDirectAck(string from) => indirectSince.Remove(from);

    /// <returns>Whether <see cref="Unreached"/> may have changed.</returns>
    public bool Tick(Instant now)
    {
        if ((indirectSince.Count == 0 && Unreached.Count == 0) || !now.HasReached(nextCheck))
        {
            return false;
        }

        nextCheck = now.Plus(options.ProbeIntervalMilliseconds);
        var unreached = new List<string>();
        foreach (var (name, since) in indirectSince.ToList())
        {
            if (table.Find(name) is not { IsLiving: true })
            {
                indirectSince.Remove(name);
                continue;
            }

            pings.Request(name);
            if (now.Since(since) >= (LostPingsMin * options.ProbeIntervalMilliseconds) + (2 * table.RoundTripTo(name)))
            {
                unreached.Add(name);
            }
        }

        Unreached = unreached;
        return true;
    }
}
