using Paxos.Primitives;

namespace Paxos.Consensus.Links;

/// <summary>The largest sample of the last one to two periods.</summary>
internal sealed class RecentMaximum(long periodMilliseconds)
{
    private Instant periodStart;
    private long current;
    private long previous;

    public long PeriodMilliseconds { get; set; } = periodMilliseconds;

    public void Add(long sample, Instant now)
    {
        Advance(now);
        current = Math.Max(current, sample);
    }

    public long Read(Instant now)
    {
        Advance(now);
        return Math.Max(current, previous);
    }

    private void Advance(Instant now)
    {
        var periods = now.Since(periodStart) / PeriodMilliseconds;
        if (periods > 0)
        {
            previous = periods == 1 ? current : 0;
            current = 0;
            periodStart = periodStart.Plus(periods * PeriodMilliseconds);
        }
    }
}
