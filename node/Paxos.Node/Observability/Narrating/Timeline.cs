using Paxos.Node.Protos;
using Paxos.Node.Telemetry.Events;

namespace Paxos.Node.Observability.Narrating;

/// <summary>Makes one list of the events of all nodes, in which a cause stands before its effect. A pure function.</summary>
internal static class Timeline
{
    /// <summary>How far apart nodes may notice the same thing. It covers gossip's propagation time and some clock skew.</summary>
    public const long LagMilliseconds = 15_000;

    /// <param name="roles">Each member's roles.</param>
    /// <returns>The oldest first.</returns>
    public static IEnumerable<ClusterEvent> Tell(IEnumerable<ClusterEvent> ofAllNodes, ILookup<string, string> roles)
    {
        var reports = ofAllNodes.Where(report => report.Nodes.Count > 0).OrderBy(report => report.Time).ToList();
        var outages = OutageFinder.Find(reports).ToList();
        var told = new HashSet<ClusterEvent>(outages.SelectMany(outage => outage.Reports), ReferenceEqualityComparer.Instance);
        var events = PutLostLeadersFirst(Echoes.Merge(reports.Where(report => !told.Contains(report))));
        foreach (var outage in outages)
        {
            new OutageStory(outage, roles).TellIn(events);
        }

        return Echoes.Fold(events);
    }

    // An election is over before gossip misses the former leader.
    private static List<ClusterEvent> PutLostLeadersFirst(List<ClusterEvent> events)
    {
        var elections = events.Where(one => one.Is(EventKeys.Leader)).ToList();
        foreach (var (former, next) in elections.Zip(elections.Skip(1)))
        {
            var loss = events.Find(one => one.Is(EventKeys.Away) && former.Text == $"{one.Subject()} leads"
                && one.Time >= next.Time && one.Time - next.Time <= LagMilliseconds);
            if (loss is not null && former.Text != next.Text)
            {
                loss.Time = next.Time - 1;
            }
        }

        return [.. events.OrderBy(one => one.Time)];
    }
}
