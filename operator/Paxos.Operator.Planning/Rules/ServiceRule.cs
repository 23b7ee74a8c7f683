using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Adds a wait while the leader says that the store takes no writes, which it may not although every node is ready.</summary>
internal static class ServiceRule
{
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (FindReason(view) is { } reason && view.IsFormed)
        {
            // An alarm ends only when a person ends it. The other causes have waits of their own while nodes are not ready.
            var isAlarm = reason != Reasons.NotServing;
            if (isAlarm || view.Nodes.All(node => node.IsReady))
            {
                var message = $"The cluster {view.Leader!.Report!.Service!.Sentence.TrimEnd('.')}.";
                var deadline = isAlarm ? view.Now : view.UnreadySince + PlannedWait.ProgressDeadline;
                plan.AddWait(new PlannedWait("store", reason, message, deadline) { IsDegraded = isAlarm });
            }
        }
    }

    /// <summary>Why the store takes no writes although a proposer leads; null if it does, or none leads.</summary>
    public static string? FindReason(ClusterView view) => view.Leader?.Report is { Service.State: "ReadsOnly" or "DoesNotServe" } leader
        ? leader.Alarms switch
        {
            { } alarms when alarms.Contains("CORRUPT") => Reasons.StoreCorrupt,
            { } alarms when alarms.Contains("NOSPACE") => Reasons.StoreFull,
            _ => Reasons.NotServing,
        }
        : null;
}
