using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry.Events;

namespace Paxos.Node.Observability.Collecting;

/// <summary>Merges the activity reports of all nodes into the cluster overview: recent events, and traffic per sampling period.</summary>
internal static class OverviewBuilder
{
    /// <summary>Reports within this window describe the same event. It covers gossip's propagation time and some clock skew.</summary>
    private const long SameEventMilliseconds = 15_000;

    public static Overview Build(IReadOnlyList<NodeActivity> reports, DateTimeOffset now)
    {
        var overview = new Overview
        {
            Events = { Merge(reports.SelectMany(report => report.Events)).AsEnumerable().Reverse().Take(EventHistory.EventsMax) },
            StoreLimitBytes = reports.Select(report => report.StoreLimitBytes).Where(bytes => bytes > 0).DefaultIfEmpty().Min(),
            BackupTime = reports.Select(report => report.BackupTime).DefaultIfEmpty().Max(),
            HasArchive = reports.Any(report => report.HasArchive),
            FullestQuota = reports.Select(report => report.FullestQuota).DefaultIfEmpty().Max(),
        };
        var periods = reports.SelectMany(report => report.Periods).ToLookup(period => period.Number);
        var current = PeriodHistory.NumberAt(now);
        var stored = 0L;
        for (var number = current - PeriodHistory.Count; number < current; number++)
        {
            var parts = periods[number];
            stored = parts.Select(part => part.StoredBytes).DefaultIfEmpty().Max() is > 0 and var bytes ? bytes : stored;
            overview.WritesPerSecond.Add(parts.Sum(part => (float)part.Writes) / PeriodHistory.PeriodSeconds);
            overview.ReadsPerSecond.Add(parts.Sum(part => (float)part.Reads) / PeriodHistory.PeriodSeconds);
            overview.WriteP99Milliseconds.Add((float)Math.Round(FindP99(parts), 1));
            overview.StoredBytes.Add(stored);
        }

        return overview;
    }

    // Within its bucket the rank is interpolated.
    private static double FindP99(IEnumerable<Period> parts)
    {
        var left = 0.99 * parts.Sum(part => part.WriteDurations.Sum(count => (long)count));
        for (var bucket = 0; left > 0; bucket++)
        {
            var count = parts.Sum(part => bucket < part.WriteDurations.Count ? (long)part.WriteDurations[bucket] : 0);
            if (count >= left)
            {
                return PeriodHistory.MillisecondsOf(bucket - 1 + (left / count));
            }

            left -= count;
        }

        return 0;
    }

    // Deduplicates events that several nodes report. A repeat from the same node is a new occurrence, unless the event is unique.
    private static List<ClusterEvent> Merge(IEnumerable<ClusterEvent> reports)
    {
        var merged = new List<ClusterEvent>();
        var newest = new Dictionary<string, ClusterEvent>(StringComparer.Ordinal);
        foreach (var report in reports.OrderBy(report => report.Time))
        {
            var isKnown = newest.TryGetValue(report.Key, out var same);
            var others = isKnown ? report.Nodes.Except(same!.Nodes).ToList() : [];
            if (isKnown && (report.Unique || (others.Count > 0 && report.Time - same!.Time <= SameEventMilliseconds)))
            {
                same!.Nodes.Add(others);
            }
            else
            {
                merged.Add(newest[report.Key] = report.Clone());
            }
        }

        return merged;
    }
}
