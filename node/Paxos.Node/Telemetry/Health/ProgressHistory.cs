namespace Paxos.Node.Telemetry.Health;

/// <summary>
/// Records when the cluster reached each slot, to compute a learner's lag in seconds. A count of slots would mislead, because the slots
/// that gossip reports are one to two seconds old, each by a different time.
/// </summary>
internal sealed class ProgressHistory
{
    /// <summary>Samples kept, one a second; a learner that is further behind is reported as this far behind.</summary>
    public const int SamplesMax = 600;

    /// <summary>A shorter delay may come from gossip and not from the learner.</summary>
    public const long GossipDelayMilliseconds = 5_000;

    private readonly Queue<(long At, ulong Slot)> samples = new(SamplesMax);

    /// <summary>Records the cluster's commit index at a point in time.</summary>
    /// <param name="at">The time of a monotonic clock, in milliseconds.</param>
    /// <param name="slot">The last slot known to be chosen.</param>
    public void Add(long at, ulong slot)
    {
        if (samples.Count == SamplesMax)
        {
            samples.Dequeue();
        }

        samples.Enqueue((at, slot));
    }

    /// <summary>Milliseconds since the cluster passed <paramref name="slot"/>; 0 if gossip delay alone could explain the lag.</summary>
    public long MillisecondsBehind(long now, ulong slot)
    {
        foreach (var sample in samples)
        {
            if (sample.Slot > slot)
            {
                return now - sample.At > GossipDelayMilliseconds ? now - sample.At : 0;
            }
        }

        return 0;
    }
}
