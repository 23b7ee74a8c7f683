namespace Paxos.Node.ClientApi.Etcd.Compaction;

/// <summary>
/// Samples the store's revision over time, because the store keeps no timestamps. A process that has just started has no earlier samples,
/// so it errs towards keeping history longer.
/// </summary>
internal sealed class RevisionTimes
{
    public const int SamplesMax = 1_000;

    public static readonly TimeSpan IntervalMin = TimeSpan.FromSeconds(1);

    /// <summary>The longest interval between two samples, unless that would need too many samples.</summary>
    public static readonly TimeSpan IntervalMax = TimeSpan.FromMinutes(6);

    private readonly Queue<(TimeSpan At, long Revision)> samples = [];
    private readonly TimeSpan span;
    private TimeSpan nextSampleAt;

    /// <param name="span">How far back lookups go. Samples are kept four intervals longer.</param>
    public RevisionTimes(TimeSpan span)
    {
        this.span = span;
        var tenth = span / 10;
        var preferred = TimeSpan.FromTicks(Math.Clamp(tenth.Ticks, IntervalMin.Ticks, IntervalMax.Ticks));
        Interval = preferred * SamplesMax > span ? preferred : span / SamplesMax;
    }

    /// <summary>The time between two samples.</summary>
    public TimeSpan Interval { get; }

    /// <summary>Records the newest revision, at most once per <see cref="Interval"/>.</summary>
    public void Record(TimeSpan now, long revision)
    {
        if (now < nextSampleAt)
        {
            return;
        }

        nextSampleAt = now + Interval;
        samples.Enqueue((now, revision));

        // The oldest sample is needed until the one after it is older than any time that is looked up.
        while (samples.Count > 1 && samples.ElementAt(1).At <= now - span - (4 * Interval))
        {
            samples.Dequeue();
        }
    }

    /// <summary>The newest revision that is known to have existed at a time; 0 for none.</summary>
    public long RevisionAt(TimeSpan time) => samples.LastOrDefault(sample => sample.At <= time).Revision;
}
