namespace Paxos.Node.Telemetry.Metering;

/// <summary>
/// Tracks a current latency. Measurements are averaged per second, and the result is the median of the last five such averages. So a single
/// outlier is ignored, and a lasting change shows after three samples. Thread-safe.
/// </summary>
/// <param name="ageMax">Older samples are ignored.</param>
internal sealed class RecentMedian(TimeSpan ageMax, TimeProvider timeProvider)
{
    private const int SamplesMax = 5;
    private const int SamplesForMedian = 3;

    private static readonly TimeSpan SampleInterval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// With too few samples for a median, only a duration up to this is reported. A longer one may be an outlier, such as a first ping that
    /// waited for its connection.
    /// </summary>
    private static readonly TimeSpan UnconfirmedMax = TimeSpan.FromMilliseconds(50);

    private readonly Lock gate = new();
    private readonly Sample[] samples = new Sample[SamplesMax];
    private int newestIndex;

    public void Add(TimeSpan duration)
    {
        var now = timeProvider.GetTimestamp();
        lock (gate)
        {
            if (samples[newestIndex].Count == 0 || timeProvider.GetElapsedTime(samples[newestIndex].StartedAt, now) >= SampleInterval)
            {
                newestIndex = (newestIndex + 1) % SamplesMax;
                samples[newestIndex] = new Sample(now, TimeSpan.Zero, 0);
            }

            var sample = samples[newestIndex];
            samples[newestIndex] = sample with { Sum = sample.Sum + duration, Count = sample.Count + 1 };
        }
    }

    /// <summary>The current latency; null if there are too few recent samples.</summary>
    public TimeSpan? Read()
    {
        lock (gate)
        {
            var means = samples
                .Where(sample => sample.Count > 0 && timeProvider.GetElapsedTime(sample.StartedAt) < ageMax)
                .Select(sample => sample.Sum / sample.Count)
                .Order()
                .ToList();
            if (means.Count >= SamplesForMedian)
            {
                return means[(means.Count - 1) / 2];
            }

            if (means.Count > 0 && means[0] <= UnconfirmedMax)
            {
                return means[0];
            }

            return null;
        }
    }

    private readonly record struct Sample(long StartedAt, TimeSpan Sum, int Count);
}
