using Paxos.Consensus.Reports;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry.Events;
using Paxos.Primitives;

namespace Paxos.Node.Observability.Narrating;

/// <summary>Makes one event of those that say the same: of several witnesses, or of several nodes at once.</summary>
internal static class Echoes
{
    private const int NamesMax = 4;

    /// <summary>
    /// Deduplicates events that several nodes report. A repeat from the same node is a new occurrence, unless the event can happen only
    /// once in a cluster (Unique), such as the election at one ballot.
    /// </summary>
    /// <param name="reports">The oldest first. They are not changed.</param>
    public static List<ClusterEvent> Merge(IEnumerable<ClusterEvent> reports)
    {
        var merged = new List<ClusterEvent>();
        var latestByKey = new Dictionary<string, ClusterEvent>(StringComparer.Ordinal);
        foreach (var report in reports)
        {
            var isKnown = latestByKey.TryGetValue(report.Key, out var earlier);
            var newReporters = isKnown ? report.Nodes.Except(earlier!.Nodes).ToList() : [];
            if (isKnown && (report.Unique || (newReporters.Count > 0 && report.Time - earlier!.Time <= Timeline.LagMilliseconds)))
            {
                earlier!.Nodes.Add(newReporters);
            }
            else
            {
                merged.Add(latestByKey[report.Key] = report.Clone());
            }
        }

        // A node says that it has started, and the others that it is back.
        return [.. merged.Where(one => !one.Is(EventKeys.Back) || !merged.Exists(
            start => start.Key == EventKeys.Start + one.Subject() && Math.Abs(one.Time - start.Time) <= Timeline.LagMilliseconds))];
    }

    /// <summary>Whether a node only says that it lacks the cluster.</summary>
    public static bool IsUnready(ClusterEvent one) => one.Condition() is NodeCondition.NoLeader or NodeCondition.NotServing;

    /// <summary>Folds each run of like events about several nodes. In an outage, all events of readiness are one run.</summary>
    /// <param name="events">The oldest first.</param>
    public static List<ClusterEvent> Fold(IEnumerable<ClusterEvent> events)
    {
        var runs = new List<List<ClusterEvent>>();
        var open = new Dictionary<string, List<ClusterEvent>>(StringComparer.Ordinal);
        foreach (var one in events)
        {
            // The steps of a rolling restart must not look simultaneous, so a start ends a run of stops.
            var track = one.Subject() is not null ? "presence" : one.Outage > 0 ? $"{one.Outage} {PluralOf(one)}" : "readiness";
            if (PluralOf(one) is null)
            {
                runs.Add([one]);
            }
            else if (open.TryGetValue(track, out var run) && Continues(run[^1], one))
            {
                run.Add(one);
            }
            else
            {
                runs.Add(open[track] = [one]);
            }
        }

        return [.. runs.SelectMany(run => run.Count < (run[0].Subject() is null ? 2 : 3) ? run : [Join(run)]).OrderBy(one => one.Time)];
    }

    // What all nodes have seen go away is worth a row each. A node that is cut off sees all others go.
    private static bool Continues(ClusterEvent last, ClusterEvent next) =>
        (PluralOf(last), last.Outage, last.Part) == (PluralOf(next), next.Outage, next.Part)
        && (next.Time - last.Time <= Timeline.LagMilliseconds || (next.Outage > 0 && next.Subject() is null))
        && (!next.Is(EventKeys.Away) || (next.Nodes.Count == 1 && next.Nodes.Equals(last.Nodes)));

    private static string? PluralOf(ClusterEvent one) =>
        one.Is(EventKeys.Start) ? "started"
        : one.Is(EventKeys.Stop) ? "stopped"
        : one.Is(EventKeys.Away) ? "are unreachable"
        : one.Is(EventKeys.Back) ? "are back"
        : IsUnready(one) ? "are not ready"
        : one.Condition() == NodeCondition.Ready ? "are ready again"
        : null;

    private static ClusterEvent Join(List<ClusterEvent> run)
    {
        var names = run.Select(one => one.Subject() ?? one.Nodes[0]).Distinct().Order(StringComparer.Ordinal).ToList();
        var joined = run[0].Clone();
        joined.Nodes.Add(run.SelectMany(one => one.Nodes).Except(run[0].Nodes));
        if (names.Count > 1)
        {
            joined.Text = $"{(names.Count > NamesMax ? $"{names.Count} nodes" : NameList.Join(names, "and"))} {PluralOf(joined)}";
        }

        return joined;
    }
}
