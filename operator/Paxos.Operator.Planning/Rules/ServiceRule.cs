using Paxos.Api.Status;
using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Reports in the plan (as a wait) that the store rejects writes, which can happen even when every node is ready.</summary>
/// <remarks>
/// Service here means the store's availability as each node reports it, not a Kubernetes Service. A wait is an entry in the plan with a
/// reason and a deadline, after which the cluster's status says Stalled. The alarms are etcd's NOSPACE and CORRUPT.
/// </remarks>
internal static class ServiceRule
{
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (FindReason(view) is { } reason && view.IsFormed)
        {
            // An alarm is reported at once, because only a person can disarm it. Other causes are reported only if all nodes are ready,
            // because unready nodes are already reported separately.
            var isAlarm = reason != Reasons.NotServing;
            if (isAlarm || view.Nodes.All(node => node.IsReady))
            {
                var message = $"The cluster {FindRefusal(view)!.Service!.Sentence.TrimEnd('.')}.";
                var deadline = isAlarm ? view.Now : view.UnreadySince + PlannedWait.ProgressDeadline;
                plan.AddWait(new PlannedWait("store", reason, message, deadline) { IsDegraded = isAlarm });
            }
        }
    }

    /// <summary>Describes a link that the leader reports as down; null if there is none.</summary>
    public static string? FindBrokenLink(ClusterView view) =>
        view.Leader?.Report?.Health?.BrokenLinks is [[var one, var other], ..]
            ? $"The link between {one} and {other} is down."
            : null;

    /// <summary>Why the nodes refuse writes although a proposer leads; null if they do not, or none leads.</summary>
    public static string? FindReason(ClusterView view) => FindRefusal(view) switch
    {
        null => null,
        { Alarms: { } alarms } when alarms.Contains("CORRUPT") => Reasons.StoreCorrupt,
        { Alarms: { } alarms } when alarms.Contains("NOSPACE") => Reasons.StoreFull,
        _ => Reasons.NotServing,
    };

    /// <summary>
    /// Returns a node report that shows that writes are rejected; null if there is none. Client nodes check capacity themselves, so they
    /// may report it before the leader does.
    /// </summary>
    public static NodeReport? FindRefusal(ClusterView view) => view.Leader?.Report switch
    {
        null => null,
        { Service.State: "ReadsOnly" or "DoesNotServe" } leader => leader,
        _ => view.OfRole(NodeNames.Client).FirstOrDefault(node => node is { IsReady: true, Report.Service.State: "ReadsOnly" })?.Report,
    };
}
