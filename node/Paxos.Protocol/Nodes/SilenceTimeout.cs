namespace Paxos.Protocol.Nodes;

/// <summary>
/// How long to wait for a node that sends regularly (rule Q2): the configured time, or twice the longest recent silence after which the
/// node went on. So elections back off where processes stall again and again, and tighten within a minute of the last stall.
/// </summary>
internal sealed class SilenceTimeout(BaseNode node, long configuredMilliseconds)
{
    private const long StretchMax = 4;
    private const long PeriodMilliseconds = 30_000;

    // The longest silence in this period and in the one before.
    private long longest;
    private long longestBefore;
    private long period;

    public long Milliseconds
    {
        get
        {
            Roll();
            return Math.Clamp(2 * Math.Max(longest, longestBefore), configuredMilliseconds, StretchMax * configuredMilliseconds);
        }
    }

    /// <summary>A node was silent for so long, and is not dead. A silence that no time-out would have outlasted was an outage.</summary>
    public void Observe(long silenceMilliseconds)
    {
        if (2 * silenceMilliseconds > configuredMilliseconds && silenceMilliseconds < StretchMax * configuredMilliseconds)
        {
            Roll();
            longest = Math.Max(longest, silenceMilliseconds);
        }
    }

    private void Roll()
    {
        var present = node.Now.Milliseconds / PeriodMilliseconds;
        if (present != period)
        {
            longestBefore = present == period + 1 ? longest : 0;
            longest = 0;
            period = present;
        }
    }
}
