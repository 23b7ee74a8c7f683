using Paxos.Primitives;
using Paxos.Primitives.Timing;

namespace Paxos.Consensus.Gossip.Swim;

/// <summary>
/// Measures round-trip times from pings, including those acknowledged after their probe failed. A member gets an extra ping when it is new
/// or seems to have become slower, because its next probe may be many seconds away.
/// </summary>
internal sealed class RoundTripMeter(MemberTable table)
{
    // The tolerated measurement error: times are only as precise as the event loop's tick interval.
    private const long NoiseMilliseconds = 50;

    private readonly Queue<(ulong Sequence, string Target, Instant SentAt)> pings = new();
    private readonly HashSet<ulong> pendingSequences = [];
    private readonly SortedSet<string> extraPingTargets = new(StringComparer.Ordinal);

    /// <summary>Schedules an extra ping.</summary>
    public void Request(string name) => extraPingTargets.Add(name);

    /// <summary>The members that are due for an extra ping.</summary>
    public IReadOnlyList<string> TakeDue()
    {
        IReadOnlyList<string> taken = extraPingTargets.Count == 0 ? [] : [.. extraPingTargets];
        extraPingTargets.Clear();
        return taken;
    }

    public void OnPing(string target, ulong sequence, Instant now)
    {
        while (pings.TryPeek(out var oldest)
            && (!pendingSequences.Contains(oldest.Sequence) || now.Since(oldest.SentAt) > 2 * LatencyEstimate.MillisecondsMax))
        {
            pendingSequences.Remove(pings.Dequeue().Sequence);
        }

        pings.Enqueue((sequence, target, now));
        pendingSequences.Add(sequence);
    }

    public void OnAck(string from, ulong sequence, Instant now)
    {
        // Ignore an ack that another member relayed (an indirect probe): it says nothing about the direct link.
        var ping = pings.FirstOrDefault(ping => ping.Sequence == sequence);
        if (ping.Target != from || !pendingSequences.Remove(sequence) || table.Find(from) is not { } peer)
        {
            return;
        }

        peer.RoundTrip.Add(ping.SentAt, now);
        if (Math.Min(now.Since(ping.SentAt), LatencyEstimate.MillisecondsMax) > (peer.RoundTrip.Milliseconds * 3 / 2) + NoiseMilliseconds)
        {
            Request(from);
        }
    }
}
