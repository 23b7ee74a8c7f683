namespace Paxos.Protocol.Nodes;

/// <summary>
/// An adaptive timeout for a node that sends regularly (rule Q2 in protocol.md): the configured time, or twice the longest recent silence
/// from which a node recovered. So elections back off while processes stall repeatedly, and return to normal within a minute of the last
/// stall.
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

    /// <summary>
    /// Records a silence of a node that is still alive. One that exceeds the maximum timeout is an outage, and is ignored.
    /// </summary>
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
        var current = node.Now.Milliseconds / PeriodMilliseconds;
        if (current != period)
        {
            longestBefore = current == period + 1 ? longest : 0;
            longest = 0;
            period = current;
        }
    }
}
