using Paxos.Consensus.Reports;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry.Events;
using static Paxos.Node.Protos.ClusterEvent.Types;

namespace Paxos.Node.Observability.Narrating;

/// <summary>Tells one outage: its causes, what it did, what happened meanwhile, and its end.</summary>
/// <param name="roles">Each member's roles.</param>
internal sealed class OutageStory(Outage outage, ILookup<string, string> roles)
{
    // What nodes say before they know why.
    private static readonly string[] Symptoms = [": no leader", ": reads through", ": writes through"];

    private long End => outage.End?.Time ?? long.MaxValue;

    /// <summary>Gives the events of the outage their parts, and adds its effects and its end.</summary>
    /// <param name="events">Merged, without the reports of any outage, and the oldest first.</param>
    public void TellIn(List<ClusterEvent> events)
    {
        var free = events.Where(one => one.Outage == 0).ToList();
        var earliest = Math.Max(outage.Start - Timeline.LagMilliseconds, events.FindLast(one => one.Part == Part.End)?.Time + 1 ?? 0);
        var near = free.Where(one => one.Time >= earliest && one.Time <= Math.Min(End, outage.Start + Timeline.LagMilliseconds)).ToList();
        var effects = FindEffects();

        // A node knows that it is not ready before it says anything about the cluster.
        var start = near.Where(one => Echoes.IsUnready(one) && IsLasting(one, events)).Select(it => it.Time).Append(outage.Start).Min();
        var causes = near.Where(one => IsCause(one) && IsLasting(one, events)).ToList();
        var implied = FindImpliedCauses(events, causes, effects, start);

        // A cause may be noticed after its effect, but it was there by then.
        causes.ForEach(cause => cause.Time = Math.Min(cause.Time, start));
        effects[0].Time = start;
        var first = causes.Select(cause => cause.Time).Append(start).Min();
        foreach (var one in free.Where(one => one.Time >= first && (one.Time <= End || IsLateRecovery(one))))
        {
            var isCause = causes.Exists(cause => ReferenceEquals(cause, one));
            Give(one, isCause ? Part.Cause : Echoes.IsUnready(one) ? Part.Effect : Part.Meanwhile);
            one.Time = Math.Min(one.Time, End);
        }

        // The nodes that have seen one cause say that no other node may fail, which the outage tells better.
        events.RemoveAll(one => one.Outage == outage.Start && one.Is(EventKeys.Health));
        events.InsertRange(0, [.. implied.Select(one => Give(one, Part.Cause)), .. effects.Select(one => Give(one, Part.Effect))]);
        events.AddRange(outage.End is { } end ? [Give(DescribeEnd(end, start), Part.End)] : []);
        var ordered = events.OrderBy(one => one.Time).ThenBy(one => one.Part).ToList();
        events.Clear();
        events.AddRange(ordered);
    }

    private static bool IsCause(ClusterEvent one) => one.IsDeparture() || one.Fault || one.Condition() is NodeCondition.DiskStalled
        or NodeCondition.NoSpace or NodeCondition.Blank or NodeCondition.Quarantined or NodeCondition.Diverged;

    private static string Format(TimeSpan time) =>
        time.TotalMinutes < 2 ? $"{Math.Max(1, Math.Round(time.TotalSeconds))} s"
        : time.TotalHours < 2 ? $"{(int)time.TotalMinutes} min"
        : $"{(int)time.TotalHours} h {time.Minutes} min";

    // Whether it was not over when the outage began.
    private bool IsLasting(ClusterEvent one, List<ClusterEvent> events) => !events.Exists(
        later => later.Time > one.Time && later.Time < outage.Start && (one.Subject() is { } node
            ? later.Subject() == node && !later.IsDeparture()
            : later.Condition() == NodeCondition.Ready && later.Nodes[0] == one.Nodes[0] && !one.Fault));

    private bool IsLateRecovery(ClusterEvent one) => one.Condition() == NodeCondition.Ready && one.Time - End <= Timeline.LagMilliseconds;

    // Nodes word the reason differently. Those words count that many have used, and a symptom only if there is no reason.
    private List<ClusterEvent> FindEffects()
    {
        var said = outage.Reports.Where(report => report.IsDown()).GroupBy(report => report.Text).Select(reports =>
        {
            var effect = reports.First().Clone();
            effect.Nodes.Add(reports.SelectMany(report => report.Nodes).Except(reports.First().Nodes));
            return effect;
        }).ToList();
        var most = said.Max(effect => effect.Nodes.Count);
        var reasons = said.Where(effect => !Symptoms.Any(symptom => effect.Text.Contains(symptom, StringComparison.Ordinal))).ToList();
        return reasons.Where(effect => 2 * effect.Nodes.Count > most).ToList() is [_, ..] common
            ? common
            : [(reasons.Count > 0 ? reasons : said).MaxBy(effect => effect.Nodes.Count)!];
    }

    // Nodes of a role that was lacking: those that had gone long before, and those that were back before anybody declared them dead.
    private List<ClusterEvent> FindImpliedCauses(
        List<ClusterEvent> events, List<ClusterEvent> causes, List<ClusterEvent> effects, long start)
    {
        var implied = new List<ClusterEvent>();
        var history = events.Where(one => one.Time <= End && one.Subject() is not null).ToLookup(one => one.Subject()!);
        foreach (var own in history.Where(own => !causes.Exists(cause => cause.Subject() == own.Key)))
        {
            var isLacking = roles[own.Key].Any(role => effects.Exists(effect => effect.Text.Contains(role, StringComparison.Ordinal)));
            if (own.LastOrDefault(one => one.Time < start) is { } gone && gone.IsDeparture())
            {
                implied.AddRange(isLacking ? [Imply($"{own.Key} is still away", gone)] : []);
            }
            else if (own.FirstOrDefault(one => one.Time >= start) is { Nodes.Count: > 1 } back && back.Is(EventKeys.Start)
                && back.Time - start <= Timeline.LagMilliseconds)
            {
                implied.Add(Imply($"{own.Key} is down", back));
            }
        }

        return implied;

        ClusterEvent Imply(string text, ClusterEvent evidence) =>
            new() { Time = start, Key = text, Text = text, Warning = true, Nodes = { evidence.Nodes } };
    }

    private ClusterEvent DescribeEnd(ClusterEvent end, long start) => new()
    {
        Time = end.Time,
        Key = end.Key,
        Text = $"the cluster serves again, after {Format(TimeSpan.FromMilliseconds(end.Time - start))}",
        Nodes = { outage.Reports.Where(report => !report.IsDown()).SelectMany(report => report.Nodes).Distinct() },
    };

    private ClusterEvent Give(ClusterEvent one, Part part)
    {
        (one.Outage, one.Part) = (outage.Start, part);
        return one;
    }
}
