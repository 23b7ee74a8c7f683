using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry.Events;

namespace Paxos.Node.Observability.Collecting;

/// <summary>
/// Merges the activity reports of all nodes into the cluster overview: recent events, and traffic per five-second sampling period. The web
/// UI and paxosctl show the result.
/// </summary>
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
            Replica = reports.Select(report => report.Replica).OfType<ReplicaSummary>().MinBy(replica => replica.LagMilliseconds),
            RecoveryWindow = reports.Select(report => report.RecoveryWindow).OfType<RecoveryWindow>().MaxBy(window => window.To),
            FullestQuota = reports.Select(report => report.FullestQuota).DefaultIfEmpty().Max(),
        };
        var periods = reports.SelectMany(report => report.Periods).ToLookup(period => period.Number);
        var currentPeriod = PeriodHistory.NumberAt(now);
        var storeBytes = 0L;
        for (var number = currentPeriod - PeriodHistory.Count; number < currentPeriod; number++)
        {
            var samples = periods[number];
            storeBytes = samples.Select(sample => sample.StoredBytes).DefaultIfEmpty().Max() is > 0 and var bytes ? bytes : storeBytes;
            overview.WritesPerSecond.Add(samples.Sum(sample => (float)sample.Writes) / PeriodHistory.PeriodSeconds);
            overview.ReadsPerSecond.Add(samples.Sum(sample => (float)sample.Reads) / PeriodHistory.PeriodSeconds);
            overview.WriteP99Milliseconds.Add((float)Math.Round(FindP99(samples), 1));
            overview.StoredBytes.Add(storeBytes);
            if (overview.Replica is not null)
            {
                // The node that reads from the source knows best, and the others can only overestimate.
                var lags = samples.Where(sample => sample.HasReplicaLagMilliseconds).Select(sample => sample.ReplicaLagMilliseconds);
                overview.ReplicaLagMilliseconds.Add(lags.DefaultIfEmpty(-1).Min());
            }
        }

        return overview;
    }

    // The 99th percentile of write latency in milliseconds, from all nodes' histograms, interpolated within its bucket.
    private static double FindP99(IEnumerable<Period> samples)
    {
        var remainingRank = 0.99 * samples.Sum(sample => sample.WriteDurations.Sum(count => (long)count));
        for (var bucket = 0; remainingRank > 0; bucket++)
        {
            var count = samples.Sum(sample => bucket < sample.WriteDurations.Count ? (long)sample.WriteDurations[bucket] : 0);
            if (count >= remainingRank)
            {
                return PeriodHistory.MillisecondsOf(bucket - 1 + (remainingRank / count));
            }

            remainingRank -= count;
        }

        return 0;
    }

    // Deduplicates events that several nodes report. A repeat from the same node is a new occurrence, unless the event can happen only once
    // in a cluster (Unique), such as the election at one ballot.
    private static List<ClusterEvent> Merge(IEnumerable<ClusterEvent> reports)
    {
        var merged = new List<ClusterEvent>();
        var latestByKey = new Dictionary<string, ClusterEvent>(StringComparer.Ordinal);
        foreach (var report in reports.OrderBy(report => report.Time))
        {
            var isKnown = latestByKey.TryGetValue(report.Key, out var earlier);
            var newReporters = isKnown ? report.Nodes.Except(earlier!.Nodes).ToList() : [];
            if (isKnown && (report.Unique || (newReporters.Count > 0 && report.Time - earlier!.Time <= SameEventMilliseconds)))
            {
                earlier!.Nodes.Add(newReporters);
            }
            else
            {
                merged.Add(latestByKey[report.Key] = report.Clone());
            }
        }

        return merged;
    }
}
