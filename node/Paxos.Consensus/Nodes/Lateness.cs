using Paxos.Primitives;

namespace Paxos.Consensus.Nodes;

/// <summary>
/// Adds up how late a peer's heartbeats have been lately (rule Q5 in protocol.md). Unlike a timeout, the sum is not reset by a heartbeat
/// that comes on time, so it also shows a peer that stutters or loses packets.
/// </summary>
internal sealed class Lateness(BaseNode node)
{
    // The window and the tolerance are multiples of the election minimum: 5 s and 0.75 s by default.
    private const int WindowTimeouts = 10;
    private const double ToleratedTimeouts = 1.5;

    // A leader has more work than the others, so a shortage that all share delays it more.
    private const int SharedFactor = 3;

    private readonly Queue<(Instant At, long Milliseconds)> delays = new();
    private long sum;
    private string peer = string.Empty;
    private Instant? lastHeardAt;

    /// <summary>The sum in the window, including the present silence.</summary>
    public long Milliseconds
    {
        get
        {
            ForgetOld();
            return sum + PresentDelay;
        }
    }

    /// <summary>The silence after which the peer counts as gone. Only stalls that this process shares lengthen it.</summary>
    public long SilenceMillisecondsMax =>
        node.Options.ElectionMinimumMilliseconds
        + (SharedFactor * Math.Min(node.Stalls.FindWorst(node.Now), node.Options.ElectionMinimumMilliseconds));

    // Ticks alone can stretch a gap to two heartbeats.
    private long GapMillisecondsMax => Math.Max(node.Options.ElectionMinimumMilliseconds, 5 * node.Options.HeartbeatMilliseconds) / 2;

    private long PresentDelay => lastHeardAt is { } last && node.Now.Since(last) > GapMillisecondsMax
        ? node.Now.Since(last) - node.Options.HeartbeatMilliseconds
        : 0;

    /// <summary>Whether the peer is far later than this process's own stalls, or the lateness of its other peers, can explain.</summary>
    public bool IsExcessive(long othersMilliseconds = 0)
    {
        var excess = Milliseconds - (long)(ToleratedTimeouts * node.Options.ElectionMinimumMilliseconds);
        return excess >= 0 && excess >= SharedFactor * Math.Max(othersMilliseconds, node.Stalls.FindWorst(node.Now));
    }

    public void OnHeard()
    {
        if (PresentDelay is > 0 and var delay)
        {
            ForgetOld();
            delays.Enqueue((node.Now, delay));
            sum += delay;
        }

        lastHeardAt = node.Now;
    }

    /// <summary>Counts nothing until the next heartbeat. A leader that is elected again keeps its sum; another starts at zero.</summary>
    public void Expect(string name)
    {
        lastHeardAt = null;
        if (name != peer)
        {
            peer = name;
            delays.Clear();
            sum = 0;
        }
    }

    private void ForgetOld()
    {
        var window = (long)WindowTimeouts * node.Options.ElectionMinimumMilliseconds;
        while (delays.TryPeek(out var oldest) && node.Now.Since(oldest.At) >= window)
        {
            sum -= delays.Dequeue().Milliseconds;
        }
    }
}
