namespace Paxos.Consensus.Nodes;

/// <summary>
/// How long an acceptor may leave a leader's heartbeats without a response before the leader counts it as lost. The timeout adapts
/// to slow machines (rule Q2 in protocol.md): it is the configured time or, if that is more, twice the longest recent gap between a live
/// peer's messages. So elections back off while processes stall repeatedly, and return to normal within a minute of the last stall.
/// </summary>
internal sealed class SilenceTimeout(BaseNode node, long configuredMilliseconds)
{
    // The timeout grows to at most this multiple of the configured one.
    private const long StretchMax = 4;
    private const long PeriodMilliseconds = 30_000;

    // The longest silence in this period and in the one before.
    private long longestSilence;
    private long previousLongestSilence;
    private long periodIndex;

    public long Milliseconds
    {
        get
        {
            AdvancePeriod();
            return Math.Clamp(
                2 * Math.Max(longestSilence, previousLongestSilence), configuredMilliseconds, StretchMax * configuredMilliseconds);
        }
    }

    /// <summary>
    /// Records a silence of a node that is still alive. One that exceeds the maximum timeout is an outage, and is ignored.
    /// </summary>
    public void Observe(long silenceMilliseconds)
    {
        if (2 * silenceMilliseconds > configuredMilliseconds && silenceMilliseconds < StretchMax * configuredMilliseconds)
        {
            AdvancePeriod();
            longestSilence = Math.Max(longestSilence, silenceMilliseconds);
        }
    }

    private void AdvancePeriod()
    {
        var current = node.Now.Milliseconds / PeriodMilliseconds;
        if (current != periodIndex)
        {
            previousLongestSilence = current == periodIndex + 1 ? longestSilence : 0;
            longestSilence = 0;
            periodIndex = current;
        }
    }
}
