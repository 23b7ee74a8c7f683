using Paxos.Node.Protos;
using Paxos.Node.Telemetry.Events;

namespace Paxos.Node.Observability.Narrating;

/// <summary>A time in which most nodes said that the cluster serves nothing, or only reads.</summary>
/// <param name="Start">When the first of them said so.</param>
/// <param name="Reports">What they said of the cluster's health, up to each one's first good word.</param>
/// <param name="End">The report with which most of them were content again; null while it lasts.</param>
internal sealed record Outage(long Start, IReadOnlyList<ClusterEvent> Reports, ClusterEvent? End);

/// <summary>Finds the outages in the nodes' own reports. A node that is cut off reports one too, so most witnesses must agree.</summary>
internal static class OutageFinder
{
    /// <param name="reports">Unmerged, the oldest first.</param>
    public static IEnumerable<Outage> Find(IReadOnlyList<ClusterEvent> reports)
    {
        var byNode = reports.ToLookup(report => report.Nodes[0]);
        var health = reports.Where(report => report.Is(EventKeys.Health)).ToList();
        var down = new Dictionary<string, ClusterEvent>(StringComparer.Ordinal);
        (long Start, int Witnesses)? open = null;
        var lastEnd = 0L;
        foreach (var report in health)
        {
            // A cluster that is being formed gets better step by step, which is no warning and no outage.
            if (report.IsDown() && report.Warning)
            {
                down.TryAdd(report.Nodes[0], report);
                if (open is null && CountWitnesses(byNode, down.Keys, report.Time) is var witnesses && 2 * down.Count > witnesses)
                {
                    var since = Math.Max(lastEnd + 1, report.Time - Timeline.LagMilliseconds);
                    open = (down.Values.Select(first => first.Time).Where(time => time >= since).Append(report.Time).Min(), witnesses);
                }
            }
            else if (!report.IsDown() && down.Remove(report.Nodes[0]) && open is var (start, count) && 2 * down.Count <= count)
            {
                yield return new(start, [.. Between(health, start, report.Time), .. FindLateEnds(health, down.Keys, report.Time)], report);
                (open, lastEnd) = (null, report.Time);
            }
        }

        if (open is var (begin, _))
        {
            yield return new(begin, [.. Between(health, begin, long.MaxValue)], End: null);
        }
    }

    private static IEnumerable<ClusterEvent> Between(List<ClusterEvent> health, long start, long end) =>
        health.Where(report => report.Time >= start && report.Time <= end);

    private static IEnumerable<ClusterEvent> FindLateEnds(List<ClusterEvent> health, IEnumerable<string> nodes, long end) => nodes
        .Select(node => Between(health, end, end + Timeline.LagMilliseconds).FirstOrDefault(it => it.Nodes[0] == node && !it.IsDown()))
        .OfType<ClusterEvent>();

    // A node that had not started is no witness, and neither is one that was frozen: it was missed, and did not miss the other in turn.
    private static int CountWitnesses(ILookup<string, ClusterEvent> byNode, IReadOnlyCollection<string> down, long time) =>
        byNode.Count(own => down.Contains(own.Key)
            || (!own.Any(report => report.Key == EventKeys.Start + own.Key && report.Time > time)
                && !down.Any(other => Misses(byNode[other], own.Key, time) && !Misses(own, other, time))));

    private static bool Misses(IEnumerable<ClusterEvent> own, string node, long time) => own
        .LastOrDefault(it => it.Time <= time + (it.IsDeparture() ? Timeline.LagMilliseconds : 0) && it.Subject() == node)
        ?.IsDeparture() == true;
}
