using Paxos.Consensus.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Remembers when each log slot was applied, or proposed. Continuous archiving uses it to measure its lag, and to date log entries that
/// have no timestamp. Thread-safe.
/// </summary>
/// <remarks>
/// Only samples are kept. A slot's date is that of the next sample, minus the cluster time (the log's monotonic clock) between the two.
/// Cluster time never runs faster than real time, so an estimate may be late but never early.
/// </remarks>
internal sealed class SlotDates
{
    // Three hours of samples; beyond that, every second one is dropped.
    private const int SamplesMax = 100_000;

    private static readonly TimeSpan SampleInterval = TimeSpan.FromMilliseconds(100);

    private readonly Lock gate = new();
    private List<Sample> samples = [];

    public void Add(Slot appliedTo, long clusterTime, DateTimeOffset now)
    {
        lock (gate)
        {
            if (samples is [.., var last] && last.Slot >= appliedTo)
            {
                return;
            }

            if (samples is [.., var secondLast, _] && now - secondLast.Date < SampleInterval)
            {
                samples.RemoveAt(samples.Count - 1);
            }

            samples = samples.Count < SamplesMax ? samples : [.. samples.Where((_, index) => index % 2 == 0)];
            samples.Add(new Sample(appliedTo, clusterTime, now));
        }
    }

    /// <summary>The date of an applied slot, in whole milliseconds; null if it is not applied yet.</summary>
    /// <param name="clusterTime">The cluster time of its batch; null for the date by which it was certainly applied.</param>
    public DateTimeOffset? Find(Slot slot, long? clusterTime = null)
    {
        lock (gate)
        {
            var index = IndexOf(slot);
            if (index == samples.Count)
            {
                return null;
            }

            var (_, sampleClusterTime, date) = samples[index];
            var previous = index == 0 ? DateTimeOffset.UnixEpoch : samples[index - 1].Date;
            var lowerBound = Math.Min(previous.ToUnixTimeMilliseconds(), date.ToUnixTimeMilliseconds());
            var estimate = date.ToUnixTimeMilliseconds() - Math.Max(0, sampleClusterTime - (clusterTime ?? sampleClusterTime));
            return DateTimeOffset.FromUnixTimeMilliseconds(Math.Max(lowerBound, estimate));
        }
    }

    /// <summary>Drops the samples that are needed only for slots before this one.</summary>
    public void ForgetBefore(Slot slot)
    {
        lock (gate)
        {
            samples.RemoveRange(0, Math.Max(0, IndexOf(slot) - 1));
        }
    }

    private int IndexOf(Slot slot) => samples.BinarySearch(new Sample(slot, 0, default)) is var found && found >= 0 ? found : ~found;

    private readonly record struct Sample(Slot Slot, long ClusterTime, DateTimeOffset Date) : IComparable<Sample>
    {
        public int CompareTo(Sample other) => Slot.CompareTo(other.Slot);
    }
}
