using Paxos.Consensus.Nodes;
using Paxos.Primitives;

namespace Paxos.Consensus.Placing;

/// <summary>A leader's round trips to a quorum of acceptors during one period, in milliseconds.</summary>
/// <param name="Median">Heartbeats that left behind many commands count as 0, because the load would slow any leader.</param>
internal readonly record struct RoundTrips(long Shortest, long Median);

/// <summary>Times a leader's heartbeats to a quorum of acceptors, and keeps those of the last two periods.</summary>
internal sealed class HeartbeatTimes(BaseNode node)
{
    public const long PeriodMilliseconds = 5_000;

    // A leader without a quorum steps down long before as many wait.
    private const int UnconfirmedMax = 256;
    private const int LightLoadCommands = 32;
    private const long LightLoadBytes = 16 << 10;

    private readonly Queue<(ulong Counter, Instant At, bool IsUnderLoad)> unconfirmed = new();
    private readonly Queue<(Instant At, long Milliseconds, bool IsUnderLoad)> samples = new();
    private readonly Instant start = node.Now;

    /// <summary>The shortest round trip of this leadership.</summary>
    public long ShortestEver { get; private set; } = long.MaxValue;

    public void OnSent(ulong counter, int pendingCommands, long inFlightBytes)
    {
        if (unconfirmed.Count < UnconfirmedMax)
        {
            unconfirmed.Enqueue((counter, node.Now, pendingCommands > LightLoadCommands || inFlightBytes > LightLoadBytes));
        }
    }

    /// <summary>Called at the end of an event loop iteration, because only then is the clock exact.</summary>
    /// <param name="confirmed">The highest heartbeat counter that a quorum has acknowledged.</param>
    public void OnConfirmed(ulong confirmed)
    {
        while (unconfirmed.TryPeek(out var sent) && sent.Counter <= confirmed)
        {
            unconfirmed.Dequeue();
            ShortestEver = Math.Min(ShortestEver, node.Now.Since(sent.At));
            samples.Enqueue((node.Now, node.Now.Since(sent.At), sent.IsUnderLoad));
            while (node.Now.Since(samples.Peek().At) >= 2 * PeriodMilliseconds)
            {
                samples.Dequeue();
            }
        }
    }

    /// <summary>The round trips of the period that ends now, or of the one before; zeros if it was not measured as a whole.</summary>
    public RoundTrips Summarize(int periodsAgo)
    {
        var period = samples.Where(sample => node.Now.Since(sample.At) / PeriodMilliseconds == periodsAgo).ToList();
        if (period.Count == 0 || node.Now.Since(start) < (periodsAgo + 1) * PeriodMilliseconds)
        {
            return default;
        }

        // Where processes are starved, the median is a matter of chance.
        var median = period.Select(sample => sample.IsUnderLoad ? 0 : sample.Milliseconds).Order().ElementAt(period.Count / 2);
        return new RoundTrips(period.Min(sample => sample.Milliseconds), node.Stalls.FindWorst(node.Now) > 0 ? 0 : median);
    }
}
