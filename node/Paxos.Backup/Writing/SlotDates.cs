using Paxos.Protocol.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Records when a learner applied its slots, as samples (marks) of a clock. Dates between samples and before the first are estimated from
/// cluster time (the log's monotonic clock), which never runs faster than real time, so a date may be late but never early. Thread-safe.
/// </summary>
public sealed class SlotDates
{
    // Three hours of marks; beyond that, every second one is dropped.
    private const int MarksMax = 100_000;

    private static readonly TimeSpan Distance = TimeSpan.FromMilliseconds(100);

    private readonly Lock gate = new();
    private List<Mark> marks = [];

    public void Add(Slot appliedTo, long clusterTime, DateTimeOffset now)
    {
        lock (gate)
        {
            if (marks is [.., var last] && last.Slot >= appliedTo)
            {
                return;
            }

            if (marks is [.., var before, _] && now - before.Date < Distance)
            {
                marks.RemoveAt(marks.Count - 1);
            }

            marks = marks.Count < MarksMax ? marks : [.. marks.Where((_, index) => index % 2 == 0)];
            marks.Add(new Mark(appliedTo, clusterTime, now));
        }
    }

    /// <summary>The date of an applied slot, in whole milliseconds; null if it is not applied yet.</summary>
    /// <param name="clusterTime">The cluster time of its batch; null for the date by which it was certainly applied.</param>
    public DateTimeOffset? Find(Slot slot, long? clusterTime = null)
    {
        lock (gate)
        {
            var index = IndexOf(slot);
            if (index == marks.Count)
            {
                return null;
            }

            var (_, time, date) = marks[index];
            var floor = index == 0 ? 0 : Math.Min(marks[index - 1].Date.ToUnixTimeMilliseconds(), date.ToUnixTimeMilliseconds());
            var estimate = date.ToUnixTimeMilliseconds() - Math.Max(0, time - (clusterTime ?? time));
            return DateTimeOffset.FromUnixTimeMilliseconds(Math.Max(floor, estimate));
        }
    }

    /// <summary>Forgets the marks that no slot from this one on needs.</summary>
    public void ForgetBefore(Slot slot)
    {
        lock (gate)
        {
            marks.RemoveRange(0, Math.Max(0, IndexOf(slot) - 1));
        }
    }

    private int IndexOf(Slot slot) => marks.BinarySearch(new Mark(slot, 0, default)) is var found && found >= 0 ? found : ~found;

    private readonly record struct Mark(Slot Slot, long ClusterTime, DateTimeOffset Date) : IComparable<Mark>
    {
        public int CompareTo(Mark other) => Slot.CompareTo(other.Slot);
    }
}
